#include "ceremony/create.h"

#include <cerrno>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "base/text/strings.h"
#include "ceremony/folder.h"
#include "ceremony/record/limits.h"
#include "ceremony/take_over.h"
#include "ceremony/verify.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/systems.h"
#include "statement/proof_systems.h"

namespace zkp::ceremony {
namespace {

namespace fs = std::filesystem;

// While this private file exists without a record, all else in both folders is from create().
constexpr const char* kCreatingFile = "creating";

const turns::Hosting& hosting_for(const CeremonyPlan& plan) {
  return prover::engine::implementation_for<turns::Hosting>(plan.curve);
}

// Returns whether a call that was killed at its beginning has left this private folder. It then has
// at most the file of the lock, and only its owner can open it.
bool is_abandoned(const fs::path& folder) {
  const auto status = base::status_of(folder);
  if (!status || (status->mode & 077) != 0) return false;
  std::error_code error;
  fs::directory_iterator file(folder, error);
  if (file != fs::directory_iterator() && file->path().filename() == "lock" &&
      file->is_regular_file(error))
    file.increment(error);
  return !error && file == fs::directory_iterator();
}

base::Status check_folder(const fs::path& folder) {
  const auto taken = [&](std::string_view text) {
    return base::Error{base::ErrorCode::conflict,
                       fmt::format("{} {}. Choose another folder", folder.string(), text)};
  };
  if (const auto status = base::status_of(folder); status && status->is_regular) {
    return base::Error{
        base::ErrorCode::conflict,
        fmt::format("{} is a file, but the first argument is the folder to make", folder.string())};
  }
  if (base::status_of(folder / Folder::kPublic / kRecordFile))
    return taken("has a ceremony already");
  if (base::status_of(folder / Folder::kPrivate / kCreatingFile)) return {};
  if (base::status_of(folder / Folder::kPublic)) return taken("has a folder public already");
  if (base::status_of(folder / Folder::kPrivate) && !is_abandoned(folder / Folder::kPrivate))
    return taken("has a folder private already");
  return {};
}

base::Status check_circuits(const CeremonyPlan& plan) {
  if (plan.circuits.size() > kMaxCircuits) {
    return base::Error{base::ErrorCode::too_large, fmt::format("{} circuits, want at most {}",
                                                               plan.circuits.size(), kMaxCircuits)};
  }
  const prover::tools::CurveTools& tools = tools_of(hosting_for(plan));
  const auto powers = tools.powers_of_tau().read_header(plan.ptau->bytes, /*needs_bases=*/true);
  if (!powers.ok()) return plan.ptau->add_name(powers.error());
  const auto& setup =
      tools.key_setup(prover::engine::system_named(plan.curve, statement::kGroth16));
  // The published folder may be copied to a system that ignores the case of names.
  std::map<std::string, const std::string*> paths;
  for (const auto& [name, r1cs, wasm] : plan.circuits) {
    const auto wrong = [&](const std::string& text, base::Reason reason) {
      return r1cs.add_name({base::ErrorCode::invalid_argument, text, reason});
    };
    constexpr const char* kAdvice = ". Write NAME=FILE to choose a name";
    if (const base::Status fits = check_circuit_name(name); !fits.ok()) {
      return wrong(fits.error().message + kAdvice, base::Reason::wrong_arguments);
    }
    if (const auto [other, is_new] = paths.emplace(base::lower_case(name), &r1cs.name); !is_new) {
      return wrong(fmt::format("{} has the name {} too{}", *other->second, name, kAdvice),
                   base::Reason::wrong_arguments);
    }
    const auto demand = setup.demand_of(r1cs.bytes);
    if (!demand.ok()) return r1cs.add_name(demand.error());
    if (demand->min_power > powers->power) {
      return wrong(fmt::format("it needs the power {}, but {} has the power {}", demand->min_power,
                               plan.ptau->name, powers->power),
                   base::Reason::too_few_powers);
    }
  }
  return {};
}

// Writes the files of a new ceremony into its public folder.
class FirstFiles {
 public:
  FirstFiles(const CeremonyPlan& plan, fs::path folder, const prover::Job& job)
      : plan_(plan), folder_(std::move(folder)), job_(job) {}

