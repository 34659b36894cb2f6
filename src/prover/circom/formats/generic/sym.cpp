#include "prover/circom/formats/generic/sym.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "base/control_characters.h"

namespace zkp::prover::circom {
namespace {

struct SymLine {
  std::size_t number;
  std::int64_t label, wire, component;  // The wire is negative if circom has removed it.
  std::string_view name;
};

base::Error sym_error(std::size_t line, std::string_view message,
                      base::Reason reason = base::Reason::malformed) {
  return fault_in(base::Subject::sym, reason, fmt::format("line {} {}", line, message));
}

// Takes a number and the comma after it.
std::optional<std::int64_t> take_sym_number(std::string_view& line) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), value);
  line.remove_prefix(static_cast<std::size_t>(end - line.data()));
  if (error != std::errc() || !line.starts_with(',')) return {};
  line.remove_prefix(1);
  return value;
}

template <class Use>
base::Status for_each_sym_line(std::string_view sym, const Use& use,
                               std::size_t max_lines = SIZE_MAX) {
  for (std::size_t number = 1; !sym.empty() && max_lines > 0; ++number) {
    std::string_view line = sym.substr(0, sym.find('\n'));
    sym.remove_prefix(std::min(sym.size(), line.size() + 1));
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line.empty()) continue;
    --max_lines;
    const auto label = take_sym_number(line);
    const auto wire = take_sym_number(line);
    const auto component = take_sym_number(line);
    if (!label || !wire || !component || line.empty() || base::has_control_characters(line)) {
      return sym_error(number, "is not of the form LABEL,WIRE,COMPONENT,NAME");
    }
    ZKP_CHECK(use(SymLine{number, *label, *wire, *component, line}));
  }
  return {};
}

}  // namespace

base::Result<std::vector<std::string>> read_wire_names(std::string_view sym,
                                                       std::uint32_t wire_count) {
  std::vector<std::string> names(wire_count);
  names[0] = "one";
  ZKP_CHECK(for_each_sym_line(sym, [&](const SymLine& line) -> base::Status {
    if (line.wire < 0) return {};
    if (line.wire >= wire_count) {
      return sym_error(line.number,
                       fmt::format("names wire {} of {} wires: the files are of different circuits",
                                   line.wire, wire_count),
                       base::Reason::mismatch);
    }
    std::string& name = names[static_cast<std::size_t>(line.wire)];
    name.append(name.empty() ? "" : "|").append(line.name);
    return {};
  }));
  return names;
}

base::Result<std::vector<std::string>> read_first_names(std::string_view sym, std::size_t count) {
  constexpr std::string_view kMain = "main.";
  constexpr std::size_t kMaxNameBytes = 256;
  const auto is_allowed = [](unsigned char letter) {
    return std::isalnum(letter) != 0 ||
           std::string_view("_$.[]").contains(static_cast<char>(letter));
  };
  std::vector<std::string> names;
  const auto add = [&](const SymLine& line) -> base::Status {
    if (!line.name.starts_with(kMain) || line.name.size() == kMain.size() ||
        line.name.size() > kMaxNameBytes || !std::ranges::all_of(line.name, is_allowed))
      return sym_error(line.number, "has no name of a signal of the main component");
    if (std::cmp_not_equal(line.label, names.size() + 1))
      return sym_error(line.number, "is not in the order of circom 2");
    names.emplace_back(line.name.substr(kMain.size()));
    return {};
  };
  ZKP_CHECK(for_each_sym_line(sym, add, count));
  if (names.size() == count) return names;
  return fault_in(base::Subject::sym, base::Reason::mismatch,
                  fmt::format("it has {} signals, want at least {}", names.size(), count));
}

base::Result<std::vector<std::string>> read_public_names(std::string_view sym, std::size_t count) {
  const auto check = [](const SymLine& line) -> base::Status {
    if (line.wire == line.label) return {};
    return sym_error(line.number, "has no public signal", base::Reason::mismatch);
  };
  ZKP_CHECK(for_each_sym_line(sym, check, count));
  return read_first_names(sym, count);
}

base::Result<std::vector<Symbol>> read_symbols(std::string_view sym) {
  constexpr std::size_t kMinLineBytes = 7;
  const auto max_label = static_cast<std::int64_t>(sym.size() / kMinLineBytes);
  std::vector<Symbol> symbols{{.name = "one", .wire = 0}};
  ZKP_CHECK(for_each_sym_line(sym, [&](const SymLine& line) -> base::Status {
    if (line.label < 1 || line.label > max_label || line.wire >= UINT32_MAX) {
      return sym_error(line.number,
                       "has a number that is too large for a file of this size, or the label 0");
    }
    if (line.name.size() > kMaxSymbolBytes) {
      return sym_error(line.number, fmt::format("has a name of {} bytes, want at most {}",
                                                line.name.size(), kMaxSymbolBytes));
    }
    const auto label = static_cast<std::size_t>(line.label);
    if (label >= symbols.size()) symbols.resize(label + 1);
    Symbol& symbol = symbols[label];
    if (!symbol.name.empty()) return sym_error(line.number, "has the label of an earlier line");
    symbol = {.name = line.name, .component = static_cast<std::uint32_t>(line.component)};
    if (line.wire >= 0) symbol.wire = static_cast<std::uint32_t>(line.wire);
    return {};
  }));
  const auto gap = std::ranges::find(symbols, "", &Symbol::name);
  if (gap == symbols.end()) return symbols;
  return fault_in(base::Subject::sym, base::Reason::malformed,
                  fmt::format("it has no line with the label {}", gap - symbols.begin()));
}

}  // namespace zkp::prover::circom
