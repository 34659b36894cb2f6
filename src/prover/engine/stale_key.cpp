#include "prover/engine/stale_key.h"

#include <fmt/format.h>

#include "base/os/file.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine {

std::optional<std::filesystem::path> find_r1cs_of(const std::filesystem::path& file) {
  namespace fs = std::filesystem;
  fs::path plain = file.filename();
  const fs::path inner = plain.stem().extension();
  if (inner == ".wasm" || inner == ".zkey") plain.replace_extension();  // As in NAME.wasm.gz.
  std::error_code missing;
  const std::string folder =
      fs::absolute(file, missing).lexically_normal().parent_path().filename().string();
  const std::string name = plain.stem().string(), last = name.substr(name.find_last_of("_.") + 1);
  std::vector<std::string> stems = {name};
  if (folder.ends_with("_js")) stems.push_back("../" + name);
  if (plain.extension() == ".zkey" && last != name) {
    // The leading zero tells a count of contributions from a parameter, as in sha256_1024.zkey.
    const bool is_count = last.size() == 4 && last[0] == '0' &&
                          last.find_first_not_of("0123456789") == std::string::npos;
    if (is_count || last == "final" || last == "groth16" || last == "plonk")
      stems.push_back(name.substr(0, name.size() - last.size() - 1));
    if (last == "pkey") stems.push_back(folder);
  }
  for (const std::string& stem : stems) {
    const fs::path path = (file.parent_path() / (stem + ".r1cs")).lexically_normal();
    if (fs::is_regular_file(path, missing)) return path;
  }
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
