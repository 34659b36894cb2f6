#pragma once

#include <filesystem>
#include <set>
#include <string>

#include "network/store/sqlite/connection.h"
#include "network/store/store.h"

// What the circuits of projects take. store.h describes the functions of the same names.
namespace zkp::network::store::sqlite {

base::Result<Inventory> inventory(Connection& connection, const ProjectId& project,
                                  const std::set<std::string>& digests);
base::Status charge_built_in(Connection& connection, const ProjectId& project,
                             const statement::Shape& shape, const BuiltInCharge& charge);

// Counts the files of a new version. Fails if VersionTerms::check() does.
base::Status add_files(Connection& connection, const ProjectId& project, const Circuit& circuit,
                       const VersionTerms& terms);
base::Status remove_files(Connection& connection, const Circuit& circuit);

// A migration does not know the sizes of files. This takes them from the folder of open_file_artifacts().
base::Status fill_in_file_sizes(Connection& connection, const std::filesystem::path& artifacts);

}  // namespace zkp::network::store::sqlite
