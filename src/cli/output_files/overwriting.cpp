#include "cli/output_files/overwriting.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "files/user_file.h"

namespace zkp::cli {
namespace {

using files::Kind;

bool is_precious(Kind kind) {
  constexpr std::array kPrecious = {Kind::ptau,
                                    Kind::zkey,
                                    Kind::zkey_chunk,
                                    Kind::r1cs,
                                    Kind::wasm,
                                    Kind::wtns,
                                    Kind::sym,
                                    Kind::circom_source,
                                    Kind::pem,
                                    Kind::zip,
                                    Kind::tar,
                                    Kind::seven_zip,
                                    Kind::executable,
                                    Kind::arkworks_proving_key,
                                    Kind::gnark_proving_key,
                                    Kind::witness_graph,
                                    Kind::rust_witness_graph};
  return std::ranges::count(kPrecious, kind) > 0;
}

bool holds_verification_key(const std::string& path) {
  const auto file = files::UserFile::open(path, Kind::json);
  // The JSON of a proving key has vk_delta_2 too, but it begins with the sizes of its numbers.
  if (!file.ok() || file->text().substr(0, files::kHeadBytes).contains("\"n8q\"")) return false;
  return file->text().contains("\"vk_delta_2\"");
}

base::Error not_replaced(const Output& output, std::string_view what) {
  return {base::ErrorCode::conflict,
          fmt::format("{} is {}, which zkp does not overwrite with another kind of file. Check the "
                      "order of the arguments, or remove the file first",
                      output.path, what)};
}

}  // namespace

Kind kind_by_name(const std::filesystem::path& path) {
  constexpr std::pair<std::string_view, Kind> kExtensions[] = {
      {".ptau", Kind::ptau},
      {".zkey", Kind::zkey},
      {".r1cs", Kind::r1cs},
      {".wasm", Kind::wasm},
      {".sym", Kind::sym},
      {".circom", Kind::circom_source},
      {".arkzkey", Kind::arkworks_proving_key},
      {".wcd", Kind::witness_graph}};
  // The last known extension decides.
  for (auto name = path.filename(); name.has_extension(); name = name.stem()) {
    std::string last = name.extension().string();
    for (char& letter : last) {
      letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    }
    if (last == ".json" || last == ".wtns" || last == ".sol" || last == ".prepared") break;
    for (const auto& [extension, kind] : kExtensions) {
      if (last == extension) return kind;
    }
  }
  return Kind::unknown;
}

base::Status check_replaceable(const Output& output) {
  ZKP_TRY(const Kind found, files::kind_of_file(output.path));
  if (found == Kind::json && !output.is_verification_key && holds_verification_key(output.path)) {
    return not_replaced(output, "a verification key");
  }
  if (found == output.kind || found == Kind::empty) return {};
  // The name decides if the file is damaged, or is a Git LFS pointer.
  const Kind kind = is_precious(found) ? found : kind_by_name(output.path);
  if (kind == output.kind || kind == Kind::unknown) return {};
  return not_replaced(output, files::describe(kind));
}

}  // namespace zkp::cli
