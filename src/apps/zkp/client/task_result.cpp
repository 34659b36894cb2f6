#include "apps/zkp/client/task_result.h"

#include <set>

#include <fmt/format.h>

#include "apps/zkp/shared/calldata.h"
#include "apps/zkp/shared/files.h"
#include "base/os/folder.h"
#include "cluster/client/views/views.h"

namespace zkp::apps {
namespace {

std::vector<cli::Output> proof_files_in(const std::filesystem::path& folder) {
  return {
      {folder / "proof.json", Kind::json},
      {folder / "public.json", Kind::json},
      {.path = folder / "verification_key.json", .kind = Kind::json, .is_verification_key = true}};
}

}  // namespace

void declare_result(CLI::App& command, ResultOptions& options) {
  command.add_option("--timeout", options.timeout_s, "Maximum time to wait, in seconds")
      ->capture_default_str();
  command
      .add_option("--output", options.folder,
                  "Wait, and write proof.json, public.json, verification_key.json and the signed "
                  "receipt.jws to this folder. With --private, there is a receipt_NAME.jws of "
                  "each operator. Do not show these to others: two of them allow to test guesses "
                  "of the inputs")
      ->type_name("FOLDER");
  command.add_flag(
      "--calldata", options.calldata,
      "Wait, and print the arguments of verifyProof, the function of the Solidity verifier");
  cli::add_answer_format(command, options.format);
}

base::Result<cli::Json> wait_with_progress(const cluster::client::ApiClient& api,
                                           const std::string& task_id, int timeout_s,
                                           const std::stop_token& stop) {
  if (!cli::ProgressLine::has_terminal()) return api.wait_for_task(task_id, timeout_s, stop);
  cli::ProgressLine line("task " + task_id);
  line.show(0, "submitted");
  return api.wait_for_task(task_id, timeout_s, stop, [&](const cli::Json& task) {
    line.show(cli::number_at(task, "progress").value_or(0), cli::text_at(task, "status"));
  });
}

base::Error why_failed(const cli::Json& task) {
  const cli::Json& error = cli::member_at(task, "error");
  const std::string message = cli::text_at(error, "message"),
                    advice = cli::text_at(error, "advice");
  const std::string status = cli::text_at(task, "status");
  return {base::ErrorCode::failed_precondition,
          fmt::format("task {} {}{}{}", cli::text_at(task, "task_id"),
                      status == "failed" ? status : "is " + status,
                      message.empty() ? "" : ": " + message, advice.empty() ? "" : ". " + advice)};
}

void warn_of_key(const cli::Json& task) {
  if (cli::text_at(task, "status") != "completed") return;
  for (const cli::Json& warning : cli::list_at(task, "warnings")) {
    if (!cli::text_at(warning, "pointer").ends_with("/circuit_type")) continue;
    cli::warn({cli::text_at(task, "circuit"), cli::text_at(warning, "detail")},
              base::Reason::unsafe_key);
  }
}

void warn_of_keys(const cli::Json& tasks) {
  std::set<std::string> circuits;
  for (const cli::Json& task : tasks) {
    const bool is_completed = cli::text_at(task, "status") == "completed";
    if (is_completed && circuits.insert(cli::text_at(task, "circuit")).second) warn_of_key(task);
  }
}

void warn_about_query(const cli::Json& page) {
  for (const cli::Json& warning : cli::list_at(page, "warnings")) {
    cli::warn({cli::text_at(warning, "parameter"), cli::text_at(warning, "detail")});
  }
}

bool has_proof(const cli::Json& task) { return cli::member_at(task, "result").contains("proof"); }

base::Status save_task(const cli::Json& task, const base::Result<cli::Json>& key,
                       const std::string& folder) {
  if (!key.ok()) {
    const bool is_revoked = key.error().reason == base::Reason::unsafe_key;
    const bool is_deleted = key.error().code == base::ErrorCode::not_found;
    if (!is_revoked && !is_deleted) return key.error();
    cli::warn({"verification_key.json",
               fmt::format(
                   "a {} key is not written, so a file with this name may be that of another proof",
                   is_revoked ? "revoked" : "deleted")},
              key.error().reason);
  }
  const cli::Json& result = cli::member_at(task, "result");
  std::vector<ReceiptFile> receipts;
  const std::string receipt = cli::text_at(result, "receipt");
  if (!receipt.empty()) receipts.push_back({"receipt.jws", receipt});
  return save_proof(result, key.ok() ? key->dump(1) + "\n" : "", receipts, folder);
}

void warn_if_time_varies(const cli::Json& task) {
  if (!cli::flag_at(task, "witness_time_varies")) return;
  const std::string warning = cli::text_at(task, "witness_time_warning");
  cli::warn({cli::text_at(task, "circuit"),
             warning.empty()
                 ? "the time of its witness can depend on the inputs; `zkp proof status` says why"
                 : warning});
}

base::Status take_result(const cluster::client::ApiClient& api, const std::string& task_id,
                         const ResultOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cli::Json task,
          wait_with_progress(api, task_id, options.timeout_s, environment.stop));
  const bool completed = cli::text_at(task, "status") == "completed";
  if (!options.folder.empty() && has_proof(task)) {
    const auto key =
        api.call({.target = cli::text_at(task, "verification_key"), .stop = environment.stop});
    ZKP_CHECK(save_task(task, key, options.folder));
  }
  warn_of_key(task);
  if (completed && options.calldata) {
    ZKP_TRY(const std::string calldata, calldata_of(task));
    fmt::print("{}\n", calldata);
    warn_if_time_varies(task);  // The description of a task says so too.
  } else if (completed || options.format.json) {
    cli::print_answer(options.format, task, cluster::client::describe_task);
  }
  return completed ? base::Status() : why_failed(task);
}

base::Status check_proof_folder(const std::string& folder, const std::vector<std::string>& inputs) {
  std::error_code unknown;
  if (std::filesystem::exists(folder, unknown)) {
    ZKP_CHECK(cli::OutputFiles::open(proof_files_in(folder), inputs, {}));
  }
  return {};
}

base::Status save_proof(const cli::Json& result, std::string_view verification_key,
                        const std::vector<ReceiptFile>& receipts, const std::string& folder) {
  const std::string proof = cli::member_at(result, "proof").dump(1) + "\n";
  const std::string signals = cli::member_at(result, "public_signals").dump(1) + "\n";
  std::vector<cli::Output> outputs = proof_files_in(folder);
  std::vector contents = {base::as_bytes(proof), base::as_bytes(signals),
                          base::as_bytes(verification_key)};
  if (verification_key.empty()) {  // The network does not serve a revoked key.
    outputs.pop_back();
    contents.pop_back();
  }
  for (const ReceiptFile& receipt : receipts) {
    outputs.push_back({.path = std::filesystem::path(folder) / receipt.name, .mode = receipt.mode});
    contents.push_back(base::as_bytes(receipt.text));
  }
  ZKP_CHECK(base::make_folder(folder));
  ZKP_TRY(auto out, cli::OutputFiles::open(outputs, {}, {}));
  return out.save(contents);
}

}  // namespace zkp::apps
