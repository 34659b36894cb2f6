#pragma once

#include <string>

#include "base/os/new_file.h"
#include "cli/command/command.h"
#include "cli/output/answer.h"
#include "cluster/client/api_client.h"

// Waits for a task of the network, and prints or saves its result.
namespace zkp::apps {

// How a command waits for a task, and what it does with the proof.
struct ResultOptions {
  int timeout_s = 600;
  std::string folder;     // The files of the proof go to this folder, unless it is empty.
  bool calldata = false;  // The Solidity verifier's arguments are printed instead of the task.
  cli::AnswerFormat format;
};
void declare_result(CLI::App& command, ResultOptions& options);

// Waits until a task has ended, and shows its progress on a terminal.
base::Result<cli::Json> wait_with_progress(const cluster::client::ApiClient& api,
                                           const std::string& task_id, int timeout_s,
                                           const std::stop_token& stop);

// Returns an error that says why a finished task has no result, and gives advice.
base::Error why_failed(const cli::Json& task);

// Warns if a completed task's key is revoked or insecure. A list gets one warning for each circuit.
void warn_of_key(const cli::Json& task);
void warn_of_keys(const cli::Json& tasks);

// Warns if a uniform task says that the time of its witness was not uniform.
void warn_if_time_varies(const cli::Json& task);

// Warns of the query parameters that the gateway has ignored for this page.
void warn_about_query(const cli::Json& page);

// A completed task of private proving has no proof, only an encrypted answer for its client.
bool has_proof(const cli::Json& task);

// Writes the files of a task into the folder. `key` is the answer to the request for its
// verification key, which is left out if it was revoked or deleted. REQUIRES: has_proof(task).
base::Status save_task(const cli::Json& task, const base::Result<cli::Json>& key,
                       const std::string& folder);

// Waits for a task, saves its files and prints it. Fails if the task has no proof.
base::Status take_result(const cluster::client::ApiClient& api, const std::string& task_id,
                         const ResultOptions& options, const cli::Environment& environment);

// Fails early if save_proof() could not write into an existing `folder`, or would replace an input.
base::Status check_proof_folder(const std::string& folder, const std::vector<std::string>& inputs);

struct ReceiptFile {
  std::string name, text;
  unsigned mode = base::kPublicFileMode;
};
// Writes the proof, its public signals, the verification key and the receipts into the folder.
base::Status save_proof(const cli::Json& result, std::string_view verification_key,
                        const std::vector<ReceiptFile>& receipts, const std::string& folder);

}  // namespace zkp::apps
