#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "base/bytes.h"

// What stands in for the operating system in WebAssembly. Each program defines these functions: the
// prover in bindings/wasm, and the commands in cli/node.
namespace zkp::base::host {

inline constexpr const char* kOutOfMemory =
    "out of memory. In WebAssembly, a command has at most 4 GiB, including the files that it "
    "reads. "
    "The program zkp for Linux has no such limit";

// Fills the bytes from the platform's secure generator. False if there is none.
bool fill_randomly(std::span<std::uint8_t> out);

// How many threads may calculate at once.
unsigned cores();

// JavaScript gets a number, a string, or an array that is this memory.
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

// Calls a function of clients/js/src/cli/host. Returns its number, or -1 with errno. In the
// prover, that is always ENOSYS. Any thread.
int call(const char* function, std::initializer_list<Argument> arguments = {});

}  // namespace zkp::base::host
