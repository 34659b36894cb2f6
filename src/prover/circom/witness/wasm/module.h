#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circom/witness.h"

// Parses the sections of a circom witness program, a WebAssembly module with certain imports.
// Source: WebAssembly Core Specification 2.0, section 5.5.
namespace zkp::prover::circom::witness {

// The compiler that made a program. Programs of circom 0.5 import their memory, and have other
// imports and exports than programs of circom 2.
enum class Compiler : std::uint8_t { circom_05, circom_2 };

// The functions of "runtime" that circom's programs import.
enum class Import : std::uint8_t {
  exception_handler,
  print_error_message,
  write_buffer_message,
  show_shared_memory,
  error,  // Only circom 0.5 imports `error` and `log`.
  log,
  ignored,  // The value stands for all hooks for debuggers.
};
inline constexpr std::size_t kMaxImportParameters = 6;

struct FunctionType {
  std::uint32_t parameters = 0;
  bool has_result = false;

  friend bool operator==(const FunctionType&, const FunctionType&) = default;
};

struct DataSegment {
  std::uint32_t address;
  base::Bytes bytes;
};

// Returns a range of the memory as it is before the program runs.
base::Bytes initial_bytes(std::span<const DataSegment> data, std::uint32_t address,
                          std::uint32_t size);

// A parsed module. Its views point into the bytes of the .wasm, which must outlive it.
struct Module {
  static constexpr std::uint32_t kNoFunction = UINT32_MAX;

  Compiler compiler = Compiler::circom_2;
  std::vector<FunctionType> types;
  std::vector<Import> imports;
  std::vector<std::uint32_t> type_of;   // The type index of each function, imports first.
  std::vector<base::ByteView> bodies;   // The locals and code of each function but the imports.
  std::vector<std::string_view> names;  // The name of each function, if there is a name section.
  std::vector<std::uint32_t> table;     // Each entry is a function index or kNoFunction.
  std::map<std::string_view, std::uint32_t> exports;  // Only functions are listed.
  std::vector<DataSegment> data;
  std::uint32_t memory_pages = 0, max_memory_pages = 0;  // A page has kPageBytes.

  static constexpr std::uint64_t kPageBytes = 65536;

  [[nodiscard]] const FunctionType& type(std::uint32_t function) const {
    return types[type_of[function]];
  }
  // Returns the result of an exported function if its body is a single constant.
  [[nodiscard]] std::optional<std::uint32_t> constant_result(std::string_view name) const;
};

// Parses a module, except for the code of its functions (see translate.h). The errors are:
//   invalid_argument  it is not a module, or has what circom's programs lack: unknown imports, a
//                     start function, globals, several memories or tables, or shared memory
//   too_large         the module, or the memory that it requests, exceeds the limits
base::Result<Module> read_module(base::ByteView wasm, const ModuleLimits& limits);

}  // namespace zkp::prover::circom::witness
