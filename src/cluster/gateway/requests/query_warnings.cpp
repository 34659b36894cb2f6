#include "cluster/gateway/requests/query_warnings.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input_errors.h"
#include "base/similar_name.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::size_t kMaxShownNameBytes = 64;

std::string advice_for_parameter(const std::string& name, const std::vector<std::string>& known) {
  if (known.empty()) return "this list has no parameters";
  std::string similar = base::similar_name(name, known);
  for (const std::string& other : known) {
    const bool is_part = name.size() > 2 && (other.starts_with(name) || other.ends_with(name));
    if (similar.empty() && (is_part || name.starts_with(other))) similar = other;
  }
  return similar.empty() ? fmt::format("this list has {}", fmt::join(known, ", "))
                         : fmt::format("did you mean {}?", similar);
}

}  // namespace

nlohmann::ordered_json query_warnings(const io::http::Request& request,
                                      const std::vector<std::string>& known) {
  auto warnings = nlohmann::ordered_json::array();
  std::map<std::string_view, int> counts;
  for (const auto& [name, value] : request.query) {
    const int count = ++counts[name];
    const bool is_known = std::ranges::find(known, name) != known.end();
    const std::string shown = name.substr(0, kMaxShownNameBytes);
    std::string detail;
    if (!is_known && count == 1) {
      detail = fmt::format("the unknown parameter {} was ignored; {}", shown,
                           advice_for_parameter(name, known));
    } else if (is_known && count == 2 && name != "label") {
      detail = fmt::format("only the first value of {} was used", shown);
    } else if (name == "circuit_type" && count == 1 &&
               value.find_first_of("@/") != std::string::npos) {
      detail = "nothing can match: want the name of a circuit, without a version or a size";
    }
    if (!detail.empty()) warnings.push_back({{"parameter", shown}, {"detail", detail}});
    if (warnings.size() == base::InputErrors::kMaxDetails) break;
  }
  return warnings;
}

base::Result<io::http::Response> with_query_warnings(base::Result<io::http::Response> reply,
                                                     const io::http::Request& request,
                                                     const std::vector<std::string>& known) {
  if (!reply.ok() || reply->status != 200) return reply;
  const auto warnings = query_warnings(request, known);
  if (warnings.empty()) return reply;
  ZKP_ASSERT(reply->body.size() > 2 && reply->body.back() == '}');
  reply->body.insert(reply->body.size() - 1, R"(,"warnings":)" + json_text(warnings));
  return reply;
}

}  // namespace zkp::cluster::gateway
