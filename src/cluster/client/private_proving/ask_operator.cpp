#include "cluster/client/private_proving/ask_operator.h"

#include <fmt/format.h>

#include "base/crypto/base64.h"
#include "cluster/client/uploads.h"
#include "cluster/receipts/receipt.h"

namespace zkp::cluster::client {
namespace {

using base::Error;
using base::ErrorCode;
using nlohmann::ordered_json;

// Holds what a receipt must state.
struct Expected {
  std::string task, key;
  nlohmann::json result;
};

base::Result<std::string> check_receipt(std::string receipt, const std::string& ca,
                                        const Expected& expected) {
  if (ca.empty()) return Error{ErrorCode::not_found, "operators.json has no receipts_ca"};
  if (receipt.empty()) return Error{ErrorCode::not_found, "it signs no receipts"};
  ZKP_TRY(const Receipt read, verify_receipt(receipt, ca));
  if (read.task != expected.task || read.key != expected.key || read.result != expected.result) {
    return Error{ErrorCode::data_loss, "the receipt is for another share or answer"};
  }
  return receipt;
}

ShareHeader new_header(const AskOptions& options) {
  ShareHeader header;
  options.random.fill(header.attempt);
  header.expires_s = static_cast<std::uint64_t>(
      (base::SystemClock().now().time_since_epoch() + std::chrono::seconds(options.timeout_s)) /
      std::chrono::seconds(1));
  return header;
}

// Waits for the operator's task. If the wait fails, cancels it, as nobody else can use the answer.
base::Result<ordered_json> finish_task(const ApiClient& api, const std::string& id,
                                       const AskOptions& options) {
  auto task = api.wait_for_task(id, options.timeout_s, options.stop);
  if (task.ok()) return task;
  (void)api.call_once(
      {.method = "DELETE", .target = "/api/v1/proof/" + encode_path(id), .timeout_s = 10});
  const ErrorCode code = task.error().code;
  if (code == ErrorCode::cancelled) return Error{code, "interrupted"};
  if (code != ErrorCode::deadline_exceeded) return task;
  return Error{code, fmt::format("no answer within {} s", options.timeout_s)};
}

}  // namespace

std::string receipt_file_of(const std::string& operator_name) {
  return fmt::format("receipt_{}.jws", encode_path(operator_name));
}

base::Result<OperatorAnswer> ask_operator(const Operator& op, const base::Sha256Digest& zkey,
                                          base::ByteView share, std::size_t answer_bytes,
                                          const AskOptions& options) {
  ZKP_TRY(const SealedShare sealed_share,
          op.seal.encrypt_share(new_header(options), zkey, share, options.random));
  const std::string key = base::digest_name(zkey);
  const std::string request = ordered_json{{"circuit_type", key}}.dump();
  const std::vector<io::Part> parts = {
      {"task", "application/json", request},
      {"share", "application/octet-stream", base::as_text(sealed_share.bytes)}};
  ZKP_TRY(const ordered_json submitted,
          submit_with_uploads(op.api, {.parts = parts, .stop = options.stop}, options.random));
  const std::string id = text_at(submitted, "task_id");
  ZKP_TRY(const ordered_json task, finish_task(op.api, id, options));
  if (text_at(task, "status") != "completed") {
    const std::string reason = text_at(task.value("error", ordered_json()), "message");
    return Error{ErrorCode::failed_precondition,
                 fmt::format("its task is {}: {}", text_at(task, "status"), reason)};
  }
  const Error damaged{ErrorCode::data_loss, "its answer cannot be decrypted"};
  const auto sealed = base::from_base64(text_at(task.value("result", ordered_json()), "answer"));
  if (!sealed.ok()) return OperatorAnswer{{}, damaged};
  const auto answer = base::hpke_open_reply(sealed_share.answer_key, *sealed);
  if (!answer.ok() || answer->size() < answer_bytes) return OperatorAnswer{{}, damaged};

  const base::ByteView points = answer->reveal().first(answer_bytes);
  const base::ByteView receipt = answer->reveal().subspan(answer_bytes);
  return OperatorAnswer{base::SecretBytes::copy_of(points),
                        check_receipt(base::to_string(receipt), op.receipts_ca,
                                      {id,
                                       key,
                                       {{"share", base::digest_name(base::sha256(share))},
                                        {"answer", base::to_base64(points)}}})};
}

}  // namespace zkp::cluster::client
