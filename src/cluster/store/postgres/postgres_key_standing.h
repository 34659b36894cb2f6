#pragma once

#include "cluster/store/key_standing.h"
#include "cluster/store/postgres/database.h"

// PostgreSQL's implementation of the functions of CircuitStore for labels and revocations.
namespace zkp::cluster::store::postgres {

base::Result<KeyStanding> read_standing(PgDatabase& database, const ProjectKey& key);
base::Status write_lower_label(PgDatabase& database, const LabelChange& change);
base::Status write_restored_label(PgDatabase& database, const LabelRestoration& restoration);
base::Result<std::vector<CircuitId>> read_unjudged(PgDatabase& database);
base::Status write_judged(PgDatabase& database, const CircuitId& id);
base::Result<std::vector<CircuitId>> write_revocation(PgDatabase& database,
                                                      const Revocation& revocation);
base::Result<std::size_t> cancel_unfinished(PgDatabase& database, const ProjectKey& key,
                                            base::Time now);

}  // namespace zkp::cluster::store::postgres
