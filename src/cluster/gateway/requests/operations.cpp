#include "cluster/gateway/requests/operations.h"

#include <algorithm>

namespace zkp::cluster::gateway {
namespace {

using store::Role;

constexpr Operation kOperations[] = {
    {"POST", "/api/v1/proof", Role::submit, true},
    {"POST", "/api/v1/proofs", Role::submit, true},
    {"POST", "/api/v1/proofs/wait", Role::read, true},
    {"GET", "/api/v1/proof", Role::read},
    {"GET", "/api/v1/proof/{id}", Role::read, true},
    {"DELETE", "/api/v1/proof/{id}", Role::submit},
    {"GET", "/api/v1/proof/{id}/calldata", Role::read},
    {"GET", "/api/v1/proof/{id}/events", Role::read, true},
    {"GET", "/api/v1/results", Role::read},
    {"GET", "/api/v1/results/events", Role::read},
    // Uploading a circuit's files needs a higher role, which Uploads checks.
    {"POST", "/api/v1/uploads", Role::submit, true},
    {"GET", "/api/v1/uploads", Role::submit},
    {"GET", "/api/v1/uploads/{id}", Role::submit, true},
    {"DELETE", "/api/v1/uploads/{id}", Role::submit, true},
    {"PUT", "/api/v1/uploads/{id}/parts/{number}", Role::submit, true},
    {"POST", "/api/v1/verify", Role::read},
    {"GET", "/api/v1/circuits", Role::read},
    {"GET", "/api/v1/circuits/{type}", Role::read},
    {"PUT", "/api/v1/circuits/{type}", Role::register_circuits},
    {"DELETE", "/api/v1/circuits/{type}", Role::register_circuits},
    {"PUT", "/api/v1/circuits/{type}/current", Role::register_circuits},
    {"PUT", "/api/v1/circuits/{type}/revocation", Role::register_circuits},
    {"DELETE", "/api/v1/circuits/{type}/revocation", Role::admin},
    {"GET", "/api/v1/circuits/{type}/verification_key.json", Role::read},
    {"GET", "/api/v1/circuits/{type}/verifier.sol", Role::read},
    {"GET", "/api/v1/circuits/{type}/{sizes}", Role::read},
    {"GET", "/api/v1/circuits/{type}/{sizes}/verification_key.json", Role::read},
    {"GET", "/api/v1/circuits/{type}/{sizes}/verifier.sol", Role::read},
    {"GET", "/api/v1/keys/{digest}/verification_key.json", Role::read},
    {"GET", "/api/v1/keys/{digest}/verifier.sol", Role::read},
    {"GET", "/api/v1/statistics", Role::read},
    {"GET", "/api/v1/usage", Role::read},
    {"GET", "/api/v1/cluster", Role::admin},
    {"GET", "/metrics", Role::admin},  // A key with sees_all_metrics is allowed too.

    {"GET", "/api/v1/api-keys", Role::admin},
    {"POST", "/api/v1/api-keys", Role::admin},
    {"DELETE", "/api/v1/api-keys/{key_id}", Role::admin},
    {"GET", "/api/v1/webhooks", Role::admin},
    {"POST", "/api/v1/webhooks", Role::admin},
    {"GET", "/api/v1/webhooks/{webhook_id}", Role::admin},
    {"DELETE", "/api/v1/webhooks/{webhook_id}", Role::admin},
    {"POST", "/api/v1/webhooks/{webhook_id}/secret", Role::admin},
    {"POST", "/api/v1/webhooks/{webhook_id}/resume", Role::admin},
    {"GET", "/api/v1/audit-log", Role::admin},
    {"POST", "/api/v1/tokens", Role::submit},
    {"GET", "/api/v1/session", Role::read},
    {"POST", "/api/v1/session", Role::read},
    {"DELETE", "/api/v1/session", std::nullopt},

    {"GET", "/health", std::nullopt},
    {"GET", "/ready", std::nullopt},
    {"GET", "/", std::nullopt},
    {"GET", "/assets/{file}", std::nullopt},
    {"GET", "/docs", std::nullopt},
    {"GET", "/docs/", std::nullopt},
    {"GET", "/docs/{page}", std::nullopt},
};

}  // namespace

std::span<const Operation> operations() { return kOperations; }

const Operation& operation_of(std::string_view method, std::string_view pattern) {
  const auto* const found = std::ranges::find_if(kOperations, [&](const Operation& operation) {
    return operation.method == method && operation.pattern == pattern;
  });
  ZKP_ASSERT(found != std::end(kOperations));
  return *found;
}

}  // namespace zkp::cluster::gateway
