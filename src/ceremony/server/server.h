#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "base/time.h"
#include "ceremony/folder.h"
#include "ceremony/server/queue.h"
#include "prover/job.h"

// The HTTP server of a hosted ceremony. All paths are relative, so a proxy can add a prefix.
//
//   GET     /, contribute, assets/FILE   the page with the record, and the one for contributors
//   GET     FILE                         a file of the public folder, also with Range
//   GET     api/status                   the state, with the first entry and the announcement
//   POST    api/verdict                  judges the receipt in the body (ceremony/record/verdict.h)
//   POST    api/turn                     joins the queue, and stays in it (messages.h)
//   GET     api/turn                     gives the same answer, without joining
//   DELETE  api/turn                     leaves it
//   GET     api/challenge                the challenge of the turn (ceremony/turns/turns.h), also with Range
//   PUT     api/response                 a response or a whole file, or with ?offset=&size= a part of one.
//                                        The answer to the last part is that of api/turn, after the check
//
// The last five need the header X-Invitation, which leaves Authorization to a proxy's login.
// Programs add X-Session, and name their turn with ?circuit=&position=. The status 409 means to ask
// api/turn again, 429 and 5xx mean to wait, and others mean to stop.
namespace zkp::ceremony::server {

struct ServerOptions {
  std::string listen;
  std::string public_url = {};  // It may have a path.
  std::filesystem::path tls_certificate = {}, tls_key = {};
  bool is_open = false;
  std::string login_header = {};
  std::size_t max_waiting = 2000, max_per_address = 20;
  base::Duration silence = std::chrono::seconds(60);
  std::optional<base::Duration> turn_time = {};
};

class CeremonyServer {
 public:
  // Fails with unavailable if another server has the folder or the address.
  // REQUIRES: `job` outlives the server, and is stopped before the server is destroyed.
  static base::Result<std::unique_ptr<CeremonyServer>> start(Folder folder,
                                                             const ServerOptions& options,
                                                             const prover::Job& job);
  virtual ~CeremonyServer() = default;

  // Returns the public URL, or else that of the address that it listens on. It ends with a slash.
  [[nodiscard]] virtual std::string url() const = 0;
};

// Returns the URL at which the folder was last served, or an empty text.
std::string last_url_of(const Folder& folder);
// Returns who is in the queue, or nothing if no server has the folder.
std::optional<SavedQueue> queue_of_server(const std::filesystem::path& private_folder);

}  // namespace zkp::ceremony::server
