#include "prover/ceremony/parameters.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/secret.h"
#include "prover/ceremony/transcript.h"

namespace zkp::prover::ceremony {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::uint32_t kRandomContribution = 0, kBeaconContribution = 1;
constexpr std::uint8_t kName = 1, kIterationsLog = 2, kBeaconValue = 3;

constexpr std::size_t kMaxNameUnits = 64;
constexpr std::size_t kMaxBytes = 255;  // the size is stored in one byte

// The length of a UTF-8 text in UTF-16 units. Characters of four bytes count twice.
std::size_t utf16_units(std::string_view text) {
  std::size_t units = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if ((byte & 0xc0) != 0x80) units += byte >= 0xf0 ? 2 : 1;
  }
  return units;
}

bool is_control(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 || byte == 0x7f;
}

base::Status check_beacon(const Beacon& beacon) {
  if (beacon.value.empty() || beacon.value.size() > kMaxBytes) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("a beacon of {} bytes, want 1 to {}", beacon.value.size(), kMaxBytes)};
  }
  if (beacon.iterations_log < Beacon::kMinIterationsLog ||
      beacon.iterations_log > Beacon::kMaxIterationsLog) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("a beacon of 2^{} hashes, want 2^{} to 2^{}", beacon.iterations_log,
                             Beacon::kMinIterationsLog, Beacon::kMaxIterationsLog)};
  }
  return {};
}

// Reads the parameters, which are sorted by id.
class ParameterReader {
 public:
  explicit ParameterReader(base::ByteView bytes) : rest_(bytes) {}

  // Returns what is wrong, or nullptr.
  const char* read(Parameters& parameters, Beacon& beacon) {
    std::uint8_t last = 0;
    while (!rest_.empty()) {
      const std::uint8_t id = rest_[0];
      rest_ = rest_.subspan(1);
      if (id <= last) return "has parameters that are not in order";
      last = id;
      if (!read_one(id, parameters, beacon)) return "has a parameter that is unknown or truncated";
    }
    return nullptr;
  }

 private:
  bool read_one(std::uint8_t id, Parameters& parameters, Beacon& beacon) {
    if (rest_.empty() || id > kBeaconValue) return false;
    const std::uint8_t number = rest_[0];
    rest_ = rest_.subspan(1);
    if (id == kIterationsLog) {
      beacon.iterations_log = number;
      return true;
    }
    if (number > rest_.size()) return false;
    const base::ByteView bytes = rest_.first(number);
    rest_ = rest_.subspan(number);
    if (id == kName) parameters.name = base::to_string(bytes);
    if (id == kBeaconValue) beacon.value.assign(bytes.begin(), bytes.end());
    return true;
  }

  base::ByteView rest_;
};

}  // namespace

base::Status check_parameters(const Parameters& parameters) {
  if (const std::size_t units = utf16_units(parameters.name);
      units > kMaxNameUnits || parameters.name.size() > kMaxBytes) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("a name of {} characters, want at most {}", units, kMaxNameUnits)};
  }
  if (std::ranges::any_of(parameters.name, is_control)) {
    return Error{ErrorCode::invalid_argument, "a name with control characters"};
  }
  return parameters.beacon ? check_beacon(*parameters.beacon) : base::Status{};
}

base::Result<Parameters> take_parameters(const formats::Container& file, base::ByteView& bytes,
                                         std::string_view who) {
  constexpr std::size_t kFixedBytes = 8;
  if (bytes.size() < kFixedBytes) return file.error(fmt::format("{} is truncated", who));
  const auto type = base::load_le<std::uint32_t>(bytes.data());
  const auto size = base::load_le<std::uint32_t>(&bytes[4]);
  bytes = bytes.subspan(kFixedBytes);
  if (size > bytes.size()) {
    return file.error(
        fmt::format("{} has {} bytes left for its parameters, want {}", who, bytes.size(), size));
  }
  if (type != kRandomContribution && type != kBeaconContribution) {
    return file.error(fmt::format("{} is of type {}, want 0 or 1 (a beacon)", who, type));
  }
  Parameters parameters;
  Beacon beacon;
  if (const char* error = ParameterReader(bytes.first(size)).read(parameters, beacon)) {
    return file.error(fmt::format("{} {}", who, error));
  }
  bytes = bytes.subspan(size);
  if (type == kRandomContribution) return parameters;
  if (const base::Status status = check_beacon(beacon); !status) {
    return file.error(fmt::format("{}: {}", who, status.error().message));
  }
  parameters.beacon = std::move(beacon);
  return parameters;
}

void append_parameters(base::Bytes& out, const Parameters& parameters) {
  base::Bytes bytes;
  const auto append_sized = [&bytes](std::uint8_t id, base::ByteView value) {
    bytes.push_back(id);
    bytes.push_back(static_cast<std::uint8_t>(value.size()));
    bytes.insert(bytes.end(), value.begin(), value.end());
  };
  if (!parameters.name.empty()) append_sized(kName, base::as_bytes(parameters.name));
  if (parameters.beacon) {
    bytes.push_back(kIterationsLog);
    bytes.push_back(parameters.beacon->iterations_log);
    append_sized(kBeaconValue, parameters.beacon->value);
  }
  std::array<std::uint8_t, 8> head;
  base::store_le(head.data(), parameters.beacon ? kBeaconContribution : kRandomContribution);
  base::store_le(&head[4], static_cast<std::uint32_t>(bytes.size()));
  out.insert(out.end(), head.begin(), head.end());
  out.insert(out.end(), bytes.begin(), bytes.end());
}

base::Result<ChaCha> generator_of(const Beacon& beacon, std::stop_token stop,
                                  const Progress& progress) {
  ZKP_CHECK(check_beacon(beacon));
  const std::uint64_t iterations = std::uint64_t{1} << beacon.iterations_log;
  const auto per_step = static_cast<std::uint32_t>(std::min<std::uint64_t>(iterations, 1 << 16));
  base::Sha256Digest digest = base::repeated_sha256(beacon.value, per_step);
  for (std::uint64_t done = per_step; done < iterations; done += per_step) {
    if (stop.stop_requested()) return Error{ErrorCode::cancelled, "the beacon was cancelled"};
    if (progress) progress(static_cast<double>(done) / static_cast<double>(iterations), "beacon");
    digest = base::repeated_sha256(digest, per_step);
  }
  return ChaCha(digest);
}

ChaCha generator_of(base::Random& random, std::string_view entropy) {
  base::SecretBytes fresh(64);
  random.fill(fresh.reveal_mutable());
  Transcript transcript;
  transcript.add(fresh.reveal());
  transcript.add(base::as_bytes(entropy));
  const base::Secret<TranscriptHash> seed(transcript.finish());
  return ChaCha(seed.reveal());
}

}  // namespace zkp::prover::ceremony
