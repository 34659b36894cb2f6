#include "base/os/file.h"
#include "base/os/system_random.h"
#include "base/test_source_path.h"
#include "ceremony/turns/phases.h"
#include "prover/tools/trusted_setup/powers/contribute.h"
#include "prover/tools/trusted_setup/powers/copies.h"

// Takes any bytes as an upload and as the head of a challenge, in both phases.
namespace zkp::ceremony::turns::turns_fuzz {
namespace {

void try_bytes(const Turns& turns, base::ByteView own, base::ByteView bytes, const Job& job) {
  const Seed seed;
  static_cast<void>(turns.begin({turns.start_of(own).value(), bytes, seed, 1 << 10}));
  auto out = base::NewFile::create_unnamed(std::filesystem::temp_directory_path()).value();
  const auto accepted = turns.accept({own, bytes, ""}, out, job, {});
  if (!accepted.ok()) return;
  const base::MappedFile next = out.map().value();
  ZKP_ASSERT(turns.list(next.bytes()).value().back().hash == accepted->hash);
  ZKP_ASSERT(turns.layout_of(next.bytes()).value().contribution_count ==
             turns.layout_of(own).value().contribution_count + 1);
}

void run(base::ByteView bytes) {
  static base::SystemRandom random;
  static const Job kJob{**math::choose_kernels(), random};
  static const auto kKey = base::MappedFile::open(base::source_path("test/data/product_0000.zkey"));
  base::Bytes ptau;
  const auto append = [&](base::ByteView more) {
    ptau.insert(ptau.end(), more.begin(), more.end());
    return base::Status();
  };
  ZKP_ASSERT(powers::write_new(1, append, kJob).ok());
  try_bytes(key_turns(), kKey.value().bytes(), bytes, kJob);
  try_bytes(powers_turns(), ptau, bytes, kJob);
}

}  // namespace
}  // namespace zkp::ceremony::turns::turns_fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  zkp::ceremony::turns::turns_fuzz::run({data, size});
  return 0;
}
