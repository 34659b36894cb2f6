#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/values/witness.h"

// Reads a witness program of circom: a WebAssembly module with certain imports.
// Source: WebAssembly Core Specification 2.0, section 5.5.
namespace zkp::prover::witness {

// circom 0.5 is written in JavaScript. Its programs import their memory, and have other functions.
enum class Compiler : std::uint8_t { circom_05, circom_2 };

// The functions of "runtime" that circom's programs import.
enum class Import : std::uint8_t {
  exception_handler,
  print_error_message,
  write_buffer_message,
  show_shared_memory,
  error,    // of circom 0.5
  log,      // the same
  ignored,  // for debuggers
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

// A part of the memory before the program runs.
base::Bytes initial_bytes(std::span<const DataSegment> data, std::uint32_t address,
                          std::uint32_t size);

// Views refer to the bytes of the .wasm.
struct Module {
  static constexpr std::uint32_t kNoFunction = UINT32_MAX;

  Compiler compiler = Compiler::circom_2;
  std::vector<FunctionType> types;
  std::vector<Import> imports;
  std::vector<std::uint32_t> type_of;   // index of each function's type; imported functions first
  std::vector<base::ByteView> bodies;   // locals and code of each function that is not imported
  std::vector<std::string_view> names;  // of all functions; empty if there is no name section
  std::vector<std::uint32_t> table;     // function indices or kNoFunction
  std::map<std::string_view, std::uint32_t> exports;  // functions only
  std::vector<DataSegment> data;
  std::uint32_t memory_pages = 0, max_memory_pages = 0;  // of kPageBytes

  static constexpr std::uint64_t kPageBytes = 65536;

  [[nodiscard]] const FunctionType& type(std::uint32_t function) const {
    return types[type_of[function]];
  }
  // The result of an exported function that consists of a single constant, otherwise nothing.
  [[nodiscard]] std::optional<std::uint32_t> constant_result(std::string_view name) const;
};

// Errors:
//   invalid_argument  not a module; or, unlike circom's programs: other imports, a start function,
//                     globals, several memories or tables, shared memory
//   too_large         the module, or the memory that it requests, exceeds the limits
// Does not read the code; see translate.h.
base::Result<Module> read_module(base::ByteView wasm, const ModuleLimits& limits);

}  // namespace zkp::prover::witness