  base::Status write(Beginning& beginning) const {
    if (plan_.ptau) {
      ZKP_TRY(beginning.powers, copy(plan_.ptau->bytes, kPowersFile));
    }
    for (std::size_t i = 0; i < std::max<std::size_t>(plan_.circuits.size(), 1); ++i) {
      beginning.circuits.push_back({.name = plan_.ptau ? plan_.circuits[i].name : "powers"});
      ZKP_CHECK(write_circuit(beginning, i));
    }
    return {};
  }

 private:
  base::Status write_circuit(Beginning& beginning, std::size_t index) const {
    const FileNames names(beginning, index);
    Track& circuit = beginning.circuits[index];
    const prover::tools::CurveTools& tools = tools_of(hosting_for(plan_));
    ZKP_TRY(auto file, base::NewFile::create(folder_ / names.after(0)));
    const base::Append append = [&](base::ByteView bytes) { return file.append(bytes); };
    if (plan_.ptau) {
      const base::ByteView r1cs = plan_.circuits[index].r1cs.bytes;
      ZKP_TRY(circuit.r1cs, copy(r1cs, names.r1cs()));
      if (const base::ByteView wasm = plan_.circuits[index].wasm; !wasm.empty()) {
        ZKP_TRY(circuit.wasm, copy(wasm, names.wasm()));
      }
      ZKP_CHECK(write_first_key(tools, {r1cs, plan_.ptau->bytes}, append, job_));
    } else {
      ZKP_CHECK(tools.powers_of_tau().start(plan_.power, append, job_));
    }
    ZKP_TRY(const base::MappedFile first, file.map());
    ZKP_TRY(circuit.start, hosting_for(plan_).turns(beginning.phase).start_of(first.bytes()));
    ZKP_TRY(circuit.first, digest_of(first.bytes(), job_));
    return file.save();
  }

  base::Result<FileDigest> copy(base::ByteView bytes, const std::string& name) const {
    ZKP_TRY(auto file, base::NewFile::create(folder_ / name));
    ZKP_TRY(FileDigest digest,
            digest_of(bytes, job_, [&](base::ByteView piece) { return file.append(piece); }));
    ZKP_CHECK(file.save());
    return digest;
  }

