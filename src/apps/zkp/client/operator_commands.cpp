// The commands of `zkp operator`, which print an entry for operators.json and test the operators.
#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "base/crypto/base64.h"
#include "base/crypto/hpke_pem.h"
#include "base/os/folder.h"
#include "base/os/secret_file.h"
#include "cli/output/table.h"
#include "cli/output_files/output_files.h"
#include "cluster/client/private_proving/canary.h"
#include "cluster/settings/key_file.h"
#include "io/certificates/authority.h"

namespace zkp::apps {
namespace {

using std::filesystem::path;

struct EntryOptions {
  std::string data_dir, certificates, name, url;
};

// Reads the public key for inputs. A gateway's folder has only that key. Other folders have the
// private keys, of which the first is in use.
base::Result<base::HpkePublicKey> read_inputs_key(const path& folder) {
  std::error_code unknown;
  if (std::filesystem::exists(folder / cluster::settings::kInputsPublicFile, unknown)) {
    ZKP_TRY(const std::string pem, base::read_file(folder / cluster::settings::kInputsPublicFile));
    return base::read_hpke_public_key(base::as_bytes(pem));
  }
  ZKP_TRY(const base::SecretBytes pem,
          base::read_secret_file(folder / cluster::settings::kInputsPrivateFile));
  ZKP_TRY(const auto keys, base::read_hpke_private_keys(pem.reveal()));
  return base::hpke_public_key(keys.front());
}

base::Status print_entry(const EntryOptions& options, const cli::Environment& /*environment*/) {
  if (options.data_dir.empty() == options.certificates.empty() || options.name.empty() ||
      options.url.empty()) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want --name, --url, and either --data-dir or --certificates"};
  }
  const path folder = options.data_dir.empty() ? options.certificates : options.data_dir;
  ZKP_TRY(const base::HpkePublicKey key, read_inputs_key(folder));
  ZKP_TRY(const std::string ca, base::read_file(folder / io::certificates::kCaFile));
  const nlohmann::ordered_json entry{{"name", options.name},
                                     {"url", options.url},
                                     {"inputs_key", base::to_base64(key)},
                                     {"receipts_ca", ca}};
  fmt::print("{}\n", entry.dump(2));
  return {};
}

struct CanaryArguments {
  std::string operators_file, circuit, zkey, folder = ".";
  int timeout_s = 600;
};

// Prints an operator's answer, and saves the evidence if the answer is wrong.
base::Status report_canary(const std::string& name, const cluster::client::Canary& canary,
                           const path& folder) {
  if (!canary.answer.ok()) {
    fmt::print("{}: no answer: {}\n", name, cli::printable(canary.answer.error().message));
    return {};
  }
  const base::Result<std::string>& receipt = canary.answer->receipt;
  fmt::print("{}: {} answer, {}\n", name, canary.is_right ? "right" : "WRONG",
             receipt.ok() ? "with a valid receipt"
                          : "without a valid receipt: " + cli::printable(receipt.error().message));
  if (canary.is_right || !receipt.ok()) return {};
  const path receipt_file = folder / cluster::client::receipt_file_of(name);
  const path share_file = folder / fmt::format("share_{}.bin", cluster::client::encode_path(name));
  ZKP_CHECK(base::make_folder(folder));
  ZKP_TRY(auto out, cli::OutputFiles::open({{.path = receipt_file}, {.path = share_file}}, {}, {}));
  ZKP_CHECK(out.save({base::as_bytes(*receipt), canary.share.reveal()}));
  fmt::print("  evidence: {} and {}\n", receipt_file.native(), share_file.native());
  return {};
}

base::Status check_operators(const CanaryArguments& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::Operators operators,
          cluster::client::read_operators(options.operators_file, options.circuit));
  ZKP_TRY(const cluster::client::KnownKey key,
          cluster::client::KnownKey::open(options.zkey, base::digest_name(operators.circuit.zkey)));
  ZKP_TRY(const auto canaries, cluster::client::send_canaries(operators, key, environment.kernels,
                                                              {.random = environment.random,
                                                               .timeout_s = options.timeout_s,
                                                               .stop = environment.stop}));
  std::size_t right = 0;
  for (std::size_t i = 0; i < canaries.size(); ++i) {
    ZKP_CHECK(report_canary(operators.operators[i].name, canaries[i], options.folder));
    if (canaries[i].is_right) ++right;
  }
  if (right == canaries.size()) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("{} of {} operators answered right", right, canaries.size())};
}

void declare_check(CLI::App& command, CanaryArguments& options) {
  command.footer(
      "Sends each operator a random vector, which looks like a share of a witness, and computes\n"
      "the right answer here. Operators cannot distinguish this from a private proof. If an "
      "answer\n"
      "is wrong, its signed receipt and the vector are saved. They contain no secrets, and "
      "anybody\n"
      "can check them with `zkp receipt verify RECEIPT --ca CA --share SHARE --zkey ZKEY`.");
  command.add_option("operators", options.operators_file, "operators.json")->required();
  command.add_option("circuit", options.circuit, "Name of a circuit in this file")->required();
  command.add_option("--zkey", options.zkey, "The circuit's key (.zkey)")->required();
  command.add_option("--output", options.folder, "Folder for evidence")
      ->type_name("FOLDER")
      ->capture_default_str();
  command.add_option("--timeout", options.timeout_s, "Maximum time to wait in seconds")
      ->capture_default_str();
}

}  // namespace

void add_operator_commands(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<EntryOptions>(
      app, chosen, "operator",
      "Print a network's entry for the operators.json of private proving, or check operators",
      [&](CLI::App& command, EntryOptions& options) {
        command.add_option("--data-dir", options.data_dir, "Folder of `zkp dev`");
        command.add_option("--certificates", options.certificates,
                           "Folder of `zkp certs init`, or of a gateway in it");
        command.add_option("--name", options.name, "Name of the operator");
        command.add_option("--url", options.url, "Where clients reach the network's API");
        cli::add_command<CanaryArguments>(command, chosen, "check",
                                          "Find operators that answer wrongly, and get evidence",
                                          declare_check, check_operators);
      },
      print_entry);
}

}  // namespace zkp::apps
