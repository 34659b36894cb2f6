#include "prover/circom/witness/wasm/module.h"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "prover/circom/witness/inputs/wasm_reader.h"

namespace zkp::prover::circom::witness {
namespace {

using base::ByteView;

constexpr std::array<std::uint8_t, 8> kStart = {0, 'a', 's', 'm', 1, 0, 0, 0};
constexpr std::uint32_t kMaxPages = 65536;
// The pages added for circom 0.5's stack, which is at the memory's end. Only used pages take space.
constexpr std::uint32_t kStackPages = 4096;
// Browsers have the same limits (WebAssembly JavaScript Interface, "Implementation-defined
// Limits"). circom 0.5 needs a table element for each component.
constexpr std::uint32_t kMaxTableElements = 10'000'000;
constexpr std::uint32_t kMaxFunctions = 1'000'000;
// These limits are far above what circom's programs need.
constexpr std::uint32_t kMaxImports = 1000;
constexpr std::uint32_t kMaxExports = 1000;
constexpr std::uint32_t kMaxTypes = 10'000;
constexpr std::uint32_t kMaxSegments = 1'000'000;

enum Section : std::uint8_t {
  custom = 0,
  types = 1,
  imports = 2,
  functions = 3,
  tables = 4,
  memories = 5,
  globals = 6,
  exports = 7,
  start = 8,
  elements = 9,
  code = 10,
  data = 11,
  data_count = 12
};

enum class ExternalKind : std::uint8_t { function = 0, table = 1, memory = 2, global = 3 };

struct ImportedFunction {
  std::string_view name;
  Import import;
};
constexpr auto kImports = std::to_array<ImportedFunction>({
    {"runtime.exceptionHandler", Import::exception_handler},
    {"runtime.printErrorMessage", Import::print_error_message},
    {"runtime.writeBufferMessage", Import::write_buffer_message},
    {"runtime.showSharedRWMemory", Import::show_shared_memory},
    {"runtime.printDebug", Import::ignored},
    {"runtime.error", Import::error},
    {"runtime.log", Import::log},
    {"runtime.logGetSignal", Import::ignored},
    {"runtime.logSetSignal", Import::ignored},
    {"runtime.logStartComponent", Import::ignored},
    {"runtime.logFinishComponent", Import::ignored},
});
constexpr std::size_t kMaxShownNameBytes = 64;

struct SizeLimits {
  std::uint32_t min;
  std::optional<std::uint32_t> max;
};

// Reads the limits of a table or memory. Only the flag "has a maximum" is allowed, which excludes
// shared and 64-bit memory.
base::Result<SizeLimits> read_limits(WasmReader& reader, std::string_view what) {
  const std::uint8_t flags = reader.byte();
  if (flags > 1) return invalid_module(fmt::format("the {} is shared or 64-bit", what));
  SizeLimits limits{.min = reader.u32(), .max = std::nullopt};
  if (flags == 1) limits.max = reader.u32();
  if (reader.failed()) return invalid_module(fmt::format("the {} is damaged", what));
  if (limits.max && *limits.max < limits.min) {
    return invalid_module(fmt::format("the {} has a maximum below its minimum", what));
  }
  return limits;
}

base::Result<std::uint32_t> read_count(WasmReader& reader, std::string_view what,
                                       std::uint32_t max) {
  const std::uint32_t count = reader.u32();
  if (count > max) return module_over_limit(what, count, max);
  return count;
}

// Reads the offset of an element segment or data segment, which must be a constant expression.
std::optional<std::uint32_t> read_offset(WasmReader& reader) {
  constexpr std::uint8_t kConstant = 0x41, kEnd = 0x0b;
  if (reader.byte() != kConstant) return std::nullopt;
  const std::uint32_t offset = reader.i32();
  if (reader.byte() != kEnd) return std::nullopt;
  return offset;
}

class ModuleReader {
 public:
  explicit ModuleReader(const ModuleLimits& limits) : limits_(limits) {}

