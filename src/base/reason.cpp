#include "base/reason.h"

#include <algorithm>
#include <array>

namespace zkp::base {
namespace {

// The names are in the order of the enumerators.
constexpr std::array kReasons = {"",
                                 "missing_file",
                                 "io_error",
                                 "wrong_file",
                                 "damaged_file",
                                 "unsupported_curve",
                                 "malformed",
                                 "mismatch",
                                 "wrong_input",
                                 "unsatisfied",
                                 "program_failed",
                                 "invalid_proof",
                                 "invalid_ceremony",
                                 "unsafe_key",
                                 "too_few_powers",
                                 "unprepared_powers",
                                 "truncated_powers",
                                 "unusable_cache",
                                 "wrong_arguments",
                                 "unknown_route",
                                 "upload_lost",
                                 "over_quota",
                                 "database_failed",
                                 "storage_failed",
                                 "disk_failed",
                                 "unfit_worker"};
constexpr std::array kSubjects = {"",         "zkey",           "r1cs",
                                  "ptau",     "wtns",           "wasm",
                                  "sym",      "inputs",         "verification_key",
                                  "proof",    "public_signals", "challenge",
                                  "response", "mpcparams",      "cache"};
static_assert(kReasons.size() == static_cast<std::size_t>(Reason::unfit_worker) + 1);
static_assert(kSubjects.size() == static_cast<std::size_t>(Subject::cache) + 1);

template <class Enum, std::size_t kCount>
Enum find_named(const std::array<const char*, kCount>& names, std::string_view name) {
  const auto found = std::find(names.begin(), names.end(), name);
  return found == names.end() ? Enum::none : static_cast<Enum>(found - names.begin());
}

}  // namespace

const char* name_of(Reason reason) { return kReasons.at(static_cast<std::size_t>(reason)); }
const char* name_of(Subject subject) { return kSubjects.at(static_cast<std::size_t>(subject)); }

Reason reason_named(std::string_view name) { return find_named<Reason>(kReasons, name); }
Subject subject_named(std::string_view name) { return find_named<Subject>(kSubjects, name); }

}  // namespace zkp::base
