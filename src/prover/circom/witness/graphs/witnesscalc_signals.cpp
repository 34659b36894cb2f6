// Reads the inputs of version 2 of circom-witnesscalc's graphs. Numbers have four bytes, and a list
// or a text begins with its length. There are two lists:
//   inputs  name, offset, dimensions, and a byte that says whether the name of a bus follows
//   buses   name and fields: name, a byte that says whether the index of a bus follows, offset,
//           size of one element, dimensions
#include <algorithm>
#include <map>

#include "prover/circom/witness/graphs/witnesscalc.h"
#include "prover/circom/witness/inputs/name_hash.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

constexpr std::size_t kMaxNames = 1 << 20, kMaxNameBytes = 1000, kMaxDimensions = 64;

// An input, or a field of a bus.
struct SignalField {
  std::string_view name;
  std::uint32_t offset = 0;
  std::vector<std::uint32_t> dimensions;
  std::optional<std::size_t> bus;
};
struct Bus {
  std::string_view name;
  std::vector<SignalField> fields;
};

class ListReader : public WasmReader {
 public:
  using WasmReader::WasmReader;

  std::uint32_t number() {
    const base::ByteView taken = bytes(4);
    return failed() ? 0 : base::load_le<std::uint32_t>(taken.data());
  }
  std::string_view text() { return base::as_text(bytes(number())); }
  template <class ReadItem>
  void list(const ReadItem& read_item) {
    std::uint32_t left = number();
    if (left > items_left_) bytes(SIZE_MAX);  // This makes the reader fail.
    items_left_ -= left;
    for (; left > 0 && !failed(); --left) read_item();
  }

 private:
  std::size_t items_left_ = kMaxNames;  // The limit is for all lists together.
};

// Lists the names by which circom accepts values, such as "p", "p[1].x" and "p[1].line.y".
class Expansion {
 public:
  Expansion(std::span<const Bus> buses, std::uint64_t first_slot)
      : buses_(buses), next_slot_(first_slot) {}

  // Returns false if a limit is exceeded, as happens if a bus contains itself.
  bool add(const std::string& name, const SignalField& member) {
    const std::size_t index = declared.size();
    const std::uint64_t first = next_slot_;
    declared.push_back(
        {.name_hash = hash_of_name(name), .signal = static_cast<std::uint32_t>(first)});
    if (!add_elements(name, member, member.dimensions)) return false;
    declared[index].size = static_cast<std::uint32_t>(next_slot_ - first);
    return true;
  }

  std::vector<DeclaredInput> declared;

 private:
  bool add_elements(const std::string& name, const SignalField& member,
                    std::span<const std::uint32_t> dimensions) {
    if (++visited_ > kMaxNames || name.size() > kMaxNameBytes || dimensions.size() > kMaxDimensions)
      return false;
    if (!member.bus) {
      std::uint64_t count = 1;
      for (const std::uint32_t length : dimensions)
        count = std::min<std::uint64_t>(count * length, GraphBuilder::kMaxSlots);
      next_slot_ += count;
      return next_slot_ <= GraphBuilder::kMaxSlots;
    }
    if (*member.bus >= buses_.size()) return false;
    if (dimensions.empty()) {
      return std::ranges::all_of(buses_[*member.bus].fields, [&](const SignalField& field) {
        return add(fmt::format("{}.{}", name, field.name), field);
      });
    }
    for (std::uint32_t i = 0; i < dimensions[0]; ++i) {
      if (!add_elements(fmt::format("{}[{}]", name, i), member, dimensions.subspan(1)))
        return false;
    }
    return true;
  }

  std::span<const Bus> buses_;
  std::uint64_t next_slot_;
  std::size_t visited_ = 0;
};

}  // namespace

base::Result<GraphInputs> read_witnesscalc_signals(base::ByteView bytes) {
  ListReader reader(bytes);
  std::vector<std::pair<SignalField, std::optional<std::string_view>>> inputs;
  reader.list([&] {
    SignalField input;
    input.name = reader.text();
    input.offset = reader.number();
    reader.list([&] { input.dimensions.push_back(reader.number()); });
    inputs.emplace_back(std::move(input),
                        reader.byte() != 0 ? std::optional(reader.text()) : std::nullopt);
  });
  std::vector<Bus> buses;
  reader.list([&] {
    Bus& bus = buses.emplace_back(Bus{reader.text(), {}});
    reader.list([&] {
      SignalField& field = bus.fields.emplace_back();
      field.name = reader.text();
      if (reader.byte() != 0) field.bus = reader.number();
      reader.bytes(8);  // The offset and the size follow from the fields before this one.
      reader.list([&] { field.dimensions.push_back(reader.number()); });
    });
  });
  if (reader.failed()) return invalid_module("the graph's list of inputs is malformed or too long");

  // The inputs fill the slots from 1 on, in the order of their offsets.
  std::ranges::sort(inputs, {}, [](const auto& input) { return input.first.offset; });
  Expansion expansion(buses, 1);
  std::map<std::string_view, std::size_t> bus_named;
  for (std::size_t i = 0; i < buses.size(); ++i) bus_named.emplace(buses[i].name, i);
  GraphInputs found;
  for (auto& [input, bus] : inputs) {
    if (bus) input.bus = bus_named.emplace(*bus, buses.size()).first->second;
    const std::size_t index = expansion.declared.size();
    if (!expansion.add(std::string(input.name), input))
      return invalid_module("the graph's inputs are too many, or their buses are malformed");
    if (expansion.declared[index].size != 0)
      found.names.push_back(printable(base::as_bytes(input.name), kMaxNameBytes));
  }
  found.declared = std::move(expansion.declared);
  return found;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
