#pragma once

#include <nlohmann/json.hpp>

#include "prover/tools/circuit_report.h"
#include "prover/tools/explain/sources/signal_places.h"

// The three forms of the result of `zkp r1cs check`: for people, for scripts, and for code review.
namespace zkp::apps {

struct ShownFinding {
  const prover::tools::check::CircuitFinding& finding;
  std::optional<prover::tools::explain::SignalPlace> place;
  std::vector<std::string> witness_files;  // They are empty without --output.
  bool fails;                              // Whether it makes the check fail.
};

struct ShownCheck {
  std::string r1cs;
  const prover::tools::check::CircuitReport& report;
  std::vector<ShownFinding> findings;
};

// Finds the line of the source that a finding is about.
std::optional<prover::tools::explain::SignalPlace> place_of(
    const prover::tools::check::CircuitFinding& finding,
    std::span<const prover::tools::explain::SourceFile> sources);

// Returns several lines, without a final line feed.
std::string describe_finding(const ShownFinding& shown);
void print_check(const ShownCheck& check);
// Sets the members of the report of --json.
void report_check(const ShownCheck& check);
// Returns a log in SARIF 2.1.0.
nlohmann::ordered_json sarif_of(const ShownCheck& check);

}  // namespace zkp::apps
