#pragma once

// Tests that every driver (implementation) of Store must pass. One source file of the driver's test
// program includes this header, and defines how to open a store:
//
//   INSTANTIATE_TEST_SUITE_P(Sqlite, StoreConformance, testing::Values(Driver{"sqlite", ...}));
//   INSTANTIATE_TEST_SUITE_P(Sqlite, ActivityConformance, testing::Values(...));
//   INSTANTIATE_TEST_SUITE_P(Sqlite, ArtifactConformance, testing::Values(...));

#include "testing/store/conformance_access.h"        // IWYU pragma: export
#include "testing/store/conformance_accounts.h"      // IWYU pragma: export
#include "testing/store/conformance_activity.h"      // IWYU pragma: export
#include "testing/store/conformance_artifacts.h"     // IWYU pragma: export
#include "testing/store/conformance_circuits.h"      // IWYU pragma: export
#include "testing/store/conformance_clock.h"         // IWYU pragma: export
#include "testing/store/conformance_histories.h"     // IWYU pragma: export
#include "testing/store/conformance_key_standing.h"  // IWYU pragma: export
#include "testing/store/conformance_queue.h"         // IWYU pragma: export
#include "testing/store/conformance_results.h"       // IWYU pragma: export
#include "testing/store/conformance_search.h"        // IWYU pragma: export
#include "testing/store/conformance_threads.h"       // IWYU pragma: export
#include "testing/store/conformance_transitions.h"   // IWYU pragma: export
#include "testing/store/conformance_uploads.h"       // IWYU pragma: export
#include "testing/store/conformance_webhooks.h"      // IWYU pragma: export
