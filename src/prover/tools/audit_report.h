#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"

// The input and the result of `zkp audit`.
namespace zkp::prover::tools::audit {

struct AuditedFile {
  std::string name;
  base::ByteView bytes;

  // Puts the file's name before the message of an error that its content has caused.
  [[nodiscard]] base::Error add_name(base::Error error) const {
    if (error.code != base::ErrorCode::cancelled) error.message = name + ": " + error.message;
    return error;
  }
};

// The files to audit, each of which is optional. All keys should be the same key.
struct AuditedFiles {
  std::vector<AuditedFile> zkeys, verification_keys, contracts, bytecodes;
  std::optional<AuditedFile> r1cs, ptau, sym, wasm;
  std::map<std::string, AuditedFile> imports;  // What a contract imports, by the name of its file.
};

struct AuditOptions {
  bool trusts_powers = false;       // If true, the ceremony of the .ptau is not verified.
  bool is_strict = false;           // If true, what could not be checked gets a warning.
  bool has_audited_powers = false;  // If true, the .ptau only serves to check the keys.
};

// Files with an error must not go into production. A warning needs the user's decision. A note
// never makes an audit fail.
enum class Severity : std::uint8_t { error, warning, note };

struct Finding {
  Severity severity;
  std::string kind;  // docs/guides/keys.md#audit lists the kinds, which are meant for programs.
  std::string file, text;
};

// Each text is one line.
struct Report {
  std::vector<Finding> findings;
  std::vector<std::string> checked, not_checked;  // What has passed, and what was left out.
  bool lacks_a_file = false;
  std::string public_powers = {};  // Says which public file the .ptau is, if it is one.
  // The positions, from 1, of the contributions whose secrets protect nothing, by their file.
  std::map<std::string, std::set<std::size_t>> weak_contributions = {};
  // The SHA-256 in hexadecimal of each file that the verdict is about, by its name.
  std::map<std::string, std::string> hashes = {};

  void error(std::string kind, const AuditedFile& file, std::string text) {
    findings.push_back({Severity::error, std::move(kind), file.name, std::move(text)});
  }
  void warning(std::string kind, const AuditedFile& file, std::string text) {
    findings.push_back({Severity::warning, std::move(kind), file.name, std::move(text)});
  }
  // Records a check that would have been possible with a further file.
  void needs_file(std::string text) {
    not_checked.push_back(std::move(text));
    lacks_a_file = true;
  }
  [[nodiscard]] std::size_t count(Severity severity) const {
    return static_cast<std::size_t>(std::ranges::count(findings, severity, &Finding::severity));
  }
};

}  // namespace zkp::prover::tools::audit
