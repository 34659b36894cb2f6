#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "test/perf/load.h"

// Summarises the results of the load generator.
namespace zkp::test::perf {

// Returns the counts of statuses, errors and final task states, the throughput, and percentiles of
// each time in milliseconds.
nlohmann::ordered_json report_of(const LoadResult& result, const LoadOptions& options);

// Formats a report as a table for people.
std::string text_of(const nlohmann::ordered_json& report);

// Returns true if every request was accepted, and every task that was followed has completed.
bool all_went_well(const LoadResult& result, const LoadOptions& options);

}  // namespace zkp::test::perf
