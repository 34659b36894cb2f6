#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "network/http/message.h"
#include "network/store/store.h"
#include "services/gateway/access/known_keys.h"
#include "services/gateway/access/token_rates.h"
#include "services/gateway/requests/operations.h"

namespace zkp::services::gateway {

// Who sent a request.
struct Caller {
  statement::ProjectId project;
  network::store::Role role = network::store::Role::read;
  std::uint64_t max_pending_tasks = 0;  // of the project; 0: no quota
  std::string key_id;                   // empty: the gateway needs no API keys
  bool has_session = false;             // the request has a session's token instead of a key
  bool sees_all_metrics = false;
  // The id of a visitor (tokens.h). Empty for everybody else.
  std::string visitor;
  std::vector<std::string> circuits;  // the only ones that a visitor may use
  std::size_t max_request_bytes = 0;  // of a visitor
  // Of the key and of the token. Each has counted this request.
  std::vector<std::shared_ptr<RateLimit>> rates = {};

  [[nodiscard]] bool is_visitor() const { return !visitor.empty(); }
  // `circuit` is a name without version and sizes.
  [[nodiscard]] bool may_use(std::string_view circuit) const {
    return !is_visitor() || std::ranges::find(circuits, circuit) != circuits.end();
  }
  // The largest body or file that the caller may send. Visitors may usually send little, because
  // everybody can get a token, and each slow request keeps its body in memory.
  [[nodiscard]] std::size_t max_bytes(std::size_t usual) const {
    return is_visitor() ? std::min(usual, max_request_bytes) : usual;
  }

  // Together, visitors get half of what their project may hold, because everybody can become one.
  [[nodiscard]] std::uint64_t part_of(std::uint64_t of_project) const {
    return is_visitor() ? of_project / 2 : of_project;
  }

  [[nodiscard]] network::store::Author author() const {
    return {key_id.empty() ? "anybody" : "key " + key_id};
  }
};

// REQUIRES: Access has admitted the request, for an operation with a role.
const Caller& caller_of(const network::http::Request& request);
// Whether the sender of an admitted request for /metrics gets those of the network and of all projects.
bool sees_all_metrics(const network::http::Request& request);
// The project of the request's tasks and circuits.
const statement::ProjectId& project_of(const network::http::Request& request);

// The cookie with the dashboard's token. Browsers accept the first name only over HTTPS and only from
// this host, so no other page can set this cookie.
inline constexpr const char* kSecureSessionCookie = "__Host-zkp_session";
inline constexpr const char* kSessionCookie = "zkp_session";

// Admits requests by their API key: "Authorization: Bearer zkp_ID_SECRET". Browsers have a token
// instead (tokens.h): visitors of an application in the same header, the dashboard in a cookie.
// Thread-safe.
class Access {
 public:
  struct Options {
    // False: everybody is an admin of the default project, except pages of other websites. These
    // need a token.
    bool needs_api_keys = true;
    // Everybody may read /metrics.
    bool open_metrics = false;
    // How long a revoked key can still work, if the database answers.
    std::chrono::milliseconds reread_keys{1'000};
    // How long the known keys work if it does not answer.
    std::chrono::milliseconds trust_keys{30'000};
  };
  // REQUIRES: all of them outlive this object. The store is not used after stop().
  struct Ports {
    network::store::Store& store;
    const Fingerprints& fingerprints;
    const base::Clock& clock;
  };
  Access(const Options& options, const Ports& ports);

  // Checks that the sender may use the operation. If so, sets request.sender and returns nullopt.
  // Otherwise returns an error response:
  //   401  there is no key, or it is unknown or revoked
  //   403  the key has a lower role, or the token does not allow the request
  //   429  the key or the token has reached its rate limit
  //   503  the database does not answer
  // Removes the key from the request, so that it cannot get into logs or responses.
  network::http::Task<std::optional<network::http::Response>> admit(network::http::Request& request,
                                                                    const Operation& operation);

  // Whether the caller's key still exists, after a long request. permission_denied if not.
  network::http::Task<base::Status> check_again(const Caller& caller);

  [[nodiscard]] const Tokens& tokens() const { return tokens_; }

  // REQUIRES: admit() is not called afterwards.
  void stop() { keys_.reset(); }

 private:
  struct Credentials;
  [[nodiscard]] Credentials take_credentials(network::http::Request& request) const;

  // Null if there is no such key.
  network::http::Task<base::Result<std::shared_ptr<KnownKeys::Key>>> find_key(
      const std::string& id);
  [[nodiscard]] std::optional<network::http::Response> refusal(
      const network::http::Request& request, const Operation& operation,
      const Credentials& credentials, KnownKeys::Key& key);

  const bool open_metrics_;
  const base::Clock& clock_;
  const Tokens tokens_;
  TokenRates token_rates_;
  std::unique_ptr<KnownKeys> keys_;  // null if everybody is admitted
};

}  // namespace zkp::services::gateway
