#include "io/http/router.h"

#include <algorithm>

#include "base/text/percent.h"
#include "base/text/strings.h"

namespace zkp::io::http {
namespace {

std::vector<std::string_view> segments_of(std::string_view path) {
  if (!path.starts_with('/')) return {};
  std::vector<std::string_view> segments = base::split(path, '/');
  segments.erase(segments.begin());
  return segments;
}

bool is_parameter(std::string_view segment) { return segment.starts_with('{'); }

bool matches(const std::vector<std::string>& pattern, const std::vector<std::string>& path) {
  return std::equal(pattern.begin(), pattern.end(), path.begin(), path.end(),
                    [](const std::string& wanted, const std::string& segment) {
                      return is_parameter(wanted) ? !segment.empty() : wanted == segment;
                    });
}

// Returns true if `a` is literal at the first segment where only one of the patterns is.
bool is_more_specific(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::lexicographical_compare(a.begin(), a.end(), b.begin(), b.end(),
                                      [](const std::string& left, const std::string& right) {
                                        return !is_parameter(left) && is_parameter(right);
                                      });
}

}  // namespace

void Router::add(std::string method, std::string pattern, Handler handler) {
  Route route{.method = std::move(method), .pattern = std::move(pattern)};
  route.handler = std::move(handler);
  add(std::move(route));
}

void Router::add_streamed(std::string method, std::string pattern, std::uint64_t max_body_bytes,
                          StreamedHandler handler) {
  Route route{.method = std::move(method), .pattern = std::move(pattern)};
  route.streamed = std::move(handler);
  route.max_body_bytes = max_body_bytes;
  add(std::move(route));
}

void Router::add_probe(std::string pattern, Handler handler) {
  Route route{.method = "GET", .pattern = std::move(pattern)};
  route.handler = std::move(handler);
  route.is_probe = true;
  add(std::move(route));
}

void Router::add(Route added) {
  for (const Route& route : routes_) {
    ZKP_ASSERT(route.method != added.method || route.pattern != added.pattern);
  }
  for (const std::string_view segment : segments_of(added.pattern))
    added.segments.emplace_back(segment);
  routes_.push_back(std::move(added));
}

base::Result<Router::Found> Router::find(std::string_view method, std::string_view path) const {
  std::vector<std::string> segments;
  for (const std::string_view segment : segments_of(path)) {
    ZKP_TRY(auto decoded, base::percent_decoded(segment));
    segments.push_back(std::move(decoded));
  }
  const Route* best = nullptr;
  for (const Route& route : routes_) {
    if (!matches(route.segments, segments)) continue;
    if (best == nullptr || is_more_specific(route.segments, best->segments)) best = &route;
  }
  Found found;
  if (best == nullptr) return found;

  for (const Route& route : routes_) {
    if (route.pattern != best->pattern) continue;
    if (route.method == method || (method == "HEAD" && route.method == "GET")) {
      found.route = &route;
      break;
    }
    if (!found.allow.empty()) found.allow += ", ";
    found.allow += route.method == "GET" ? "GET, HEAD" : route.method;
  }
  if (found.route == nullptr) return found;
  for (std::size_t i = 0; i < segments.size(); ++i) {
    const std::string& name = found.route->segments[i];
    if (is_parameter(name)) found.parameters[name.substr(1, name.size() - 2)] = segments[i];
  }
  return found;
}

}  // namespace zkp::io::http
