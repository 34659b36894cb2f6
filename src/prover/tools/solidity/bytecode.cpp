#include "prover/tools/solidity/bytecode.h"

#include <algorithm>

#include "base/hex.h"
#include "base/json/json_text.h"

namespace zkp::prover::tools::solidity {

std::optional<Bytecode> Bytecode::parse(std::string_view text) {
  std::string digits(text);
  if (const auto json = base::parse_json(text);
      json.ok() && !json->is_number() && !json->is_binary()) {
    const nlohmann::json* value = &*json;
    for (const char* member : {"result", "deployedBytecode", "object"}) {
      if (value->contains(member)) value = &value->at(member);
    }
    if (!value->is_string()) return std::nullopt;
    digits = value->get<std::string>();
  }
  std::erase_if(digits, [](char letter) { return std::string_view(" \t\r\n").contains(letter); });
  const bool has_prefix = digits.starts_with("0x") || digits.starts_with("0X");
  auto code = base::from_hex(std::string_view(digits).substr(has_prefix ? 2 : 0));
  if (digits.empty() || !code.ok()) return std::nullopt;
  return Bytecode(*std::move(code));
}

Bytecode::Bytecode(base::Bytes code) : code_(std::move(code)) {
  constexpr std::uint8_t kPush0 = 0x5f, kPush32 = 0x7f, kDelegateCall = 0xf4, kInvalid = 0xfe;
  bool is_data = false;  // The compiler puts INVALID between the instructions and their data.
  for (base::ByteView rest = code_; !rest.empty();) {
    const std::uint8_t operation = rest.front();
    rest = rest.subspan(1);
    is_data = is_data || operation == kInvalid;
    delegates_ = delegates_ || (operation == kDelegateCall && !is_data);
    if (operation < kPush0 || operation > kPush32) continue;
    const base::ByteView operand =
        rest.first(std::min<std::size_t>(operation - kPush0, rest.size()));
    if (operation == kPush32) words_.insert(words_.end(), operand.begin(), operand.end());
    rest = rest.subspan(operand.size());
  }
}

bool Bytecode::has_number(base::ByteView number) const {
  while (!number.empty() && number.front() == 0) number = number.subspan(1);
  return base::as_text(code_).contains(base::as_text(number)) ||
         base::as_text(words_).contains(base::as_text(number));
}

}  // namespace zkp::prover::tools::solidity
