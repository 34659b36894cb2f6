#pragma once

#include <memory>
#include <string>

#include <CLI/CLI.hpp>

#include "base/result.h"

namespace zkp::io::s3 {
class Bucket;
class Endpoint;
}  // namespace zkp::io::s3

// Declares the settings for object storage, and opens it.
namespace zkp::cluster::settings {

struct StorageSettings {
  std::string url, ca_file;
  unsigned timeout_s = 10;
  bool allows_http = false;  // If true, another machine may be reached by http://.
  std::string region, style = "auto", credentials_file;
};

// Declares the settings of workers, which have no credentials.
void add_endpoint_settings(CLI::App& app, StorageSettings& settings);
// Declares the settings of all other programs, including the credentials.
void add_bucket_settings(CLI::App& app, StorageSettings& settings);

// Both return null if there is no URL, and send no request. `insecure` counts as `allows_http`.
base::Result<std::shared_ptr<io::s3::Endpoint>> open_endpoint(const StorageSettings& settings,
                                                              bool insecure);
base::Result<std::shared_ptr<io::s3::Bucket>> open_bucket(const StorageSettings& settings,
                                                          bool insecure);

}  // namespace zkp::cluster::settings
