#include "apps/zkp/task_result.h"

#include <fmt/format.h>

#include "apps/zkp/calldata.h"
#include "apps/zkp/files.h"
#include "base/os/folder.h"
#include "cli/views/views.h"

namespace zkp::apps {
namespace {

std::vector<Output> proof_files_in(const std::filesystem::path& folder) {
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
  add_api_answer_format(command, options.format);
}

base::Result<Json> wait_with_progress(const ApiClient& api, const std::string& task_id,
                                      int timeout_s, const std::stop_token& stop) {
  if (!ProgressLine::has_terminal()) return api.wait_for_task(task_id, timeout_s, stop);
  ProgressLine line("task " + task_id);
  line.show(0, "submitted");
  return api.wait_for_task(task_id, timeout_s, stop, [&](const Json& task) {
    line.show(number_at(task, "progress").value_or(0), text_at(task, "status"));
  });
}

base::Error why_failed(const Json& task) {
  const Json& error = member_at(task, "error");
  const std::string message = text_at(error, "message"), advice = text_at(error, "advice");
  const std::string status = text_at(task, "status");
  return {base::ErrorCode::failed_precondition,
          fmt::format("task {} {}{}{}", text_at(task, "task_id"),
                      status == "failed" ? status : "is " + status,
                      message.empty() ? "" : ": " + message, advice.empty() ? "" : ". " + advice)};
}

void warn_if_revoked(const Json& task) {
  if (!flag_at(task, "key_revoked") || !task.contains("result")) return;
  warn({text_at(task, "circuit"), "its key is revoked: do not rely on this proof"},
       base::Reason::unsafe_key);
}

void warn_about_query(const Json& page) {
  for (const Json& warning : list_at(page, "warnings")) {
    warn({text_at(warning, "parameter"), text_at(warning, "detail")});
  }
}

bool has_proof(const Json& task) { return member_at(task, "result").contains("proof"); }

base::Status save_task(const Json& task, const base::Result<Json>& key, const std::string& folder) {
  if (!key.ok()) {
    const bool is_revoked = key.error().reason == base::Reason::unsafe_key;
    const bool is_deleted = key.error().code == base::ErrorCode::not_found &&
                            key.error().reason != base::Reason::unknown_route;
    if (!is_revoked && !is_deleted) return key.error();
    warn({"verification_key.json",
          fmt::format(
              "a {} key is not written, so a file with this name may be that of another proof",
              is_revoked ? "revoked" : "deleted")},
         key.error().reason);
  }
  const Json& result = member_at(task, "result");
  std::vector<ReceiptFile> receipts;
  const std::string receipt = text_at(result, "receipt");
  if (!receipt.empty()) receipts.push_back({"receipt.jws", receipt});
  return save_proof(result, key.ok() ? key->dump(1) + "\n" : "", receipts, folder);
}

base::Status take_result(const ApiClient& api, const std::string& task_id,
                         const ResultOptions& options, const Environment& environment) {
  ZKP_TRY(const Json task, wait_with_progress(api, task_id, options.timeout_s, environment.stop));
  const bool completed = text_at(task, "status") == "completed";
  if (!options.folder.empty() && has_proof(task)) {
    const auto key =
        api.call({.target = text_at(task, "verification_key"), .stop = environment.stop});
    ZKP_CHECK(save_task(task, key, options.folder));
  }
  warn_if_revoked(task);
  if (completed && options.calldata) {
    ZKP_TRY(const std::string calldata, calldata_of(task));
    fmt::print("{}\n", calldata);
  } else if (completed || options.format.json) {
    print_answer(options.format, task, describe_task);
  }
  return completed ? base::Status() : why_failed(task);
}

base::Status check_proof_folder(const std::string& folder, const std::vector<std::string>& inputs) {
  std::error_code unknown;
  if (std::filesystem::exists(folder, unknown)) {
    ZKP_CHECK(OutputFiles::open(proof_files_in(folder), inputs, {}));
  }
  return {};
}

base::Status save_proof(const Json& result, std::string_view verification_key,
                        const std::vector<ReceiptFile>& receipts, const std::string& folder) {
  const std::string proof = member_at(result, "proof").dump(1) + "\n";
  const std::string signals = member_at(result, "public_signals").dump(1) + "\n";
  std::vector<Output> outputs = proof_files_in(folder);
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
  ZKP_TRY(auto out, OutputFiles::open(outputs, {}, {}));
  return out.save(contents);
}

}  // namespace zkp::apps
