#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <CLI/CLI.hpp>

#include "base/result.h"

namespace zkp::cluster::client {

// Reads the option --label, which gives labels to tasks or finds tasks by them.
using Labels = std::map<std::string, std::string>;

// Declares --label KEY=VALUE, which can be repeated.
void declare_labels(CLI::App& command, std::vector<std::string>& arguments,
                    const std::string& description);

// Splits each argument at its first '='. Fails with invalid_argument if there is none, if a key is
// repeated, or if the text is not UTF-8. The gateway checks the characters and the lengths.
base::Result<Labels> parse_labels(const std::vector<std::string>& arguments);

// Returns "&label=KEY=VALUE" for each label, encoded for the query of a URL.
std::string label_query(const Labels& labels);

// Holds the options of `zkp proof submit`.
struct TaskRequest {
  std::string circuit_type;
  std::vector<std::string> public_inputs = {};
  // A JSON object with named inputs, or with the members public_inputs and private_inputs.
  std::optional<std::string> inputs_json = {};
  std::optional<int> priority = {}, deadline_s = {}, max_attempts = {};
  Labels labels = {};
  bool needs_uniform_timing = false;  // The gateway then refuses a circuit with another timing.
  bool reduces_inputs = false;        // The gateway takes a magnitude of r or more modulo r.
  // Returns whether a user has registered the circuit. It is called only if the inputs have one of
  // those two members, which for a registered circuit are ordinary names of signals.
  std::function<base::Result<bool>()> is_registered = [] { return false; };
};

// Returns the JSON body for POST /api/v1/proof. Numbers in the inputs keep their original digits,
// so integers of any size are exact. Fails with invalid_argument unless inputs_json is an object.
base::Result<std::string> write_task_request(const TaskRequest& request);

// What each task of a batch gets. It keeps its own labels.
struct BatchAdditions {
  Labels labels = {};
  bool needs_uniform_timing = false, reduces_inputs = false;
};
// Returns the body for POST /api/v1/proofs. The gateway refuses what is not a batch.
base::Result<std::string> write_batch_request(std::string_view batch_json,
                                              const BatchAdditions& additions);

}  // namespace zkp::cluster::client
