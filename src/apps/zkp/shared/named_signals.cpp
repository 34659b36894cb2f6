#include "apps/zkp/shared/named_signals.h"

#include <fmt/format.h>

#include "base/similar_name.h"
#include "prover/math/field/decimal.h"

namespace zkp::apps {
namespace {

constexpr std::string_view kMainPrefix = "main.";

std::string_view without_main(std::string_view name) {
  return name.substr(name.starts_with(kMainPrefix) ? kMainPrefix.size() : 0);
}

base::Error wrong_signal(const std::string& message,
                         base::ErrorCode code = base::ErrorCode::invalid_argument) {
  return {code, message, base::Reason::wrong_input};
}

}  // namespace

bool is_selected(std::string_view name, std::string_view pattern) {
  if (pattern == "main") return true;
  name = without_main(name), pattern = without_main(pattern);
  // The first piece begins the name. The last one is followed by the end of the name or of a part of it.
  for (bool is_first = true;; is_first = false) {
    const std::string_view piece = pattern.substr(0, pattern.find('*'));
    const bool is_last = piece.size() == pattern.size();
    const auto fits_at = [&](std::size_t at) {
      const std::size_t end = at + piece.size();
      return !is_last || end == name.size() || name[end] == '.' || name[end] == '[';
    };
    std::size_t at = name.find(piece);
    while (at != std::string_view::npos && !fits_at(at)) at = name.find(piece, at + 1);
    if (at == std::string_view::npos || (is_first && at != 0)) return false;
    if (is_last) return true;
    name.remove_prefix(at + piece.size());
    pattern.remove_prefix(piece.size() + 1);
  }
}

std::string decimal_text_of(prover::math::Uint256 value) {
  return prover::math::decimal_text(value);
}

base::Result<statement::PublicNames> read_names_of_public_signals(const std::string& sym,
                                                                  std::size_t count) {
  ZKP_TRY(const auto file, UserFile::open(sym, Kind::sym));
  return about_file(sym, prover::circom::read_public_names(file.text(), count));
}

base::Result<NamedSignals> NamedSignals::open(const std::string& sym,
                                              const prover::engine::Curve& curve,
                                              std::size_t wire_count) {
  ZKP_TRY(auto file, UserFile::open(sym, Kind::sym));
  ZKP_TRY_FILE(auto symbols, sym, prover::circom::read_symbols(file.text()));
  std::size_t named = 1;
  for (const prover::circom::Symbol& symbol : symbols)
    named = std::max(named, std::size_t{symbol.wire.value_or(0)} + 1);
  if (named == wire_count) return NamedSignals(std::move(file), curve, std::move(symbols));
  return about_file(
      sym, fault_in(base::Subject::sym, base::Reason::mismatch,
                    fmt::format("it names {} wires, but the witness has {}. {}", named, wire_count,
                                prover::circom::kOtherCompilation)));
}

base::Result<std::vector<prover::circom::Symbol>> NamedSignals::select(
    const std::string& pattern) const {
  constexpr std::size_t kMaxCandidates = 10'000;
  const auto all = symbols().subspan(1);
  std::vector<prover::circom::Symbol> selected;
  std::ranges::copy_if(all, std::back_inserter(selected),
                       [&](const auto& symbol) { return is_selected(symbol.name, pattern); });
  if (!selected.empty()) return selected;
  std::vector<std::string> names;
  for (const auto& symbol : all.first(std::min(all.size(), kMaxCandidates)))
    names.emplace_back(without_main(symbol.name));
  const std::string similar = base::similar_name(without_main(pattern), names);
  return wrong_signal(fmt::format("the circuit has no signal {}{}", pattern,
                                  similar.empty() ? "" : ". Did you mean " + similar + "?"),
                      base::ErrorCode::not_found);
}

base::Result<std::vector<NamedSignals::NamedValue>> NamedSignals::read_values(
    const std::string& pattern, const std::string& json) const {
  ZKP_TRY(const auto selected, select(pattern));
  const auto inputs = curve_.read_inputs(R"({"value": )" + json + "}", {});
  if (!inputs.ok() || inputs->size() != 1) {
    const bool has_detail = !inputs.ok() && !inputs.error().details.empty();
    return wrong_signal(fmt::format(
        "{}: {}", pattern,
        has_detail ? inputs.error().details[0].detail : "want a number, or a list of numbers"));
  }
  const auto given = inputs->front().values.reveal();
  if (given.size() != selected.size())
    return wrong_signal(
        fmt::format("{}: want {} values, got {}", pattern, selected.size(), given.size()));
  std::vector<NamedValue> values;
  for (const prover::circom::Symbol& symbol : selected) {
    if (!symbol.wire) {
      return wrong_signal(
          fmt::format("{} is not in the witness, because circom's optimization has removed it. "
                      "Compile with --O0, which is `optimization = 0` in a project",
                      symbol.name));
    }
    values.push_back({symbol.name, {*symbol.wire, given[values.size()]}});
  }
  return values;
}

}  // namespace zkp::apps
