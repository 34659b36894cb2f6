#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "base/bytes.h"

// Declares the calls to the host: the JavaScript code that replaces the operating system in
// WebAssembly. The prover (bindings/wasm) and the commands (apps/zkp/node) each define these functions.
namespace zkp::base::host {

inline constexpr const char* kOutOfMemory =
    "out of memory. In WebAssembly, a command has at most 4 GiB, including the files that it "
    "reads. "
    "The program zkp for Linux has no such limit";

// Fills `out` from the platform's secure generator. Returns false if there is no such generator.
bool fill_randomly(std::span<std::uint8_t> out);

// Returns how many threads may compute at once.
unsigned cores();

// Holds an argument of call(). JavaScript gets a number, a string, or a view of our memory.
struct Argument {
  enum class Kind : std::uint8_t { number, text, bytes };
  Argument(std::integral auto number) : value(static_cast<double>(number)) {}
  Argument(const char* text) : Argument(Kind::text, as_bytes(text)) {}
  Argument(ByteView bytes) : Argument(Kind::bytes, bytes) {}
  Argument(std::span<std::uint8_t> room) : Argument(Kind::bytes, room) {}

  double kind = static_cast<double>(Kind::number), value, size = 0;

 private:
  Argument(Kind its_kind, ByteView bytes)
      : kind(static_cast<double>(its_kind)),
        value(reinterpret_cast<std::uintptr_t>(bytes.data())),
        size(bytes.size()) {}
};

// Calls a function in clients/js/src/cli/host. Returns its result, or -1 and sets errno. In the
// prover, every call fails with ENOSYS. This function is thread-safe.
int call(const char* function, std::initializer_list<Argument> arguments = {});

}  // namespace zkp::base::host
