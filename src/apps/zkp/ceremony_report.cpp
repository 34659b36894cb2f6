#include "apps/zkp/ceremony_report.h"

#include <fmt/format.h>

#include "base/hex.h"

namespace zkp::apps {

std::string hash_text(std::string_view title, base::ByteView hash) {
  constexpr std::size_t kWordBytes = 4, kWordsPerLine = 4;
  std::string text(title);
  for (std::size_t i = 0; i < hash.size(); i += kWordBytes) {
    text += i % (kWordBytes * kWordsPerLine) == 0 ? "\n\t\t" : " ";
    text += base::to_hex(hash.subspan(i, kWordBytes));
  }
  return text;
}

Entries setup_entries(base::ByteView circuit_hash) {
  return {"Reading r1cs",       "Reading tauG1",     "Reading tauG2",
          "Reading alphatauG1", "Reading betatauG1", hash_text("Circuit hash: ", circuit_hash)};
}

Entries beacon_lines(const prover::ceremony::Parameters& parameters) {
  if (!parameters.beacon) return {};
  return {"Beacon generator: " + base::to_hex(parameters.beacon->value),
          fmt::format("Beacon iterations Exp: {}", parameters.beacon->iterations_log)};
}

}  // namespace zkp::apps
