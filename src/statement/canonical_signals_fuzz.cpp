// Compares the check with a JSON parser.
#include <algorithm>

#include <nlohmann/json.hpp>

#include "base/bytes.h"
#include "statement/canonical_signals.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using nlohmann::json;
  const std::string_view text = zkp::base::as_text({data, size});
  const auto is_canonical = [](const json& signal) {
    const auto* digits = signal.get_ptr<const std::string*>();
    return digits != nullptr && !digits->empty() && (*digits == "0" || digits->front() != '0') &&
           digits->find_first_not_of("0123456789") == std::string::npos;
  };
  // The parser would skip a byte order mark, resolve escapes, and stop at a zero.
  const bool is_plain = text.find_first_of("\xef\\\0", 0, 3) == std::string_view::npos;
  const json list = json::parse(text, nullptr, false);
  ZKP_ASSERT(zkp::statement::check_canonical_signals(text).ok() ==
             (is_plain && list.is_array() && std::all_of(list.begin(), list.end(), is_canonical)));
  return 0;
}
