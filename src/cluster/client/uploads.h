#pragma once

#include <functional>

#include "cluster/client/api_client.h"

// Uploads large files in parts, and resumes after an interruption. The gateway recognises a file by
// its digest, so even a later process can resume.
namespace zkp::cluster::client {

struct UploadOptions {
  // Files above this size are uploaded in parts. The others are sent in the request itself.
  std::size_t above_bytes = 8 << 20;
  std::chrono::seconds patience{60};  // Each part is retried for this long.
};

// Uploads the large files of a multipart request that submits a witness or a secret share, or
// registers a circuit. Then calls `send` with a request that names the uploads, or with the
// original one if the gateway does not support uploads. If files are uploaded, request.progress
// reports only the uploads, and not the request that follows them.
base::Result<Json> send_with_uploads(const ApiClient& api, const io::HttpRequest& request,
                                     const std::function<base::Result<Json>(io::HttpRequest)>& send,
                                     const UploadOptions& options = {});

// Calls send_with_uploads() with ApiClient::submit_task() as `send`.
base::Result<Json> submit_with_uploads(const ApiClient& api, io::HttpRequest request,
                                       base::Random& random);

}  // namespace zkp::cluster::client
