#pragma once

#include <chrono>
#include <mutex>
#include <set>
#include <unordered_map>

#include "base/os/file_calls.h"
#include "ceremony/folder.h"
#include "ceremony/invitations.h"
#include "ceremony/server/messages.h"

namespace zkp::ceremony::server {

// Decides who may contribute, and limits what one address can ask for. It is thread-safe.
class Admission {
 public:
  using Time = std::chrono::steady_clock::time_point;

  static constexpr unsigned kMaxRequestsPerSecond = 200;

  struct Options {
    bool is_open = false;      // Anybody may contribute, with a token of their own choice.
    std::string login_header;  // If set, a proxy puts the name of a user into this header.
    std::size_t max_per_address =
        20;  // An open ceremony admits so many from one address each hour.
  };
  struct Credentials {
    std::string_view token, login, session;
    std::string address;  // It is empty for this machine, which has no limits.
  };

  // Fails like read_invitations(). REQUIRES: `folder` outlives the result.
  static base::Result<std::unique_ptr<Admission>> open(const Folder& folder, Options options);

  [[nodiscard]] const Options& options() const { return options_; }

  // Fails with resource_exhausted if the address has sent too many requests in this second.
  base::Status count_request(const std::string& address, Time now);
  // Fails with permission_denied, invalid_argument, or resource_exhausted.
  base::Result<Participant> identify(const Credentials& credentials, Time now);
  // Returns false if the contributor's invitation was revoked.
  bool is_admitted(const std::string& contributor);

 private:
  Admission(const Folder& folder, Options options)
      : folder_(folder), options_(std::move(options)) {}

  base::Status read_if_changed();
  void follow_invitations();
  base::Status count_stranger(const std::string& id, const std::string& address, Time now);

  const Folder& folder_;
  const Options options_;
  std::mutex mutex_;
  Invitations invitations_;
  std::set<std::string> revoked_;
  std::optional<base::FileStatus> read_file_;
  Time second_ = {}, hour_ = {};  // The counts below began at these times.
  std::unordered_map<std::string, unsigned> requests_;
  std::unordered_map<std::string, std::set<std::string>> strangers_;
};

// Returns the address that limits apply to: an IPv4 address or an IPv6 network of 64 bits, or an
// empty text for this machine. If `forwarded_for` is not empty, its last address replaces the peer.
struct Sender {
  std::string_view peer, forwarded_for;
};
std::string address_of(const Sender& sender);

}  // namespace zkp::ceremony::server
