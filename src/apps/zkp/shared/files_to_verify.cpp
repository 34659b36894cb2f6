#include "apps/zkp/shared/files_to_verify.h"

#include <fmt/format.h>

#include "apps/zkp/shared/files.h"
#include "base/json/json_text.h"
#include "prover/engine/all_curves.h"
#include "prover/tools/curve_tools.h"

namespace zkp::apps {
namespace {

using prover::circom::ForeignFile;

std::optional<ForeignFile> find_foreign(base::ByteView file) {
  for (const auto* tools : prover::engine::implementations<prover::tools::CurveTools>()) {
    if (auto found = tools->read_foreign_file(file)) return found;
  }
  return std::nullopt;
}

// JSON cannot begin with so many digits and letters, nor a number with 0.
bool begins_in_hexadecimal(std::string_view text) {
  constexpr std::size_t kLength = 40;
  const std::string_view head = text.substr(0, kLength);
  return head.size() == kLength &&
         head.find_first_not_of("0123456789abcdefABCDEFx \r\n") == std::string_view::npos &&
         (head[0] == '0' || head.find_first_not_of("0123456789 \r\n") != std::string_view::npos);
}

base::Result<std::string> json_of(ForeignFile file, base::Subject wanted) {
  if (wanted != base::Subject::none && file.subject != base::Subject::none &&
      wanted != file.subject) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("this is {}: check the order of the files", file.description),
                       base::Reason::wrong_file, wanted};
  }
  return std::move(file.json);
}

// The other provers' files can begin with any bytes, even those of a compressed file, so they are
// looked for first. But JSON can have the size of a binary proof, so their errors come last.
base::Result<std::string> convert(UserFile& file, const std::string& path, base::Subject subject) {
  const std::string name = path == "-" ? "standard input" : path;
  std::optional<ForeignFile> foreign = find_foreign(file.bytes());
  if (foreign && foreign->json.ok()) return about_file(name, json_of(*std::move(foreign), subject));
  const base::Status unpacked = about(subject, file.unpack_as(path, Kind::json));
  foreign = find_foreign(file.bytes());
  if (!unpacked.ok() && foreign) return about_file(name, json_of(*std::move(foreign), subject));
  if (!unpacked.ok()) {
    base::Error error = unpacked.error();
    if (files::kind_of(file.bytes()) == Kind::unknown)
      error.message +=
          ". If it is of arkworks or gnark, it is incomplete or for another curve. "
          "`zkp groth16 verify --for TARGET` reads what `zkp export` has written";
    return error;
  }
  if (!foreign && begins_in_hexadecimal(file.text())) {
    return about_file(name, base::Error{base::ErrorCode::invalid_argument,
                                        "this hexadecimal text is no file of arkworks or gnark: it "
                                        "is incomplete, has a wrong digit, or is for another curve",
                                        base::Reason::malformed, subject});
  }
  // Text that has the size of a binary proof is left to the reader of JSON.
  const bool is_malformed =
      foreign && !foreign->json.ok() && foreign->json.error().reason == base::Reason::malformed;
  if (!foreign || (is_malformed && file.text().find_first_of("[{") != std::string_view::npos))
    return std::string(file.text());
  return about_file(name, json_of(*std::move(foreign), subject));
}

std::optional<std::string> find_bare_signals(base::ByteView file) {
  if (const auto foreign = find_foreign(file); foreign && foreign->json.ok()) return std::nullopt;
  for (const auto* tools : prover::engine::implementations<prover::tools::CurveTools>()) {
    if (auto found = tools->read_bare_signals(file)) return found;
  }
  return std::nullopt;
}

}  // namespace

base::Result<std::string> read_as_json(const std::string& path, base::Subject subject) {
  ZKP_TRY(UserFile file, about(subject, UserFile::open_packed(path, Kind::json)));
  // A file with a signature, such as a witness, is never taken for numbers.
  const bool may_be_bare = subject == base::Subject::public_signals &&
                           files::subject_of(files::kind_of(file.bytes())) == base::Subject::none;
  const auto bare = may_be_bare ? find_bare_signals(file.bytes()) : std::nullopt;
  auto json = convert(file, path, subject);
  if (!bare) return json;
  const auto parsed = json.ok() ? base::parse_json(*json) : json.error();
  return parsed.ok() && parsed->is_structured() ? json : *bare;
}

base::Result<std::optional<std::string>> read_foreign_key(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return {std::nullopt};
  const auto kind = files::kind_of_file(path);
  // A large file of another kind is not searched.
  if (!kind.ok() ||
      (files::subject_of(*kind) != base::Subject::none && *kind != Kind::arkworks_proving_key))
    return {std::nullopt};
  ZKP_TRY(UserFile file, UserFile::open_packed(path, Kind::json));
  std::optional<ForeignFile> found = find_foreign(file.bytes());
  if (!found) {
    std::ignore = file.unpack_as(path, Kind::json);
    found = find_foreign(file.bytes());
  }
  if (!found || found->subject != base::Subject::verification_key) return {std::nullopt};
  ZKP_TRY_FILE(std::string json, path, std::move(found->json));
  return {std::move(json)};
}

}  // namespace zkp::apps
