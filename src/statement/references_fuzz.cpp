#include <string>

#include "base/assert.h"
#include "base/bytes.h"
#include "statement/references.h"

using namespace zkp;  // NOLINT: the entry point stands outside of it

// Splits any file. Joining the texts again must give the file, unless it has too many of them.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view file = base::as_text(base::ByteView(data, size));
  const auto texts = statement::split_references(file);
  ZKP_ASSERT(texts.size() <= statement::kMaxReferences);
  ZKP_ASSERT(texts.empty() != file.starts_with(statement::kReferenceStart));
  std::string joined;
  for (const std::string_view text : texts) {
    ZKP_ASSERT(!text.contains(statement::kReferenceStart));
    joined.append(statement::kReferenceStart).append(text);
  }
  ZKP_ASSERT(file.starts_with(joined));
  ZKP_ASSERT(texts.empty() || texts.size() == statement::kMaxReferences || joined == file);
  return 0;
}
