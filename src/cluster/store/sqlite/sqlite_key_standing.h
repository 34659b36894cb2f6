#pragma once

#include "cluster/store/key_standing.h"
#include "cluster/store/sqlite/database.h"

// SQLite's implementation of the functions of CircuitStore for labels and revocations.
namespace zkp::cluster::store::sqlite {

base::Result<KeyStanding> read_standing(Database& database, const ProjectKey& key);
base::Status write_lower_label(Database& database, const LabelChange& change);
base::Status write_restored_label(Database& database, const LabelRestoration& restoration);
base::Result<std::vector<CircuitId>> read_unjudged(Database& database);
base::Status write_judged(Database& database, const CircuitId& id);
base::Result<std::vector<CircuitId>> write_revocation(Database& database,
                                                      const Revocation& revocation);
base::Result<std::size_t> cancel_unfinished(Database& database, const ProjectKey& key,
                                            base::Time now);

}  // namespace zkp::cluster::store::sqlite