  const CeremonyPlan& plan_;
  const fs::path folder_;
  const prover::Job& job_;
};

// Returns the text of the record, once the keys that it takes over are verified.
base::Result<std::string> first_record(const CeremonyPlan& plan, const Beginning& beginning,
                                       const base::ed25519::PrivateKey& key,
                                       const fs::path& public_path, base::Time now,
                                       const prover::Job& job) {
  ZKP_TRY(const auto contributions, take_over(beginning, plan.keys, public_path, job));
  std::vector<Entry::Body> bodies{beginning};
  bodies.insert(bodies.end(), contributions.begin(), contributions.end());
  Record record;
  std::string text;
  for (const Entry::Body& body : bodies) {
    ZKP_TRY(const Entry entry,
            Entry::sign(body, text.empty() ? nullptr : &record.entries().back(), now, key));
    if (const auto fault = record.extend({entry}))
      return base::Error{base::ErrorCode::invalid_argument, fault->text};
    text += entry.json().dump() + "\n";
  }
  if (contributions.empty()) return text;
  ZKP_TRY(const auto report, verify(Question::is_consistent, record, files_in(public_path),
                                    {.trusts_powers = true}, job));
  for (const auto& finding : report.findings) {
    const bool is_broken = finding.kind == "invalid_ceremony" || finding.kind == "mismatch" ||
                           finding.kind == "damaged";
    const bool is_accepted = plan.allows_insecure && !is_broken;
    if (finding.severity != prover::tools::audit::Severity::error || is_accepted) continue;
    return base::Error{base::ErrorCode::failed_precondition,
                       fmt::format("the key that would become {}: {}", finding.file, finding.text),
                       base::Reason::invalid_ceremony};
  }
  return text;
}

base::Status fill_folders(const CeremonyPlan& plan, const fs::path& folder, base::Time now,
                          const prover::Job& job) {
  const fs::path public_path = folder / Folder::kPublic, private_path = folder / Folder::kPrivate;
  // This file has no content, so it needs no temporary name, which a kill could leave behind.
  const fs::path mark = private_path / kCreatingFile;
  if (base::open_file(mark, base::Opening::append, base::kPrivateFileMode).get() < 0)
    return base::file_error(mark, "create", errno);
  ZKP_CHECK(base::remove_unfinished_files(private_path));
  ZKP_CHECK(base::write_file(private_path / ".gitignore", base::as_bytes("*\n")));
  std::error_code error;
  fs::remove_all(public_path, error);
  if (!error) fs::create_directory(public_path, error);
  if (error) return base::file_error(public_path, "make the folder", error.value());
  base::ed25519::PrivateKey key;
  job.random.fill(key.reveal_mutable());
  ZKP_CHECK(base::write_file(private_path / Folder::kSigningKeyFile, key.reveal(),
                             base::kPrivateFileMode));

  Beginning beginning{.title = plan.title,
                      .description = plan.description,
                      .curve = std::string(plan.curve.name()),
                      .phase = plan.ptau ? Phase::key : Phase::powers,
                      .public_key = base::to_hex(base::ed25519::public_key_of(key))};
  ZKP_CHECK(FirstFiles(plan, public_path, job).write(beginning));
  ZKP_TRY(const std::string record, first_record(plan, beginning, key, public_path, now, job));
  ZKP_CHECK(base::write_file(public_path / kRecordFile, base::as_bytes(record)));
  ZKP_CHECK(base::remove_file(mark));
  return base::sync_folder(folder);
}

}  // namespace

base::Status check_plan(const CeremonyPlan& plan, const fs::path& folder) {
  ZKP_CHECK(check_folder(folder));
  ZKP_CHECK(check_text(plan.title, kMaxTitleBytes, "the title"));
  ZKP_CHECK(check_text(plan.description, kMaxDescriptionBytes, "the description"));
  return plan.ptau ? check_circuits(plan) : base::Status();
}

base::Result<prover::tools::audit::Report> audit_plan(const CeremonyPlan& plan, bool trusts_powers,
                                                      const prover::Job& job) {
  prover::tools::audit::Report report;
  if (!plan.ptau) return report;
  const prover::tools::CurveTools& tools = tools_of(hosting_for(plan));
  std::vector<prover::tools::audit::Finding> of_circuits;
  for (const CeremonyPlan::NamedCircuit& circuit : plan.circuits) {
    ZKP_TRY(const auto found, tools.audit({.r1cs = circuit.r1cs}, {}, job));
    std::ranges::copy(found.findings, std::back_inserter(of_circuits));
  }
  ZKP_TRY(report, tools.audit({.ptau = plan.ptau}, {.trusts_powers = trusts_powers}, job));
  std::ranges::copy(of_circuits, std::back_inserter(report.findings));
  return report;
}

base::Status create(const CeremonyPlan& plan, const fs::path& folder, base::Time now,
                    const prover::Job& job) {
  std::error_code error;
  const bool is_new = fs::create_directories(folder, error);
  if (error) return base::file_error(folder, "make the folder", error.value());
  ZKP_CHECK(check_folder(folder));
  ZKP_TRY(const auto lock, base::FolderLock::take(folder / Folder::kPrivate));
  ZKP_CHECK(check_folder(folder));  // Another call may have ended meanwhile.
  const base::Status status = fill_folders(plan, folder, now, job);
  if (!status.ok()) {
    for (const char* part : {Folder::kPublic, Folder::kPrivate})
      fs::remove_all(folder / part, error);
    if (is_new) fs::remove(folder, error);
  }
  return status;
}

}  // namespace zkp::ceremony
