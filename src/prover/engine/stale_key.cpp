#include "prover/engine/stale_key.h"

#include <fmt/format.h>

#include "base/os/file.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine {

std::optional<std::filesystem::path> find_r1cs_of(const std::filesystem::path& file) {
  namespace fs = std::filesystem;
  fs::path beside = file;
  const fs::path inner = beside.stem().extension();
  if (inner == ".wasm" || inner == ".zkey") beside.replace_extension();  // As in NAME.wasm.gz.
  const bool is_key = beside.extension() == ".zkey";
  std::error_code missing;
  if (fs::is_regular_file(beside.replace_extension(".r1cs"), missing)) return beside;
  const std::string name = beside.stem().string(), last = name.substr(name.rfind('_') + 1);
  if (is_key && last != name &&
      (last == "final" ||
       (last.size() == 4 && last.find_first_not_of("0123456789") == std::string::npos))) {
    beside.replace_filename(name.substr(0, name.rfind('_')) + ".r1cs");
    if (fs::is_regular_file(beside, missing)) return beside;
  }
  const fs::path folder = fs::absolute(file, missing).lexically_normal().parent_path();
  const fs::path above = (beside.parent_path() / ".." / beside.filename()).lexically_normal();
  if (folder.filename().string().ends_with("_js") && fs::is_regular_file(above, missing))
    return above;
  return std::nullopt;
}

base::Status refuse_stale_key(base::ByteView zkey, base::ByteView r1cs, const std::string& name,
                              const Job& job) {
  const base::Status fits = math::parallel::run_on(
      job.threads, [&] { return system_of_key(zkey).check_made_for(r1cs, zkey, job); });
  if (fits.ok() || fits.error().code == base::ErrorCode::cancelled) return fits;
  if (fits.error().reason != base::Reason::mismatch) return {};
  return fault_in(base::Subject::zkey, base::Reason::mismatch,
                  fmt::format("the key is stale: it was made for other constraints than those of "
                              "{}. Make a new key. If that file is the outdated one, remove it",
                              name),
                  base::ErrorCode::conflict);
}

base::Status refuse_stale_key(base::ByteView zkey, const std::filesystem::path& r1cs,
                              const Job& job) {
  const auto file = base::MappedFile::open(r1cs);
  return file.ok() ? refuse_stale_key(zkey, file->bytes(), r1cs.string(), job) : base::Status();
}

}  // namespace zkp::prover::engine
