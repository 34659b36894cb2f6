#include <algorithm>

#include <fmt/format.h>

#include "cluster/input_seal/input_seal.h"

// Implements the functions of input_seal.h for secret shares. An encrypted share consists of the
// key's id (8 bytes), the header (the attempt, then the expiry in big-endian order), and the result
// of hpke_seal(). The header and the digest of the .zkey are authenticated.
namespace zkp::cluster {
namespace {

using base::Bytes;
using base::ByteView;

constexpr std::size_t kAttemptBytes = sizeof(ShareHeader::attempt);
constexpr std::size_t kHeaderBytes = kAttemptBytes + 8;

Bytes bytes_of(const ShareHeader& header) {
  Bytes bytes(header.attempt.begin(), header.attempt.end());
  for (int shift = 56; shift >= 0; shift -= 8) {
    bytes.push_back(static_cast<std::uint8_t>(header.expires_s >> shift));
  }
  return bytes;
}

Bytes concatenate(ByteView first, ByteView second) {
  Bytes joined(first.begin(), first.end());
  joined.insert(joined.end(), second.begin(), second.end());
  return joined;
}

base::HpkeContext context_of(const Bytes& associated) {
  return {.info = "zkp-network share",
          .associated = base::as_text(associated),
          .reply = "zkp-network answer"};
}

}  // namespace

base::Result<ShareHeader> share_header_of(ByteView sealed) {
  if (sealed.size() < kKeyIdBytes + kHeaderBytes) {
    return base::Error{base::ErrorCode::data_loss,
                       fmt::format("encrypted share: want at least {} bytes, got {}",
                                   kKeyIdBytes + kHeaderBytes, sealed.size())};
  }
  const ByteView bytes = sealed.subspan(kKeyIdBytes, kHeaderBytes);
  ShareHeader header;
  std::ranges::copy(bytes.first(kAttemptBytes), header.attempt.begin());
  for (const std::uint8_t byte : bytes.subspan(kAttemptBytes)) {
    header.expires_s = header.expires_s << 8 | byte;
  }
  return header;
}

base::Result<SealedShare> InputSeal::encrypt_share(const ShareHeader& header,
                                                   const base::Sha256Digest& zkey, ByteView share,
                                                   base::Random& random) const {
  const Bytes clear = bytes_of(header);
  const Bytes associated = concatenate(clear, zkey);
  SealedShare sealed{concatenate(key_id_, clear), {}};
  ZKP_TRY(const Bytes message,
          base::hpke_seal(key_, share, context_of(associated), random, &sealed.answer_key));
  sealed.bytes.insert(sealed.bytes.end(), message.begin(), message.end());
  return sealed;
}

base::Result<OpenedShare> InputKeys::open_share(const base::Sha256Digest& zkey, ByteView sealed,
                                                base::Time now) const {
  ZKP_TRY(const base::SecretBytes* const key, key_for(sealed));
  ZKP_TRY(const ShareHeader header, share_header_of(sealed));
  if (static_cast<std::uint64_t>(base::to_unix_ms(now)) / 1000 >= header.expires_s) {
    return base::Error{base::ErrorCode::deadline_exceeded, "the encrypted share has expired"};
  }
  const Bytes associated = concatenate(bytes_of(header), zkey);
  OpenedShare opened;
  ZKP_TRY(opened.share, base::hpke_open(*key, sealed.subspan(kKeyIdBytes + kHeaderBytes),
                                        context_of(associated), &opened.answer_key));
  return opened;
}

}  // namespace zkp::cluster
