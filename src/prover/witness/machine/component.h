#pragma once

#include <cstdint>
#include <span>

// How a program of circom 0.5 describes a component in its memory.
// Source: ports/wasm in the npm package circom.
namespace zkp::prover::witness {

struct Component {
  // Of a hash table with the names of its signals and components.
  struct [[gnu::packed]] Slot {
    std::uint64_t name_hash;  // 0 if it is empty
    std::uint32_t entry;
  };
  static constexpr std::uint32_t kSlots = 256;

  struct Entry {
    std::uint32_t first;          // signal or component
    std::uint32_t sizes_address;  // the first size is that of the whole array
    std::uint32_t type;
  };
  static constexpr std::uint32_t kSignal = 1, kComponent = 2;

  std::uint32_t slots_address, entries_address, function, input_count, has_thread;
};

// Before each access to another component's signal, a program looks up as many as four names. The
// interpreter does that itself. The functions take an address for the result, a component and a hash.
struct Lookups {
  // Positions in Code::functions.
  static constexpr std::uint32_t kComponent = 84, kComponentSizes = 86, kSignal = 88,
                                 kSignalSizes = 90;

  static constexpr bool includes(std::uint32_t function) {
    return function >= kComponent && function <= kSignalSizes && function % 2 == 0;
  }

  // Does what the function would do. If anything is amiss, returns false and changes nothing.
  // REQUIRES: includes(function).
  bool run(std::uint32_t function, std::span<const std::uint64_t, 3> arguments,
           std::span<std::uint8_t> memory) const;

  std::uint32_t components_address = 0;
};

}  // namespace zkp::prover::witness
