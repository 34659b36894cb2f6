#include <sstream>

#include "base/assert.h"
#include "base/bytes.h"
#include "cli/command/snarkjs_words.h"

// Translates any snarkjs command line. Warnings print the ignored options, so these must not
// include a value, which may be secret.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  std::istringstream line(zkp::base::to_string({data, size}));
  std::vector<std::string> words;
  for (std::string word; std::getline(line, word, ' ');) words.push_back(word);
  for (const std::string& option : zkp::cli::translate_snarkjs(words).ignored)
    ZKP_ASSERT(!option.contains('='));
  return 0;
}