  base::Status read(ByteView wasm) {
    if (wasm.size() > limits_.module_bytes) {
      return module_over_limit("its size in bytes", wasm.size(), limits_.module_bytes);
    }
    WasmReader reader(wasm);
    if (!std::ranges::equal(reader.bytes(kStart.size()), kStart)) {
      return invalid_module("this is not a WebAssembly module of version 1");
    }
    ByteView names;
    while (!reader.at_end()) {
      const std::uint8_t id = reader.byte();
      const ByteView content = reader.block();
      if (reader.failed()) {
        return invalid_module("it ends within a section, so download or make it again");
      }
      if (id == Section::custom) {
        WasmReader section(content);
        if (base::as_text(section.block()) == "name") names = section.rest();
      } else {
        ZKP_CHECK(read_section(id, content));
      }
    }
    ZKP_CHECK(check());
    if (module_.compiler == Compiler::circom_05) {
      module_.memory_pages = std::min(module_.memory_pages + kStackPages, module_.max_memory_pages);
      module_.max_memory_pages = module_.memory_pages;
    }
    read_names(names);
    return {};
  }

  Module take() { return std::move(module_); }

 private:
  base::Status read_section(std::uint8_t id, ByteView content) {
    // Sections are ordered by id, except that the data count comes before the code.
    const int place = id == Section::data_count ? 2 * Section::code - 1 : 2 * id;
    if (id > Section::data_count) return invalid_module(fmt::format("unknown section {}", id));
    if (place <= last_place_) return invalid_module("its sections are out of order");
    last_place_ = place;
    WasmReader reader(content);
    switch (id) {
      case Section::types:
        return finish_section(reader, read_types(reader), "types");
      case Section::imports:
        return finish_section(reader, read_imports(reader), "imports");
      case Section::functions:
        return finish_section(reader, read_functions(reader), "functions");
      case Section::tables:
        return finish_section(reader, read_table(reader), "table");
      case Section::memories:
        if (reader.u32() != 1) return invalid_module("want one memory");
        return finish_section(reader, read_memory(reader), "memory");
      case Section::globals:
        if (reader.u32() != 0) return invalid_module("it has globals, unlike circom's programs");
        return {};
      case Section::exports:
        return finish_section(reader, read_exports(reader), "exports");
      case Section::start:
        return invalid_module("it has a start function, unlike circom's programs");
      case Section::elements:
        return finish_section(reader, read_elements(reader), "table's elements");
      case Section::code:
        return finish_section(reader, read_code(reader), "code");
      case Section::data:
        return finish_section(reader, read_data(reader), "data");
      default:
        return {};
    }
  }

  static base::Status finish_section(const WasmReader& reader, base::Status status,
                                     std::string_view what) {
    if (status.ok() && (reader.failed() || !reader.at_end())) {
      return invalid_module(fmt::format("the {} section is damaged", what));
    }
    return status;
  }

  base::Status read_types(WasmReader& reader) {
    constexpr std::uint8_t kFunctionType = 0x60;
    ZKP_TRY(const std::uint32_t count, read_count(reader, "the number of types", kMaxTypes));
    for (std::uint32_t i = 0; i < count && !reader.failed(); ++i) {
      if (reader.byte() != kFunctionType) {
        return invalid_module("it has a type that is not a function type");
      }
      const auto parameters = static_cast<std::uint32_t>(reader.block().size());
      const std::size_t results = reader.block().size();
      if (results > 1) return invalid_module("it has a function with more than one result");
      module_.types.push_back({parameters, results == 1});
    }
    return {};
  }

  base::Status read_imports(WasmReader& reader) {
    ZKP_TRY(const std::uint32_t count, read_count(reader, "the number of imports", kMaxImports));
    for (std::uint32_t i = 0; i < count; ++i) {
      std::string name = printable(reader.block(), kMaxShownNameBytes);
      name += "." + printable(reader.block(), kMaxShownNameBytes);
      const auto kind = static_cast<ExternalKind>(reader.byte());
      if (reader.failed()) break;
      if (kind == ExternalKind::memory && name == "env.memory") {
        module_.compiler = Compiler::circom_05;
        ZKP_CHECK(read_memory(reader));
        continue;
      }
      const auto known = std::ranges::find(kImports, name, &ImportedFunction::name);
      if (known == kImports.end() || kind != ExternalKind::function) {
        return invalid_module(
            fmt::format("it imports {}, which is not one of circom's functions", name));
      }
      ZKP_CHECK(add_function(reader.u32()));
      if (const FunctionType& type = module_.types[module_.type_of.back()];
          type.parameters > kMaxImportParameters || type.has_result) {
        return invalid_module(fmt::format("it imports {} with other parameters", name));
      }
      module_.imports.push_back(known->import);
    }
    return {};
  }

