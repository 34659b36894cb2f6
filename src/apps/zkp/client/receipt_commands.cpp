// The command `zkp receipt verify`, which checks what a worker has signed, without the network.
#include <functional>

#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files.h"
#include "base/crypto/base64.h"
#include "cluster/client/private_proving/canary.h"
#include "cluster/receipts/receipt.h"
#include "io/certificates/x509.h"
#include "prover/engine/systems.h"

namespace zkp::apps {
namespace {

using cluster::Receipt;
using nlohmann::json;

struct ReceiptArguments {
  std::string receipt, ca;
  std::string proof, public_signals;
  std::string share, zkey;
};

void print(const Receipt& receipt) {
  fmt::print(
      "OK: this receipt was signed by the worker {}\n  task      {}, attempt {}\n  circuit   {}\n"
      "  key       {}\n  started   {}\n  finished  {}\n",
      receipt.worker, receipt.task, receipt.attempt, receipt.circuit, receipt.key,
      base::to_rfc3339(receipt.started_at), base::to_rfc3339(receipt.finished_at));
}

// A function that returns the same text for all notations of a value.
using Normalize = std::function<base::Result<std::string>(std::string_view text)>;

// Normalizes a proof to its Solidity calldata, which has all its numbers in one notation.
Normalize proof_normalizer(const Receipt& receipt) {
  const auto& system = prover::engine::system_of_json(receipt.result.value("proof", json()).dump());
  return [&system](std::string_view text) {
    return system.solidity_calldata({std::string(text), "[]"});
  };
}

Normalize signals_normalizer(const Receipt& receipt) {
  const auto& curve = prover::engine::curve_of_json(receipt.result.value("proof", json()).dump());
  return [&curve](std::string_view text) { return curve.normalize_public_signals(text); };
}

// Checks that the file has the same value as this member of the receipt, in any notation.
base::Status compare(const Receipt& receipt, const char* member, const std::string& path,
                     const Normalize& normalize) {
  if (path.empty()) return {};
  ZKP_TRY(const auto source, UserFile::open(path, Kind::json));
  const auto value = normalize(source.text());
  const auto stated = normalize(receipt.result.value(member, json()).dump());
  if (value.ok() && stated.ok() && *stated == *value) {
    fmt::print("OK: {} is what the worker signed\n", path);
    return {};
  }
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("{}: the receipt is not for this file{}", path,
                                 value.ok() ? "" : ": " + value.error().message)};
}

// Computes the right answer to the share, and compares it with the signed one.
base::Status check_answer(const Receipt& receipt, const ReceiptArguments& arguments,
                          const cli::Environment& environment) {
  ZKP_TRY(const std::string share, base::read_file(arguments.share, std::uint64_t{4} << 30));
  const base::ByteView bytes = base::as_bytes(share);
  if (receipt.result.value("share", json()) != base::digest_name(base::sha256(bytes))) {
    return base::Error{base::ErrorCode::failed_precondition,
                       fmt::format("{}: the receipt is not for this share", arguments.share)};
  }
  ZKP_TRY(const cluster::client::KnownKey key,
          cluster::client::KnownKey::open(arguments.zkey, receipt.key));
  ZKP_TRY(const base::SecretBytes answer,
          cluster::client::right_answer(key, bytes, environment.kernels, environment.random));
  if (receipt.result.value("answer", json()) == base::to_base64(answer.reveal())) {
    fmt::print("OK: the worker's answer to this share is right\n");
    return {};
  }
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("the worker {} has signed a wrong answer to this share", receipt.worker)};
}

base::Status check_receipt(const ReceiptArguments& arguments, const cli::Environment& environment) {
  ZKP_TRY(const auto ca, UserFile::open(arguments.ca, Kind::pem));
  ZKP_CHECK(about_file(arguments.ca, io::certificates::parse_certificates(ca.text())));
  ZKP_TRY(const auto file, UserFile::open(arguments.receipt, Kind::json));
  const std::string text = CLI::detail::trim_copy(std::string(file.text()));
  ZKP_TRY_FILE(const Receipt receipt, arguments.receipt,
               cluster::verify_receipt(text, std::string(ca.text())));
  print(receipt);
  ZKP_CHECK(compare(receipt, "proof", arguments.proof, proof_normalizer(receipt)));
  ZKP_CHECK(
      compare(receipt, "public_signals", arguments.public_signals, signals_normalizer(receipt)));
  return arguments.share.empty() ? base::Status() : check_answer(receipt, arguments, environment);
}

}  // namespace

void add_receipt_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "receipt", "Check what workers have signed");
  cli::add_command<ReceiptArguments>(
      *group, chosen, "verify", "Verify a receipt; exit status 0 if everything is right",
      [](CLI::App& command, ReceiptArguments& arguments) {
        command.add_option("receipt", arguments.receipt, "Receipt (.jws)")->required();
        command
            .add_option("--ca", arguments.ca,
                        "ca.crt of the network. Get it from its operator, and not with the receipt")
            ->required();
        command.add_option("--proof", arguments.proof, "Is the receipt for this proof (JSON)?");
        command.add_option("--public", arguments.public_signals,
                           "Is the receipt for these public signals (JSON)?");
        CLI::Option* share = command.add_option(
            "--share", arguments.share,
            "Evidence of `zkp operator check`: is the signed answer to this share right?");
        CLI::Option* zkey =
            command.add_option("--zkey", arguments.zkey, "The key that the receipt names (.zkey)");
        share->needs(zkey);
        zkey->needs(share);
      },
      check_receipt);
}

}  // namespace zkp::apps
