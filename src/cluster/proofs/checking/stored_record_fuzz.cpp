#include <algorithm>

#include "cluster/proofs/checking/stored_record.h"

// Any file must give an error, no record, or a record that is smaller than the file.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  const auto read = [&](std::uint64_t offset, std::size_t max_bytes) -> base::Result<base::Bytes> {
    const auto rest = base::ByteView(data, size).subspan(std::min<std::uint64_t>(offset, size));
    const auto piece = rest.first(std::min(rest.size(), max_bytes));
    return base::Bytes(piece.begin(), piece.end());
  };
  const auto record = cluster::proofs::read_ceremony_record(read);
  ZKP_ASSERT(!record.ok() || !*record || (*record)->size() < size);
  return 0;
}
