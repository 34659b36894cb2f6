#include <cstdint>

#include "base/bytes.h"
#include "io/http/router.h"

// Fuzzes Router. Any target must give an error, no route, or a route with all of its parameters.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  static const auto router = [] {
    io::http::Router routes;
    routes.add("GET", "/a/{x}", nullptr);
    routes.add("GET", "/a/{x}/{y}", nullptr);
    routes.add("DELETE", "/a/{x}/key", nullptr);
    return routes;
  }();
  const std::string_view target = base::as_text({data, size});
  const std::size_t mark = std::min(target.find('?'), target.size());
  (void)io::http::parse_query(target.substr(mark));
  const auto found = router.find("GET", target.substr(0, mark));
  if (!found.ok() || found->route == nullptr) return 0;
  ZKP_ASSERT(found->parameters.size() == found->route->segments.size() - 1);
  for (const auto& [name, value] : found->parameters) ZKP_ASSERT(!value.empty());
  return 0;
}
