#include "ceremony/finish.h"

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "ceremony/beacon.h"
#include "ceremony/latest_key.h"
#include "ceremony/summary.h"
#include "ceremony/verify.h"
#include "prover/engine/systems.h"
#include "prover/tools/evidence.h"
#include "prover/tools/solidity/contract.h"

namespace zkp::ceremony {
namespace {

base::Status check_ready(const Record& record, const FinishOptions& options, base::Time now) {
  const auto not_ready = [](const std::string& text) {
    return base::Error{base::ErrorCode::failed_precondition, text};
  };
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    if (!record.contributions_to(i).empty()) continue;
    return not_ready(fmt::format("{} has no contribution yet, and a beacon alone protects nothing",
                                 record.circuits()[i].name));
  }
  if (record.ending() != nullptr || options.allows_unannounced) return {};
  if (const auto fault = find_unannounced(record)) {
    const char* const step =
        record.announcement() == nullptr ? "Run `zkp ceremony announce`, and let" : "Let";
    return not_ready(fmt::format(
        "{}. {} somebody new contribute. Or give --unannounced, and verifiers will see a warning",
        *fault, step));
  }
  const Announcement& announced = *record.announcement()->as<Announcement>();
  if (!announced.drand_round && announced.ends && now < *announced.ends) {
    return not_ready(fmt::format("the ceremony is open until {}. To end it earlier, announce that",
                                 base::to_rfc3339(*announced.ends)));
  }
  return {};
}

// A hash that has lost some digits would end the ceremony with a beacon that nobody can confirm.
base::Status check_length(const Record& record, base::ByteView value) {
  constexpr std::array<std::size_t, 6> kHashBytes = {16, 20, 28, 32, 48, 64};
  if (record.announcement() == nullptr || std::ranges::count(kHashBytes, value.size()) > 0)
    return {};
  const std::string& name = record.announcement()->as<Announcement>()->beacon;
  if (!name.contains("hash")) return {};
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("--beacon: want {}, but no usual hash has {} digits. Copy it "
                                 "whole, with its leading zeros, or give --any-length",
                                 name, 2 * value.size())};
}

// Writes the results into a private folder, where they stay until they are verified.
class Results {
 public:
  Results(const Folder& folder, const turns::Hosting& hosting, Ending& ending,
          const prover::Job& job)
      : folder_(folder), hosting_(hosting), ending_(ending), job_(job) {}

  [[nodiscard]] std::filesystem::path path() const { return folder_.private_path() / "results"; }

  base::Status write(std::size_t circuit) {
    const Record& record = folder_.record();
    const FileNames names(record.beginning(), circuit);
    const prover::tools::trusted_setup::ContributionInfo parameters{
        "Final beacon", {{base::from_hex(ending_.beacon).value(), kBeaconIterationsLog2}}};
    const LatestKey key = LatestKey::of(folder_, circuit);
    ZKP_CHECK(key.mend(job_));
    ZKP_TRY(const auto last, base::MappedFile::open(key.published));
    ZKP_TRY(auto file,
            base::NewFile::create_unlisted(path() / names.result(), base::kPublicFileMode));
    ZKP_CHECK(hosting_.turns(record.beginning().phase)
                  .add_beacon(last.bytes(), parameters, file, job_, kPieces));
    ZKP_TRY(const base::MappedFile result, file.map());
    if (record.beginning().phase == Phase::powers)
      return write_prepared(result.bytes(), names.result());
    ZKP_CHECK(file.save());
    ZKP_CHECK(add_to_ending(names.result()));
    return write_verifiers(result.bytes(), names);
  }

  // Returns a function that finds the results before the files that are public already.
  [[nodiscard]] OpenPublicFile files() const {
    return [this](const std::string& name, std::uint64_t max_bytes) {
      return files_in(ending_.files.contains(name) ? path() : folder_.public_path())(name,
                                                                                     max_bytes);
    };
  }

  base::Status publish() const {
    for (const auto& [name, digest] : ending_.files) {
      std::error_code error;
      std::filesystem::rename(path() / name, folder_.public_path() / name, error);
      if (error) return base::file_error(folder_.public_path() / name, "create", error.value());
    }
    return base::sync_folder(folder_.public_path());
  }

 private:
  base::Status add_to_ending(const std::string& name) {
    ZKP_TRY(const auto file, base::MappedFile::open(path() / name));
    ZKP_TRY(ending_.files[name], digest_of(file.bytes(), job_));
    return {};
  }

