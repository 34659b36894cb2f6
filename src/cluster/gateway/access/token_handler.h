#pragma once

#include "base/random.h"
#include "cluster/gateway/access/tokens.h"
#include "cluster/store/accounts.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Issues tokens for browsers (tokens.h). Thread-safe.
class TokenHandler {
 public:
  static constexpr std::chrono::hours kSessionDuration{12};

  // Visitors' tokens are issued only for `cors_origins`. REQUIRES: references outlive the handler.
  TokenHandler(const Tokens& tokens, const base::Clock& clock, base::Random& random,
               std::vector<std::string> cors_origins)
      : tokens_(tokens), clock_(clock), random_(random), cors_origins_(std::move(cors_origins)) {}

  using Reply = base::Result<io::http::Response>;
  // Serves POST /api/v1/tokens, which issues a token for a visitor of an application.
  Reply issue(const io::http::Request& request) const;
  // Serves GET /api/v1/session, which describes the sender.
  static Reply show_session(const io::http::Request& request);
  // These serve POST and DELETE /api/v1/session, which set and clear the dashboard's token. It is
  // in a cookie, because EventSource cannot send other headers, and scripts cannot read the cookie.
  Reply log_in(const io::http::Request& request) const;
  // Blocks. If the store cannot record the end, the cookie stays, so that the user can try again.
  static Reply log_out(const io::http::Request& request, store::AccountStore& store);

 private:
  const Tokens& tokens_;
  const base::Clock& clock_;
  base::Random& random_;
  const std::vector<std::string> cors_origins_;
};

}  // namespace zkp::cluster::gateway
