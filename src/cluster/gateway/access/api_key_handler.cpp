#include "cluster/gateway/access/api_key_handler.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/json/json_text.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_parameters.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;
using store::ApiKey;

// The API limits a project's keys, as gateways reload all keys every second. `zkp keys` does not.
constexpr std::size_t kMaxKeys = 1'000;
constexpr std::uint64_t kMaxLimit = 1'000'000;  // The highest request rate or task quota of a key.

// Reads an optional limit. `creator_limit` is the default and the maximum, or 0 for no limit.
std::uint64_t read_limit(const nlohmann::json& body, const char* member,
                         std::uint64_t creator_limit, BodyReader& reader) {
  const auto max = static_cast<std::int64_t>(creator_limit > 0 ? creator_limit : kMaxLimit);
  const auto limit = reader.number(body, "", member, 1, max);
  return limit ? static_cast<std::uint64_t>(*limit) : creator_limit;
}

// Returns an empty string if the member is missing or is not a string.
std::string text_at(const nlohmann::json& body, const char* member) {
  const auto found = body.find(member);
  return found != body.end() && found->is_string() ? found->get<std::string>() : "";
}

base::Result<ApiKey> read_key(std::string_view text, const ApiKey& creator) {
  ZKP_TRY(const nlohmann::json body, base::parse_json(text));
  BodyReader reader;
  ApiKey key{.project = creator.project};
  if (reader.is_object(body, "", {"role", "label", "requests_per_second", "most_pending"})) {
    const auto role = store::parse_role(text_at(body, "role"));
    if (role.ok()) {
      key.role = *role;
    } else {
      reader.refuse("/role", "want read, submit, register or admin");
    }
    key.label = text_at(body, "label");
    if (key.label.empty() || !store::is_label(key.label)) {
      reader.refuse("/label",
                    fmt::format("want a text that says who or what the key is for, with at most {} "
                                "bytes and without control characters",
                                store::kMaxLabelBytes));
    }
    key.max_requests_per_second =
        read_limit(body, "requests_per_second", creator.max_requests_per_second, reader);
    key.max_pending_tasks = read_limit(body, "most_pending", creator.max_pending_tasks, reader);
  }
  ZKP_CHECK(std::move(reader).status());
  return key;
}

// Derives the id from the Idempotency-Key, and the secret also from the settings. So all gateways
// give a repeated request the same key, although only the hash of its secret is stored.
std::string derive_api_key(ApiKey& key, const ApiKey& creator, const std::string& idempotency_key,
                           const Fingerprints& fingerprints) {
  const std::string request =
      fmt::format("{} {}", base::to_hex(creator.secret_hash), idempotency_key);
  const std::string settings =
      fmt::format("{} {} {} {}", name_of(key.role), key.max_requests_per_second,
                  key.max_pending_tasks, key.label);
  const auto digits = [&](const std::string& text) {
    return fingerprints.compute(base::as_bytes(text));
  };
  return issue_api_key(key, {.id = digits("key id " + request),
                             .secret = digits(fmt::format("key secret {} {}", request, settings))});
}

}  // namespace

ordered_json api_key_json(const ApiKey& key) {
  ordered_json json{{"id", key.id}, {"role", name_of(key.role)}, {"label", key.label}};
  if (key.max_requests_per_second > 0) json["requests_per_second"] = key.max_requests_per_second;
  if (key.max_pending_tasks > 0) json["most_pending"] = key.max_pending_tasks;
  if (key.sees_all_metrics) json["all_metrics"] = true;
  json["created_at"] = base::to_rfc3339(key.created_at);
  if (key.revoked_at) json["revoked_at"] = base::to_rfc3339(*key.revoked_at);
  return json;
}

base::Result<std::vector<ApiKey>> ApiKeyHandler::keys_to_change(const Caller& caller) const {
  if (!caller.key_id) {
    return Error{ErrorCode::conflict,
                 "this gateway runs without API keys, so a key would change nothing. To prepare "
                 "keys for a gateway that needs them, use `zkp keys`. Pages of other websites need "
                 "a token from POST /api/v1/tokens"};
  }
  ZKP_TRY(auto keys, store_.accounts().api_keys(caller.project));
  const auto own = std::ranges::find(keys, *caller.key_id, &ApiKey::id);
  if (own != keys.end() && !own->revoked_at) return keys;
  return Error{ErrorCode::permission_denied, "the API key was revoked"};
}

