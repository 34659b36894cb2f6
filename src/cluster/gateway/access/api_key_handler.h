#pragma once

#include <nlohmann/json.hpp>

#include "base/random.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Returns the JSON of a key, without its secret and its project.
nlohmann::ordered_json api_key_json(const store::ApiKey& key);

// Lets administrators manage the API keys of their own project. Calls block. Thread-safe.
//
// Privileges cannot be escalated: a new key has no higher limits than the key that creates it. A
// key cannot revoke itself, so a project that has an administrator always keeps one.
class ApiKeyHandler {
 public:
  // A repeated creation with the same Idempotency-Key gets the same key for this long.
  static constexpr std::chrono::hours kRepeatTime{1};

  // REQUIRES: the references outlive the handler.
  ApiKeyHandler(store::Store& store, const Fingerprints& fingerprints, const base::Clock& clock,
                base::Random& random)
      : store_(store), fingerprints_(fingerprints), clock_(clock), random_(random) {}

  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;
  Reply list(const Request& request) const;
  Reply create(const Request& request) const;
  Reply revoke(const Request& request) const;

 private:
  // Checks that the caller may change keys, and returns those of its project. Fails with conflict
  // if the gateway needs no keys, and with permission_denied if the caller's key was revoked.
  // Unlike Access, this reads the store and not a cache, so a revoked key cannot create another.
  [[nodiscard]] base::Result<std::vector<store::ApiKey>> keys_to_change(const Caller& caller) const;
  // Stores the key, and returns it as it is stored, which an earlier request may have done.
  [[nodiscard]] base::Result<store::ApiKey> add_once(const store::ApiKey& key,
                                                     const Caller& caller) const;

  store::Store& store_;
  const Fingerprints& fingerprints_;
  const base::Clock& clock_;
  base::Random& random_;
};

// Serves GET /api/v1/audit-log, the changes to the keys and circuits of a project. Blocks.
base::Result<io::http::Response> show_audit_log(const io::http::Request& request,
                                                store::AccountStore& store);

}  // namespace zkp::cluster::gateway
