#include "files/kind.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "files/text_encoding.h"

namespace zkp::files {
namespace {

using namespace std::string_view_literals;

struct Signature {
  std::string_view bytes;
  Kind kind;
};

constexpr auto kSignatures = std::to_array<Signature>({
    {"ptau", Kind::ptau},
    {"zkey", Kind::zkey},
    {"r1cs", Kind::r1cs},
    {"wtns", Kind::wtns},
    {"zkpcache", Kind::cache},
    {"\0asm"sv, Kind::wasm},
    {"\x1f\x8b", Kind::gzip},
    {"\x28\xb5\x2f\xfd", Kind::zstd},
    {"\x50\x2a\x4d\x18", Kind::zstd},  // pzstd begins with this skippable frame.
    {"\xfd\x37zXZ", Kind::xz},
    {"BZh", Kind::bzip2},
    {"PK\x03\x04", Kind::zip},
    {"7z\xbc\xaf", Kind::seven_zip},
    {"version https://git-lfs", Kind::lfs_pointer},
    {"\177ELF", Kind::executable},
    {"\xcf\xfa\xed\xfe", Kind::executable},  // This is Mach-O.
    {"-----BEGIN ", Kind::pem},
    {"zky", Kind::zkey_chunk},  // The letter of the section follows.
    // These are ptau, zkey, r1cs, wtns and wasm in base64.
    {"cHRhd", Kind::base64},
    {"emtle", Kind::base64},
    {"cjFjc", Kind::base64},
    {"d3Ruc", Kind::base64},
    {"AGFzb", Kind::base64},
});

// An archive begins with the name of its first member, which can look like any signature.
bool is_tar(std::string_view head) {
  constexpr std::size_t kMagicAt = 257;
  const std::string_view magic = head.substr(std::min(kMagicAt, head.size()), 8);
  return magic.starts_with("ustar\0"sv) || magic == "ustar  \0"sv;
}

Kind kind_of_text(std::string_view head) {
  head.remove_prefix(std::min(head.find_first_not_of(" \t\r\n"), head.size()));
  const auto has = [&](std::string_view word) { return head.find(word) != std::string_view::npos; };
  if (head.starts_with('{') || head.starts_with('[')) return Kind::json;
  if (head.starts_with('<')) return Kind::web_page;
  if (has("pragma solidity")) return Kind::solidity;
  if (has("pragma circom") || has("component main") || (has("template ") && has("signal "))) {
    return Kind::circom_source;
  }
  if (has("module.exports") || has("export default") || has("require(")) return Kind::javascript;
  // A line of a .sym file looks like "1,1,0,main.out".
  const std::size_t name = head.find_first_not_of("0123456789,-");
  if (name != 0 && name != std::string_view::npos && head.substr(name).starts_with("main.")) {
    return Kind::sym;
  }
  return Kind::unknown;
}

std::string_view advice_for(Kind found) {
  switch (found) {
    case Kind::empty:
      return "make or download it again";
    case Kind::circom_source:
      return "compile it with `circom FILE --r1cs --wasm --sym`";
    case Kind::zip:
      return "extract the file with `unzip`";
    case Kind::tar:
      return "extract the file with `tar -xf`";
    case Kind::seven_zip:
      return "extract the file with `7z x`";
    case Kind::lfs_pointer:
      return "fetch the file itself with `git lfs pull`";
    case Kind::web_page:
      return "the download has failed, or its link leads to a page about the file";
    case Kind::javascript:
      return "use the .wasm or JSON file itself";
    case Kind::executable:
      return "use the .wasm that `circom --wasm` makes";
    case Kind::base64:
      return "decode it with `base64 -d`";
    case Kind::zkey_chunk:
      return "use the whole .zkey, as snarkjs itself writes it";
    default:
      return "check the names and the order of the files";
  }
}

}  // namespace

Kind kind_of(base::ByteView file) {
  const std::string_view head = base::as_text(file).substr(0, kHeadBytes);
  if (head.empty()) return Kind::empty;
  if (is_tar(head)) return Kind::tar;
  for (const Signature& signature : kSignatures) {
    if (head.starts_with(signature.bytes)) return signature.kind;
  }
  return is_encoded_text(file) ? Kind::encoded_text : kind_of_text(head);
}

std::string_view describe(Kind kind) {
  switch (kind) {
    case Kind::unknown:
      break;
    case Kind::empty:
      return "an empty file";
    case Kind::ptau:
      return "a powers of tau file (.ptau)";
    case Kind::zkey:
      return "a proving key (.zkey)";
    case Kind::r1cs:
      return "a constraint system (.r1cs)";
    case Kind::wtns:
      return "a witness (.wtns)";
    case Kind::wasm:
      return "a witness program (.wasm)";
    case Kind::json:
      return "JSON";
    case Kind::sym:
      return "a symbol file (.sym)";
    case Kind::circom_source:
      return "circom source code";
    case Kind::solidity:
      return "a Solidity contract";
    case Kind::cache:
      return "the cache of a prepared key (.prepared)";
    case Kind::gzip:
      return "a file compressed with gzip";
    case Kind::zstd:
      return "a file compressed with zstd";
    case Kind::xz:
      return "a file compressed with xz";
    case Kind::bzip2:
      return "a file compressed with bzip2";
    case Kind::encoded_text:
      return "Unicode text";
    case Kind::zip:
      return "a zip archive";
    case Kind::tar:
      return "a tar archive";
    case Kind::seven_zip:
      return "a 7z archive";
    case Kind::lfs_pointer:
      return "a Git LFS pointer";
    case Kind::web_page:
      return "a web page (HTML or XML)";
    case Kind::javascript:
      return "JavaScript";
    case Kind::executable:
      return "a native program";
    case Kind::pem:
      return "a certificate or private key (PEM)";
    case Kind::base64:
      return "a file encoded in base64";
    case Kind::zkey_chunk:
      return "one chunk of a key that was split (.zkeyb to .zkeyk)";
  }
  return "a file of an unknown kind";
}

base::Subject subject_of(Kind kind) {
  switch (kind) {
    case Kind::ptau:
      return base::Subject::ptau;
    case Kind::zkey:
      return base::Subject::zkey;
    case Kind::r1cs:
      return base::Subject::r1cs;
    case Kind::wtns:
      return base::Subject::wtns;
    case Kind::wasm:
      return base::Subject::wasm;
    case Kind::sym:
      return base::Subject::sym;
    case Kind::cache:
      return base::Subject::cache;
    default:
      return base::Subject::none;
  }
}

base::Error wrong_kind(Kind found, Kind wanted) {
  return {.code = base::ErrorCode::invalid_argument,
          .message = fmt::format("want {}, got {}: {}", describe(wanted), describe(found),
                                 advice_for(found)),
          .reason = base::Reason::wrong_file,
          .subject = subject_of(wanted)};
}

base::Status expect_kind(base::ByteView file, Kind wanted) {
  const Kind found = kind_of(file);
  const bool has_no_symbols = found == Kind::empty && wanted == Kind::sym;
  if (found == wanted || found == Kind::unknown || has_no_symbols) return {};
  return wrong_kind(found, wanted);
}

}  // namespace zkp::files
