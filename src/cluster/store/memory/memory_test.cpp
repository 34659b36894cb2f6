// The store in memory is SQLite's, whose own tests run the conformance suite.
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/store/testing/conformance_artifacts.h"

namespace zkp::cluster::store {
namespace {

INSTANTIATE_TEST_SUITE_P(Memory, ArtifactConformance,
                         testing::Values(ArtifactDriver{
                             "memory", [](const auto&) { return make_memory_artifacts(); }}));

}  // namespace
}  // namespace zkp::cluster::store