  base::Status add_function(std::uint32_t type) {
    if (type >= module_.types.size()) return invalid_module("a function has no type");
    module_.type_of.push_back(type);
    return {};
  }

  base::Status read_functions(WasmReader& reader) {
    ZKP_TRY(const std::uint32_t count,
            read_count(reader, "the number of functions", kMaxFunctions));
    for (std::uint32_t i = 0; i < count && !reader.failed(); ++i) {
      ZKP_CHECK(add_function(reader.u32()));
    }
    return {};
  }

  base::Status read_table(WasmReader& reader) {
    constexpr std::uint8_t kFunctionReference = 0x70;
    const std::uint32_t count = reader.u32();
    if (count == 0 && reader.at_end()) return {};
    if (count != 1 || reader.byte() != kFunctionReference) {
      return invalid_module("want one function table");
    }
    ZKP_TRY(const SizeLimits limits, read_limits(reader, "table"));
    if (limits.min > kMaxTableElements) {
      return module_over_limit("the table's minimum", limits.min, kMaxTableElements);
    }
    module_.table.assign(limits.min, Module::kNoFunction);
    return {};
  }

  base::Status read_memory(WasmReader& reader) {
    if (std::exchange(has_memory_, true)) return invalid_module("want one memory");
    ZKP_TRY(const SizeLimits limits, read_limits(reader, "memory"));
    module_.max_memory_pages = static_cast<std::uint32_t>(std::min<std::uint64_t>(
        {limits_.memory_bytes / Module::kPageBytes, kMaxPages, limits.max.value_or(kMaxPages)}));
    // The minimum is ignored for circom 0.5, which asks for 2000 pages whatever it needs.
    if (module_.compiler == Compiler::circom_05) return {};
    return need_memory(limits.min * Module::kPageBytes);
  }

  base::Status need_memory(std::uint64_t bytes) {
    const std::uint64_t max = module_.max_memory_pages * Module::kPageBytes;
    if (bytes > max) return module_over_limit("the memory's minimum in bytes", bytes, max);
    const std::uint64_t pages = (bytes + Module::kPageBytes - 1) / Module::kPageBytes;
    module_.memory_pages = std::max(module_.memory_pages, static_cast<std::uint32_t>(pages));
    return {};
  }

  base::Status read_exports(WasmReader& reader) {
    ZKP_TRY(const std::uint32_t count, read_count(reader, "the number of exports", kMaxExports));
    for (std::uint32_t i = 0; i < count && !reader.failed(); ++i) {
      const ByteView name = reader.block();
      const std::uint8_t kind = reader.byte();
      const std::uint32_t index = reader.u32();
      if (kind != static_cast<std::uint8_t>(ExternalKind::function)) continue;
      if (index >= module_.type_of.size()) {
        return invalid_module("it exports a function that does not exist");
      }
      module_.exports.emplace(base::as_text(name), index);
    }
    return {};
  }

  base::Status read_elements(WasmReader& reader) {
    const std::uint32_t count = reader.u32();
    for (std::uint32_t segment = 0; segment < count && !reader.failed(); ++segment) {
      if (reader.u32() != 0) return invalid_module("it has another kind of table elements");
      const auto offset = read_offset(reader);
      const std::uint32_t size = reader.u32();
      if (!offset || std::uint64_t{*offset} + size > module_.table.size()) {
        return invalid_module("it has elements outside of its table");
      }
      for (std::uint32_t i = 0; i < size && !reader.failed(); ++i) {
        const std::uint32_t function = reader.u32();
        if (function >= module_.type_of.size()) {
          return invalid_module("its table has a function that does not exist");
        }
        module_.table[*offset + i] = function;
      }
    }
    return {};
  }