base::Result<ApiKey> ApiKeyHandler::add_once(const ApiKey& key, const Caller& caller) const {
  const base::Status added = store_.accounts().add_api_key(key, caller.author());
  if (!added.ok() && added.error().code != ErrorCode::conflict) return added.error();
  ZKP_TRY(const auto keys, store_.accounts().api_keys(caller.project));
  const auto stored = std::ranges::find(keys, key.id, &ApiKey::id);
  if (stored == keys.end()) return store::api_key_id_is_taken();
  if (stored->secret_hash == key.secret_hash && !stored->revoked_at &&
      key.created_at < stored->created_at + kRepeatTime) {
    return *stored;
  }
  return Error{ErrorCode::conflict,
               fmt::format("a request with this Idempotency-Key has already created the API key {}",
                           key.id)};
}

ApiKeyHandler::Reply ApiKeyHandler::list(const Request& request) const {
  ZKP_TRY(const auto keys, store_.accounts().api_keys(project_of(request)));
  ordered_json body{{"keys", ordered_json::array()}};
  for (const ApiKey& key : keys) body["keys"].push_back(api_key_json(key));
  return json_reply(200, body);
}

ApiKeyHandler::Reply ApiKeyHandler::create(const Request& request) const {
  if (!has_json_body(request)) return unsupported_media_type(request);
  const Caller& caller = caller_of(request);
  ZKP_TRY(const auto keys, keys_to_change(caller));
  const ApiKey& creator = *std::ranges::find(keys, *caller.key_id, &ApiKey::id);
  ZKP_TRY(ApiKey key, read_key(request.body, creator));
  ZKP_TRY(const std::string once, idempotency_key(request));
  const std::string text = once.empty() ? issue_api_key(key, random_)
                                        : derive_api_key(key, creator, once, fingerprints_);
  if (keys.size() >= kMaxKeys && std::ranges::find(keys, key.id, &ApiKey::id) == keys.end()) {
    return Error{
        ErrorCode::conflict,
        fmt::format("the project has {} API keys, with the revoked ones. Only the operator "
                    "can create more, with `zkp keys create`",
                    keys.size())};
  }
  key.created_at = clock_.now();
  ZKP_TRY(key, add_once(key, caller));
  ordered_json body = api_key_json(key);
  body["key"] = text;
  http::Response reply = json_reply(201, body);
  reply.headers.emplace_back("Cache-Control", "no-store");
  return reply;
}

ApiKeyHandler::Reply ApiKeyHandler::revoke(const Request& request) const {
  const Caller& caller = caller_of(request);
  const std::string& id = request.parameter("key_id");
  ZKP_TRY(auto keys, keys_to_change(caller));
  const auto key = std::ranges::find(keys, id, &ApiKey::id);
  if (key == keys.end()) return store::no_api_key(id);
  if (id == caller.key_id) {
    return Error{ErrorCode::conflict,
                 "a key cannot revoke itself, so that the project keeps an administrator. Create "
                 "another admin key, and revoke this one with it"};
  }
  const base::Time now = clock_.now();
  ZKP_CHECK(store_.accounts().revoke_api_key(id, caller.author(), now));
  if (!key->revoked_at) key->revoked_at = now;
  return json_reply(200, api_key_json(*key));
}

base::Result<http::Response> show_audit_log(const http::Request& request,
                                            store::AccountStore& store) {
  ZKP_TRY(const std::size_t limit, limit_of(request));
  ZKP_TRY(const std::int64_t before, store::parse_audit_cursor(cursor_of(request)));
  ZKP_TRY(auto entries, store.audit_log({project_of(request), before, limit + 1}));
  nlohmann::ordered_json body{{"entries", nlohmann::ordered_json::array()}};
  if (store::end_page(entries, limit)) body["next_cursor"] = std::to_string(entries.back().id);
  for (const store::AuditEntry& entry : entries) {
    body["entries"].push_back({{"at", base::to_rfc3339(entry.at)},
                               {"author", entry.author.name},
                               {"change", entry.change}});
  }
  return json_reply(200, body);
}

}  // namespace zkp::cluster::gateway
