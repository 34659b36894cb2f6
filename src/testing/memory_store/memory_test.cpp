// The store in memory is SQLite's, whose own tests run the conformance suite.
#include "testing/memory_store/memory_artifacts.h"
#include "testing/store/conformance_artifacts.h"

namespace zkp::network::store {
namespace {

INSTANTIATE_TEST_SUITE_P(Memory, ArtifactConformance,
                         testing::Values(ArtifactDriver{
                             "memory", [](const auto&) { return make_memory_artifacts(); }}));

}  // namespace
}  // namespace zkp::network::store
