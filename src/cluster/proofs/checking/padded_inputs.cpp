#include "cluster/proofs/checking/padded_inputs.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "cluster/catalogue/inputs_json.h"

namespace zkp::cluster::proofs {
namespace {

constexpr std::size_t kMaxPaddedBytes = 32 << 20;
// A value takes 0x, 64 digits, two quotation marks and a comma.
constexpr std::size_t kPaddedValueBytes = 69;

template <class Out>
Out write_all_digits(Out out, const prover::math::Uint256& value) {
  return fmt::format_to(out, "0x{:016x}{:016x}{:016x}{:016x}", value[3], value[2], value[1],
                        value[0]);
}

base::Status append_padded(const std::vector<std::string>& texts,
                           std::vector<std::string>& padded) {
  for (const std::string& text : texts) {
    ZKP_TRY(const prover::math::Fr value, catalogue::field_element_of_text(text));
    write_all_digits(padded.emplace_back(kPaddedValueBytes - 3, '0').data(), value.to_standard());
  }
  return {};
}

// Returns how many leaves the tree of a request for `merkle_proof` lacks. Its circuit tells only the
// depth, so the request must look like that of a full tree.
std::size_t missing_leaves(const statement::Shape& shape, const catalogue::Inputs& inputs) {
  const auto leaves = std::ranges::find(inputs.inputs, "leaves", &catalogue::NamedInput::name);
  if (leaves == inputs.inputs.end()) return 0;
  return (std::size_t{1} << shape.sizes.front()) - leaves->values.size();
}

}  // namespace

base::Result<base::SecretBytes> write_padded(const prover::circom::Inputs& inputs) {
  std::vector<std::string> heads;
  std::size_t size_bytes = 2, value_count = 0;
  for (const prover::circom::Input& input : inputs) {
    heads.push_back((heads.empty() ? "" : ",") + nlohmann::json(input.name).dump() + ":[");
    value_count += input.values.size();
    size_bytes += heads.back().size() + 1 + kPaddedValueBytes * input.values.size();
  }
  if (size_bytes > kMaxPaddedBytes) {
    return base::Error{base::ErrorCode::too_large,
                       fmt::format("want at most about {} values, got {}: send a witness instead",
                                   kMaxPaddedBytes / kPaddedValueBytes, value_count)};
  }
  base::SecretBytes json(size_bytes);
  char* out = reinterpret_cast<char*>(json.reveal_mutable().data());
  *out++ = '{';
  for (std::size_t i = 0; i < inputs.size(); ++i) {
    out = std::ranges::copy(heads[i], out).out;
    char separator = ' ';
    for (const prover::math::Uint256& value : inputs[i].values.reveal()) {
      *out++ = std::exchange(separator, ',');
      *out++ = '"';
      out = write_all_digits(out, value);
      *out++ = '"';
    }
    *out++ = ']';
  }
  *out = '}';
  return json;
}

base::Result<base::SecretBytes> write_padded(const statement::Shape& shape,
                                             const nlohmann::json& request) {
  ZKP_TRY(auto read, catalogue::read_inputs(request));
  const base::Wiped original(std::move(read));
  const catalogue::Inputs& inputs = original;
  catalogue::Inputs padded;
  padded.named = inputs.named;
  const auto fill = [&]() -> base::Status {
    ZKP_CHECK(append_padded(inputs.public_inputs, padded.public_inputs));
    ZKP_CHECK(append_padded(inputs.private_inputs, padded.private_inputs));
    for (const catalogue::NamedInput& input : inputs.inputs) {
      padded.inputs.push_back({input.name, {}, input.is_list});
      ZKP_CHECK(append_padded(input.values, padded.inputs.back().values));
    }
    return {};
  };
  const base::Status filled = fill();
  const base::Wiped wiped(std::move(padded));
  ZKP_CHECK(filled);
  const base::SecretBytes text = catalogue::write_inputs(wiped);
  base::SecretBytes json(text.size() + kPaddedValueBytes * missing_leaves(shape, inputs));
  std::ranges::fill(json.reveal_mutable(), ' ');
  std::ranges::copy(text.reveal(), json.reveal_mutable().begin());
  return json;
}

}  // namespace zkp::cluster::proofs
