#pragma once

// Tests that every driver (implementation) of Store must pass. One source file of the driver's test
// program includes this header, and defines how to open a store:
//
//   INSTANTIATE_TEST_SUITE_P(Sqlite, StoreConformance, testing::Values(Driver{"sqlite", ...}));
//   INSTANTIATE_TEST_SUITE_P(Sqlite, ActivityConformance, testing::Values(...));
//   INSTANTIATE_TEST_SUITE_P(Sqlite, ArtifactConformance, testing::Values(...));

#include "cluster/store/testing/conformance_access.h"        // IWYU pragma: export
#include "cluster/store/testing/conformance_accounts.h"      // IWYU pragma: export
#include "cluster/store/testing/conformance_activity.h"      // IWYU pragma: export
#include "cluster/store/testing/conformance_artifacts.h"     // IWYU pragma: export
#include "cluster/store/testing/conformance_circuits.h"      // IWYU pragma: export
#include "cluster/store/testing/conformance_clock.h"         // IWYU pragma: export
#include "cluster/store/testing/conformance_histories.h"     // IWYU pragma: export
#include "cluster/store/testing/conformance_key_standing.h"  // IWYU pragma: export
#include "cluster/store/testing/conformance_queue.h"         // IWYU pragma: export
#include "cluster/store/testing/conformance_results.h"       // IWYU pragma: export
#include "cluster/store/testing/conformance_search.h"        // IWYU pragma: export
#include "cluster/store/testing/conformance_threads.h"       // IWYU pragma: export
#include "cluster/store/testing/conformance_transitions.h"   // IWYU pragma: export
#include "cluster/store/testing/conformance_uploads.h"       // IWYU pragma: export
#include "cluster/store/testing/conformance_webhooks.h"      // IWYU pragma: export
