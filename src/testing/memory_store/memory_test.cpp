#include "testing/memory_store/memory_artifacts.h"
#include "testing/memory_store/memory_store.h"
#include "testing/store/conformance.h"
#include "testing/store/conformance_repeated.h"

namespace zkp::network::store {
namespace {

const Driver kMemory{"memory", [](const auto&) { return make_memory_store(); }};
INSTANTIATE_TEST_SUITE_P(Memory, StoreConformance, testing::Values(kMemory, repeated(kMemory)));
INSTANTIATE_TEST_SUITE_P(Memory, ActivityConformance, testing::Values(kMemory));
INSTANTIATE_TEST_SUITE_P(Memory, ArtifactConformance,
                         testing::Values(ArtifactDriver{
                             "memory", [](const auto&) { return make_memory_artifacts(); }}));

}  // namespace
}  // namespace zkp::network::store
