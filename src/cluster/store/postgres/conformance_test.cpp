#include "cluster/store/testing/conformance.h"

#include "cluster/store/postgres/postgres_artifacts.h"
#include "cluster/store/postgres/postgres_store.h"
#include "cluster/store/postgres/test_fixture.h"
#include "cluster/store/testing/conformance_repeated.h"

namespace zkp::cluster::store {
namespace {

const Driver kPostgres{
    "postgres", [](const auto&) { return open_postgres_store(postgres::new_database()).value(); }};
INSTANTIATE_TEST_SUITE_P(Postgres, StoreConformance,
                         testing::Values(kPostgres, repeated(kPostgres)));
INSTANTIATE_TEST_SUITE_P(Postgres, ActivityConformance, testing::Values(kPostgres));
INSTANTIATE_TEST_SUITE_P(Postgres, ArtifactConformance,
                         testing::Values(ArtifactDriver{
                             "postgres", [](const auto&) {
                               return open_postgres_artifacts(postgres::new_database()).value();
                             }}));

}  // namespace
}  // namespace zkp::cluster::store
