#include "cluster/input_seal/input_seal.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/crypto/hpke_pem.h"
#include "base/hex.h"
#include "base/os/file.h"
#include "base/os/format_version.h"
#include "base/os/new_file.h"
#include "base/os/secret_file.h"

namespace zkp::cluster {
namespace {

using base::ByteView;
using base::Error;
using base::ErrorCode;
using base::SecretBytes;
using std::filesystem::path;

// A key's id is the beginning of the public key's SHA-256.
base::Bytes id_of(const base::HpkePublicKey& key) {
  const base::Sha256Digest digest = base::sha256(key);
  return {digest.begin(), digest.begin() + kKeyIdBytes};
}

// Serializes the owner as associated data. Length prefixes make the encoding unambiguous.
std::string serialize(const InputOwner& owner) {
  std::vector<std::string> parts{owner.task.to_string(), owner.project.value,
                                 owner.circuit.to_string()};
  if (owner.circuit.registered() != nullptr) {
    parts.push_back(owner.key_digest);
    parts.push_back(owner.program_digest);
  }
  std::string encoded;
  for (const std::string& part : parts) encoded += fmt::format("{}:{},", part.size(), part);
  if (owner.part)
    encoded += fmt::format("{} {}", owner.part->is_last ? "last" : "part", owner.part->number);
  return encoded;
}

base::HpkeContext context_of(const std::string& owner) {
  return {.info = "zkp-network inputs", .associated = owner};
}

Error in_file(const path& file, const Error& error) {
  return {error.code, fmt::format("{}: {}", file.native(), error.message)};
}

base::Result<InputKeys> read_keys(const path& file, const SecretBytes& pem) {
  auto keys = base::read_hpke_private_keys(pem.reveal());
  if (!keys.ok()) return in_file(file, keys.error());
  return InputKeys(*std::move(keys));
}

}  // namespace

InputSeal::InputSeal(const base::HpkePublicKey& key) : key_(key), key_id_(id_of(key)) {}

base::Result<InputSeal> InputSeal::read_file(const path& file) {
  ZKP_TRY(const std::string pem, base::read_file(file));
  const auto key = base::read_hpke_public_key(base::as_bytes(pem));
  if (!key.ok()) return in_file(file, key.error());
  return InputSeal(*key);
}

base::Status InputSeal::write_file(const path& file) const {
  return base::write_file(file, base::as_bytes(base::write_hpke_public_key(key_)));
}

base::Result<base::Bytes> InputSeal::encrypt(const InputOwner& owner, ByteView inputs,
                                             base::Random& random) const {
  ZKP_TRY(const base::Bytes message,
          base::hpke_seal(key_, inputs, context_of(serialize(owner)), random));
  base::Bytes sealed = key_id_;
  sealed.insert(sealed.end(), message.begin(), message.end());
  return sealed;
}

std::string InputSeal::key_id() const { return base::to_hex(key_id_); }

InputKeys::InputKeys(std::vector<SecretBytes> private_keys) {
  ZKP_ASSERT(!private_keys.empty());
  for (SecretBytes& key : private_keys) {
    base::Bytes id = id_of(base::hpke_public_key(key));
    keys_.push_back({std::move(id), std::move(key)});
  }
}

void InputKeys::add(InputKeys more) { std::ranges::move(more.keys_, std::back_inserter(keys_)); }

base::Result<InputKeys> InputKeys::read_file(const path& file) {
  ZKP_TRY(const SecretBytes pem, base::read_secret_file(file));
  return read_keys(file, pem);
}

base::Result<InputKeys> InputKeys::from_file(const path& file, base::Random& random) {
  ZKP_TRY(const SecretBytes pem, base::read_or_make_secret_file(file, [&] {
            SecretBytes key(base::kHpkeKeyBytes);
            random.fill(key.reveal_mutable());
            return base::write_hpke_private_key(key);
          }));
  return read_keys(file, pem);
}

std::vector<std::string> InputKeys::key_ids() const {
  std::vector<std::string> ids;
  for (const Key& key : keys_) ids.push_back(base::to_hex(key.id));
  return ids;
}

InputSeal InputKeys::seal() const { return InputSeal(base::hpke_public_key(keys_[0].secret)); }

base::Result<const SecretBytes*> InputKeys::key_for(ByteView sealed) const {
  if (sealed.size() < kKeyIdBytes) {
    return Error{ErrorCode::data_loss, "the encrypted inputs are damaged: they have no key id"};
  }
  const ByteView id = sealed.first(kKeyIdBytes);
  if (base::as_text(id).starts_with("zkpseal")) {
    return base::unknown_format("the encryption of the inputs", id.back(), 3);
  }
  const auto key = std::ranges::find_if(
      keys_, [&](const Key& candidate) { return std::ranges::equal(candidate.id, id); });
  if (key == keys_.end()) {
    return Error{ErrorCode::not_found,
                 fmt::format("the inputs are encrypted with the key {}, which this worker does not "
                             "have",
                             base::to_hex(id))};
  }
  return &key->secret;
}

base::Result<SecretBytes> InputKeys::open(const InputOwner& owner, ByteView sealed) const {
  ZKP_TRY(const SecretBytes* const key, key_for(sealed));
  return base::hpke_open(*key, sealed.subspan(kKeyIdBytes), context_of(serialize(owner)));
}

}  // namespace zkp::cluster