  base::Status read_code(WasmReader& reader) {
    const std::uint32_t count = reader.u32();
    if (count != module_.type_of.size() - module_.imports.size()) {
      return invalid_module("it declares a different number of functions than it has");
    }
    for (std::uint32_t i = 0; i < count; ++i) module_.bodies.push_back(reader.block());
    return {};
  }

  base::Status read_data(WasmReader& reader) {
    ZKP_TRY(const std::uint32_t count,
            read_count(reader, "the number of data segments", kMaxSegments));
    for (std::uint32_t i = 0; i < count && !reader.failed(); ++i) {
      if (reader.u32() != 0) return invalid_module("it has another kind of data segment");
      const auto address = read_offset(reader);
      const ByteView bytes = reader.block();
      const std::uint64_t end = address.value_or(0) + std::uint64_t{bytes.size()};
      if (module_.compiler == Compiler::circom_05) ZKP_CHECK(need_memory(end));
      if (!address || end > module_.memory_pages * Module::kPageBytes) {
        return invalid_module("it has data outside of its memory");
      }
      module_.data.push_back({*address, {bytes.begin(), bytes.end()}});
    }
    return {};
  }

  base::Status check() {
    if (!has_memory_) return invalid_module("want one memory");
    if (module_.bodies.size() != module_.type_of.size() - module_.imports.size()) {
      return invalid_module("it has no code");
    }
    return {};
  }

  // Source: WebAssembly Core Specification 2.0, appendix "Custom Sections". A program runs without
  // its names (see field_functions.h), so damaged names are ignored.
  void read_names(ByteView section) {
    constexpr std::uint8_t kFunctionNames = 1;
    WasmReader reader(section);
    while (!reader.at_end()) {
      const std::uint8_t id = reader.byte();
      WasmReader part(reader.block());
      if (id != kFunctionNames) continue;
      module_.names.resize(module_.type_of.size());
      const std::uint32_t count = part.u32();
      for (std::uint32_t i = 0; i < count && !part.failed(); ++i) {
        const std::uint32_t function = part.u32();
        const std::string_view name = base::as_text(part.block());
        if (function < module_.names.size()) module_.names[function] = name;
      }
    }
  }

  const ModuleLimits& limits_;
  Module module_;
  int last_place_ = 0;
  bool has_memory_ = false;
};

}  // namespace

base::Bytes initial_bytes(std::span<const DataSegment> data, std::uint32_t address,
                          std::uint32_t size) {
  base::Bytes bytes(size);
  const std::uint64_t wanted_end = std::uint64_t{address} + size;
  for (const DataSegment& segment : data) {
    const std::uint64_t begin = std::max(address, segment.address);
    const std::uint64_t segment_begin = segment.address;
    const std::uint64_t segment_end = segment_begin + segment.bytes.size();
    const std::uint64_t end = std::min(wanted_end, segment_end);
    if (begin >= end) continue;
    std::copy_n(segment.bytes.data() + (begin - segment.address), end - begin,
                bytes.data() + (begin - address));
  }
  return bytes;
}

std::optional<std::uint32_t> Module::constant_result(std::string_view name) const {
  const auto found = exports.find(name);
  if (found == exports.end() || found->second < imports.size()) return std::nullopt;
  WasmReader code(bodies[found->second - imports.size()]);
  const std::uint32_t groups = code.u32();
  for (std::uint32_t group = 0; group < groups && !code.failed(); ++group) {
    (void)code.u32();
    (void)code.byte();
  }
  const auto value = read_offset(code);
  if (!value || code.failed() || !code.at_end()) return std::nullopt;
  return value;
}

base::Result<Module> read_module(ByteView wasm, const ModuleLimits& limits) {
  ModuleReader reader(limits);
  ZKP_CHECK(reader.read(wasm));
  return reader.take();
}

}  // namespace zkp::prover::circom::witness
