#include "prover/circom/witness/machine/image.h"

#include <algorithm>

#include "prover/circom/witness/inputs/wasm_reader.h"
#include "prover/circom/witness/machine/shortcuts.h"
#include "prover/circom/witness/wasm/translate.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

base::Result<Image> read_image(base::ByteView wasm, const ModuleLimits& limits) {
  ZKP_TRY(Module module, read_module(wasm, limits));
  Image image;
  ZKP_TRY(image.code, translate(module));
  ZKP_TRY(static_cast<Interface&>(image), read_interface(module, image.code, limits));
  mark_shortcuts(image.code);

  const auto imports = static_cast<std::uint32_t>(module.imports.size());
  for (const std::uint32_t function : module.table) {
    const bool is_code = function != Module::kNoFunction && function >= imports;
    image.table.push_back(is_code ? function - imports : Module::kNoFunction);
  }
  constexpr std::size_t kMaxNameBytes = 256;
  for (std::size_t function = imports; function < module.names.size(); ++function) {
    image.function_names.push_back(
        printable(base::as_bytes(module.names[function]), kMaxNameBytes));
  }
  image.data = std::move(module.data);
  image.memory_pages = module.memory_pages;
  image.max_memory_pages = module.max_memory_pages;
  image.locations = AssertionLocations(wasm);
  return image;
}

// circom 2 names its functions TEMPLATE_NUMBER_run and FUNCTION_NUMBER.
std::string Image::source_name(std::uint32_t function) const {
  if (function >= function_names.size()) return "";
  std::string name = function_names[function];
  if (is_template(function)) name.erase(name.rfind('_'));
  return name.substr(0, name.rfind('_'));
}

bool Image::is_template(std::uint32_t function) const {
  return function < function_names.size() && function_names[function].ends_with("_run");
}

base::Result<base::Pages> reserve_memory(const Image& image) {
  const auto bytes_of = [](std::uint32_t pages) {
    return std::max(pages, 1U) * Module::kPageBytes;
  };
  return base::Pages::reserve(
      {.first_bytes = bytes_of(image.memory_pages), .max_bytes = bytes_of(image.max_memory_pages)},
      "the circuit's program");
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
