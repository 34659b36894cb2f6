#pragma once

#include <filesystem>
#include <map>
#include <stop_token>

#include "cluster/gateway/access/access.h"
#include "cluster/gateway/circuits/registration.h"
#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/requests/limiters.h"
#include "cluster/gateway/uploads/uploads.h"
#include "files/unpack.h"
#include "io/http/multipart_reader.h"

namespace zkp::cluster::gateway {

// Serves PUT /api/v1/circuits/{name}, which registers a circuit. The body is multipart/form-data
// with the files wasm and zkey, and optionally r1cs, sym, an example, `input`, a `timing`, and
// several parts `reference` or one `remove_references`. The files are written to disk as they
// arrive. Instead of a file, a part such as zkey_upload can name an earlier upload. Thread-safe.
class RegistrationHandler {
 public:
  static constexpr std::size_t kMaxUploads = 8;  // The limit of concurrent registrations.

  struct Options {
    std::filesystem::path upload_folder;
    std::size_t max_example_bytes;    // It also limits each reference.
    std::uint64_t max_circuit_bytes;  // The maximum unpacked size of all files together.
  };
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    Access& access;
    const CircuitDirectory& directory;
    Registry& registry;
    Uploads& uploads;
    LanePool& lanes;
  };
  RegistrationHandler(Options options, const Dependencies& deps)
      : options_(std::move(options)), deps_(deps) {}

  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;
  io::http::Awaitable<Reply> put(const Request& request, io::http::BodySource& body);

  // Makes running and later registrations fail with `cancelled`.
  void stop() { stop_.request_stop(); }

 private:
  class WindowMemory;
  using UploadIds = std::map<std::string, std::string>;  // Maps "zkey" etc. to an upload's id.
  io::http::Awaitable<base::Status> receive(io::http::MultipartReader& parts, CircuitUpload& upload,
                                            UploadIds& ids);
  base::Status begin_file(const std::string& name, CircuitUpload& upload) const;
  base::Status create_file(std::optional<TemporaryFile>& file) const;
  base::Status begin_reference(CircuitUpload& upload) const;
  base::Status append_to_reference(CircuitUpload& upload, std::string_view piece) const;
  // Reads the earlier uploads that `ids` names into the temporary files of `upload`.
  base::Status collect(const UploadIds& ids, CircuitUpload& upload) const;
  base::Status append(const CircuitUpload& upload, files::Kind kind, TemporaryFile& file,
                      std::string_view piece) const;
  // Decompresses the files, so that a circuit has the same digests however it was sent.
  base::Status unpack(CircuitUpload& upload, io::http::BodySource& body) const;
  // Decompresses and joins the references, and reserves the memory for parsing one at a time.
  // They may have `max_bytes` together.
  base::Status unpack_references(CircuitUpload& upload, std::uint64_t max_bytes,
                                 WindowMemory& window, io::http::BodySource& body) const;
  base::Status unpack_file(const CircuitUpload& upload, std::optional<TemporaryFile>& file,
                           const files::Wanted& wanted, WindowMemory& window) const;
  base::Result<Registration> register_files(const UploadIds& ids, CircuitUpload& upload,
                                            io::http::BodySource& body);
  // Answers the retry of a request whose uploads are already registered, or fails with not_found.
  base::Result<Registration> repeat(const UploadIds& ids, CircuitUpload& upload,
                                    io::http::BodySource& body) const;
  [[nodiscard]] io::http::Response reply_to(const Registration& registration) const;

  const Options options_;
  const Dependencies deps_;
  Permits uploads_{{.all = kMaxUploads, .per_owner = 2}};  // Each project is an owner.
  std::stop_source stop_;
};

}  // namespace zkp::cluster::gateway
