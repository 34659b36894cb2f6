#include "prover/tools/trusted_setup/parameters.h"

#include <fmt/format.h>

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

constexpr std::uint32_t kRandomContribution = 0, kBeaconContribution = 1;
constexpr std::uint8_t kName = 1, kIterationsLog2 = 2, kBeaconValue = 3;  // The ids of parameters.

// Reads the parameters, which are sorted by id.
class ParameterReader {
 public:
  explicit ParameterReader(base::ByteView bytes) : rest_(bytes) {}

  // Returns what is wrong, or null.
  const char* read(ContributionInfo& parameters, Beacon& beacon) {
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
  bool read_one(std::uint8_t id, ContributionInfo& parameters, Beacon& beacon) {
    if (rest_.empty() || id > kBeaconValue) return false;
    const std::uint8_t number = rest_[0];
    rest_ = rest_.subspan(1);
    if (id == kIterationsLog2) {
      beacon.iterations_log2 = number;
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

base::Result<ContributionInfo> take_parameters(const circom::Container& file, base::ByteView& bytes,
                                               std::string_view who) {
  if (bytes.size() < kEmptyParametersBytes) return file.error(fmt::format("{} is truncated", who));
  const auto type = base::load_le<std::uint32_t>(bytes.data());
  const auto size = base::load_le<std::uint32_t>(&bytes[4]);
  bytes = bytes.subspan(kEmptyParametersBytes);
  if (size > bytes.size()) {
    return file.error(
        fmt::format("{} has {} bytes left for its parameters, want {}", who, bytes.size(), size));
  }
  if (type != kRandomContribution && type != kBeaconContribution) {
    return file.error(fmt::format("{} is of type {}, want 0 or 1 (a beacon)", who, type));
  }
  ContributionInfo parameters;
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

void append_parameters(base::Bytes& out, const ContributionInfo& parameters) {
  base::Bytes bytes;
  const auto append_sized = [&bytes](std::uint8_t id, base::ByteView value) {
    bytes.push_back(id);
    bytes.push_back(static_cast<std::uint8_t>(value.size()));
    bytes.insert(bytes.end(), value.begin(), value.end());
  };
  if (!parameters.name.empty()) append_sized(kName, base::as_bytes(parameters.name));
  if (parameters.beacon) {
    bytes.push_back(kIterationsLog2);
    bytes.push_back(parameters.beacon->iterations_log2);
    append_sized(kBeaconValue, parameters.beacon->value);
  }
  std::array<std::uint8_t, kEmptyParametersBytes> head;
  base::store_le(head.data(), parameters.beacon ? kBeaconContribution : kRandomContribution);
  base::store_le(&head[4], static_cast<std::uint32_t>(bytes.size()));
  out.insert(out.end(), head.begin(), head.end());
  out.insert(out.end(), bytes.begin(), bytes.end());
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
