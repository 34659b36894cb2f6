#pragma once

#include <memory>

#include "network/store/postgres/pool.h"
#include "network/store/upload_store.h"

namespace zkp::network::store::postgres {

// `lockers` serves the calls that can wait for a project's lock. REQUIRES: the pools outlive the result.
std::unique_ptr<UploadStore> make_uploads(Pool& pool, Pool& lockers);

}  // namespace zkp::network::store::postgres
