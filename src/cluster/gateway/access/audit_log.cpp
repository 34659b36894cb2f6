#include "cluster/gateway/access/audit_log.h"

#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_parameters.h"

namespace zkp::cluster::gateway {

base::Result<io::http::Response> show_audit_log(const io::http::Request& request,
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
