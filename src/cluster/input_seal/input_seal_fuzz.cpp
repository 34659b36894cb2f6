#include "base/assert.h"
#include "cluster/input_seal/sealed_parts.h"
#include "cluster/input_seal/test_keys.h"

// Checks that only unchanged inputs and shares can be decrypted. The first byte of the data is a
// position in the ciphertext, and the rest of the data replaces what follows that position.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  static const cluster::InputKeys keys = cluster::test_input_keys();
  static const cluster::InputOwner owner{
      {}, statement::kDefaultProject, statement::CircuitId(statement::Shape{"test", {1}})};
  static const base::Bytes inputs = [] {
    base::SeededRandom random(1);
    return keys.seal().encrypt(owner, base::as_bytes("secret"), random).value();
  }();
  static const base::Bytes share = [] {
    base::SeededRandom random(1);
    return keys.seal().encrypt_share({.expires_s = 1}, {}, base::as_bytes("secret"), random)->bytes;
  }();
  ZKP_ASSERT(!cluster::test_shared_key().open({}, {data, size}).ok());
  if (const auto parts = cluster::read_parts_reference({data, size})) {
    ZKP_ASSERT(cluster::write_parts_reference(*parts) == base::Bytes(data, data + size));
  }
  if (size == 0) return 0;
  const auto change = [&](const base::Bytes& sealed) {
    base::Bytes changed = sealed;
    changed.resize(std::min<std::size_t>(data[0], sealed.size()));
    changed.insert(changed.end(), data + 1, data + size);
    return changed;
  };
  ZKP_ASSERT(keys.open(owner, change(inputs)).ok() == (change(inputs) == inputs));
  ZKP_ASSERT(keys.open_share({}, change(share), base::Time()).ok() == (change(share) == share));
  return 0;
}
