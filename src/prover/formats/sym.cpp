#include "prover/formats/sym.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include <fmt/format.h>

#include "base/control_characters.h"

namespace zkp::prover::formats {
namespace {

// Takes a number and the comma after it.
std::optional<std::int64_t> take_sym_number(std::string_view& line) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), value);
  line.remove_prefix(static_cast<std::size_t>(end - line.data()));
  if (error != std::errc() || !line.starts_with(',')) return {};
  line.remove_prefix(1);
  return value;
}

}  // namespace

base::Result<std::vector<std::string>> read_wire_names(std::string_view sym,
                                                       std::uint32_t wire_count) {
  std::vector<std::string> names(wire_count);
  names[0] = "one";
  for (std::size_t number = 1; !sym.empty(); ++number) {
    const auto error = [number](std::string_view message) {
      return fault_in(base::Subject::sym, base::Reason::malformed,
                      fmt::format("line {} {}", number, message));
    };
    std::string_view line = sym.substr(0, sym.find('\n'));
    sym.remove_prefix(std::min(sym.size(), line.size() + 1));
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line.empty()) continue;
    const auto label = take_sym_number(line);
    const auto wire = take_sym_number(line);
    const auto component = take_sym_number(line);
    if (!label || !wire || !component || line.empty() || base::has_control_characters(line)) {
      return error("is not of the form LABEL,WIRE,COMPONENT,NAME");
    }
    if (*wire < 0) continue;  // the compiler has removed this signal
    if (*wire >= wire_count) {
      return error(fmt::format("names wire {} of {} wires: the files are of different circuits",
                               *wire, wire_count));
    }
    std::string& name = names[static_cast<std::size_t>(*wire)];
    name.append(name.empty() ? "" : "|").append(line);
  }
  return names;
}

}  // namespace zkp::prover::formats
