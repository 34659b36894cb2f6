#include <cstdint>

#include "cluster/catalogue/catalogue.h"

// A text that parses as a circuit id must be the id of its shape. Only small shapes are built.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp::prover::circom;  // NOLINT(google-build-using-namespace)
  const std::string_view id = zkp::base::as_text({data, size});
  const auto element = zkp::cluster::catalogue::field_element_of_text(id);
  ZKP_ASSERT(element.ok() || element.error().code == zkp::base::ErrorCode::invalid_argument);
  const auto shape = zkp::cluster::catalogue::Shape::parse(id);
  if (!shape.ok()) return 0;
  ZKP_ASSERT(shape->id() == id);
  for (const std::uint32_t number : shape->sizes) {
    if (number > 4 && number <= zkp::cluster::catalogue::kMaxLeaves) return 0;
  }
  const auto system = zkp::cluster::catalogue::build(*shape);
  ZKP_ASSERT(system.ok() || system.error().code != zkp::base::ErrorCode::internal);
  return 0;
}