  // The work files let a repeated call continue.
  base::Status write_prepared(base::ByteView ptau, const std::string& name) {
    using prover::tools::trusted_setup::BasesWriter;
    using prover::tools::trusted_setup::WorkFile;
    ZKP_TRY(const auto writer, tools_of(hosting_).powers_of_tau().plan_bases(
                                   ptau, BasesWriter::Bases::all, job_, kPieces));
    ZKP_TRY(auto part, WorkFile::open(path() / "prepared"));
    ZKP_TRY(auto notes, WorkFile::open(path() / "notes"));
    ZKP_CHECK(writer->run(part, notes));
    ZKP_CHECK(part.save_as(path() / name));
    return add_to_ending(name);
  }

  base::Status write_verifiers(base::ByteView zkey, const FileNames& names) {
    ZKP_TRY(const std::string plain_json,
            prover::engine::system_of_key(zkey).verification_key_json(zkey));
    ZKP_TRY(const auto ptau, base::MappedFile::open(folder_.public_path() / kPowersFile));
    ZKP_TRY(const auto flaws, prover::engine::find_flaws(prover::tools::for_verdict(
                                  {.zkey = zkey, .ptau = ptau.bytes()})));
    const std::string json = prover::engine::marked_verification_key(plain_json, flaws);
    const std::string contract =
        prover::tools::solidity::contract_for(plain_json, prover::systems::texts_of(flaws));
    for (const auto& [name, text] :
         {std::pair(names.verification_key(), &json), {names.contract(), &contract}}) {
      ZKP_CHECK(base::write_file(path() / name, base::as_bytes(*text)));
      ZKP_CHECK(add_to_ending(name));
    }
    return {};
  }

  const Folder& folder_;
  const turns::Hosting& hosting_;
  Ending& ending_;
  const prover::Job& job_;
};

}  // namespace

base::Result<Finished> finish(Folder& folder, const FinishOptions& options, base::Time now,
                              const prover::Job& job) {
  ZKP_TRY(const Folder::Lock lock, folder.lock());
  ZKP_CHECK(folder.refresh(lock));
  const Record& record = folder.record();
  ZKP_CHECK(check_ready(record, options, now));
  ZKP_TRY(Ending ending, ending_for(record, options.beacon));
  if (!options.allows_any_length) ZKP_CHECK(check_length(record, options.beacon));
  const Ending* const earlier =
      record.ending() != nullptr ? record.ending()->as<Ending>() : nullptr;
  if (earlier != nullptr && earlier->beacon != ending.beacon && !options.replaces) {
    return base::Error{
        base::ErrorCode::failed_precondition,
        fmt::format("the ceremony was finished with the beacon {}. If that was a mistake, give "
                    "--replace, and the record will show both",
                    earlier->beacon)};
  }

  ZKP_TRY(const auto* hosting, hosting_of(record.beginning()));
  Results results(folder, *hosting, ending, job);
  ZKP_CHECK(base::make_folder(results.path()));
  for (std::size_t i = 0; i < record.circuits().size(); ++i) ZKP_CHECK(results.write(i));
  std::vector<Entry> entries(record.entries().begin(), record.entries().end());
  const bool is_repeated = earlier != nullptr && earlier->files == ending.files;
  if (!is_repeated) {
    ZKP_TRY(Entry entry, folder.sign(lock, ending, now));
    entries.push_back(std::move(entry));
  }
  Record ended;
  ZKP_ASSERT(!ended.extend(std::move(entries)));

  Finished finished;
  ZKP_TRY(finished.report, verify(Question::is_consistent, ended, results.files(),
                                  {.trusts_powers = options.trusts_powers}, job));
  finished.has_ended =
      options.allows_insecure || finished.report.count(prover::tools::audit::Severity::error) == 0;
  if (finished.has_ended) {
    // No result is public while the ceremony is open. After a crash between these two steps, a
    // repeated call makes the same files.
    if (!is_repeated) ZKP_CHECK(folder.write(lock, ended.entries().back()));
    ZKP_CHECK(results.publish());
    ZKP_CHECK(folder.refresh(lock));
    ZKP_CHECK(base::write_file(folder.public_path() / kSummaryFile,
                               base::as_bytes(summary_of(ended, finished.report))));
  }
  std::error_code ignored;
  std::filesystem::remove_all(results.path(), ignored);
  return finished;
}

}  // namespace zkp::ceremony
