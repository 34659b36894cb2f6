#pragma once

#include <memory>
#include <optional>

#include "cluster/gateway/access/known_keys.h"
#include "cluster/gateway/access/tokens.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/requests/operations.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// The names of the dashboard's session cookie over HTTPS and over HTTP. Because of the prefix
// __Host-, browsers let only this host set the first one, and only over HTTPS.
inline constexpr const char* kSecureSessionCookie = "__Host-zkp_session";
inline constexpr const char* kSessionCookie = "zkp_session";

// Authenticates and authorizes requests by their API key: "Authorization: Bearer zkp_ID_SECRET".
// Browsers send a token instead (tokens.h). An application's visitors send it in the same header,
// and the dashboard sends it in a cookie. Each request with that cookie asks the store whether its
// session has ended, so that a logout holds on all gateways at once. Thread-safe.
class Access {
 public:
  struct Options {
    // If this is false, every caller is an administrator of the default project. Pages of other
    // websites still need a token.
    bool needs_api_keys = true;
    // If this is true, everybody may read /metrics.
    bool open_metrics = false;
    // The keys are reloaded at this interval, so a revoked key can still work for this long.
    std::chrono::milliseconds key_refresh_interval{1'000};
    // If the database does not answer, the cached keys keep working for this long.
    std::chrono::milliseconds trust_keys{30'000};
  };
  // REQUIRES: all of these objects outlive the Access object. The store is not used after stop().
  struct Dependencies {
    store::AccountStore& store;
    const Fingerprints& fingerprints;
    const base::Clock& clock;
    LanePool& lanes;
  };
  Access(const Options& options, const Dependencies& deps);

  // Checks that the sender may use the operation. If so, sets request.sender and returns nullopt.
  // Otherwise returns an error response:
  //   401  there is no key, or it is unknown or revoked
  //   403  the key has a lower role, or the token does not allow the request
  //   409  the header X-Key-Id names another key than the one that the request has
  //   429  the key or the token has reached its rate limit
  //   503  the database does not answer
  // A logout needs no credentials, and has a sender only if there is a session to end.
  // Removes the key from the request, so that it cannot get into logs or responses.
  io::http::Awaitable<std::optional<io::http::Response>> admit(io::http::Request& request,
                                                               const Operation& operation);

  // Fails with permission_denied if the caller's key or session has ended during a long request.
  io::http::Awaitable<base::Status> check_again(const Caller& caller);

  [[nodiscard]] const Tokens& tokens() const { return tokens_; }

  // Ends the thread that reloads the keys. REQUIRES: admit() is not called afterwards.
  void stop() { keys_.reset(); }

 private:
  struct Credentials;
  [[nodiscard]] Credentials take_credentials(io::http::Request& request) const;

  // Returns null if there is no such key.
  io::http::Awaitable<base::Result<std::shared_ptr<KnownKeys::Key>>> find_key(
      const std::string& id);
  // Returns null unless the credentials are valid now.
  io::http::Awaitable<base::Result<std::shared_ptr<KnownKeys::Key>>> authenticate(
      const Credentials& credentials);
  io::http::Awaitable<base::Result<bool>> has_ended(const store::DashboardSession& session,
                                                    const statement::ProjectId& project);
  [[nodiscard]] std::optional<io::http::Response> refusal(const io::http::Request& request,
                                                          const Operation& operation,
                                                          const Credentials& credentials,
                                                          KnownKeys::Key& key);

  const bool open_metrics_;
  store::AccountStore& store_;
  LanePool& lanes_;
  const base::Clock& clock_;
  const Tokens tokens_;
  TokenRates token_rates_;
  std::unique_ptr<KnownKeys> keys_;  // The pointer is null if the gateway needs no API keys.
};

}  // namespace zkp::cluster::gateway
