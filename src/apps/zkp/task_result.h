#pragma once

#include <string>

#include "base/os/new_file.h"
#include "cli/client/api_client.h"
#include "cli/command/command.h"
#include "cli/output/answer.h"

namespace zkp::apps {

// How a command waits for a task, and what it does with the proof.
struct ResultOptions {
  int timeout_s = 600;
  std::string folder;     // for the files of the proof; optional
  bool calldata = false;  // print the arguments of the Solidity verifier, and not the task
  AnswerFormat format;
};
void declare_result(CLI::App& command, ResultOptions& options);

// Waits until a task has ended, and shows its progress on a terminal.
base::Result<Json> wait_visibly(const ApiClient& api, const std::string& task_id, int timeout_s,
                                const std::stop_token& stop);

// Why a task that has ended has no result, with advice.
base::Error why_failed(const Json& task);

// Waits for a task, saves its files and prints it. An error if it has no proof.
base::Status take_result(const ApiClient& api, const std::string& task_id,
                         const ResultOptions& options, const Environment& environment);

// Finds out early whether save_proof() would refuse a folder that exists.
base::Status check_proof_folder(const std::string& folder, const std::vector<std::string>& inputs);

struct ReceiptFile {
  std::string name, text;
  unsigned mode = base::kPublicFileMode;
};
// Writes what `zkp` and snarkjs verify a proof with, and the receipts.
base::Status save_proof(const Json& result, std::string_view verification_key,
                        const std::vector<ReceiptFile>& receipts, const std::string& folder);

}  // namespace zkp::apps
