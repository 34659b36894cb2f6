#include "cluster/catalogue/catalogue.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "cluster/catalogue/family.h"

namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::array kFamilies = {&kTestFamily,       &kMerkleTreeFamily, &kMerkleProofFamily,
                                  &kRangeProofFamily, &kAdditionFamily,   &kPoseidonPreimageFamily};

base::Result<const Family*> find_family(std::string_view name) {
  for (const Family* family : kFamilies) {
    if (family->entry.name == name) return family;
  }
  return Error{ErrorCode::not_found, "this is no built-in circuit"};
}

base::Result<ShapedInputs> read(const Family& family, const Inputs& inputs,
                                InputReader::Purpose purpose) {
  InputReader reader(family.entry, inputs, purpose);
  ShapedInputs request = family.read(reader);
  ZKP_CHECK(reader.status());
  ZKP_ASSERT(family.has_shape(request.sizes));
  return request;
}

// Calculates the values of all wires. Fails like solve().
base::Result<Builder> run_circuit(const Shape& shape, const Inputs& inputs) {
  ZKP_TRY(const Family* family, find_family(shape.circuit_type));
  ZKP_TRY(const ShapedInputs request, read(*family, inputs, InputReader::Purpose::values));
  if (request.sizes != shape.sizes) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("the inputs are for {}, want {}",
                             Shape{shape.circuit_type, request.sizes}.id(), shape.id())};
  }
  Builder builder(Builder::Purpose::witness);
  CircuitInputs wires(builder, request.values.reveal());
  family->circuit(builder, shape.sizes, wires);
  if (const std::optional<std::string>& violation = builder.violation()) {
    return Error{ErrorCode::failed_precondition,
                 fmt::format("the statement is false: {}", *violation)}
        .with(base::Reason::unsatisfied, base::Subject::inputs);
  }
  if (request.output && *request.output != builder.public_values()[0]) {
    return Error{ErrorCode::failed_precondition,
                 fmt::format("the statement is false: {} does not match the other inputs",
                             family->entry.public_signals[0])}
        .with(base::Reason::unsatisfied, base::Subject::inputs);
  }
  return builder;
}

}  // namespace

std::span<const CatalogueEntry> catalogue() {
  static const auto entries = [] {
    std::array<CatalogueEntry, kFamilies.size()> result;
    std::ranges::transform(kFamilies, result.begin(), &Family::entry);
    return result;
  }();
  return entries;
}

const CatalogueEntry* find_entry(std::string_view name) {
  const auto match = std::ranges::find(catalogue(), name, &CatalogueEntry::name);
  return match == catalogue().end() ? nullptr : &*match;
}

base::Result<Shape> shape_of(std::string_view circuit_type, const Inputs& inputs) {
  ZKP_TRY(const Family* family, find_family(circuit_type));
  ZKP_TRY(ShapedInputs request, read(*family, inputs, InputReader::Purpose::shape));
  return Shape{std::string(circuit_type), std::move(request.sizes)};
}

base::Status check_shape(const Shape& shape) {
  ZKP_TRY(const Family* family, find_family(shape.circuit_type));
  if (family->has_shape(shape.sizes)) return {};
  return Error{ErrorCode::invalid_argument, fmt::format("want {}", family->shapes)};
}

base::Result<circom::ConstraintSystem> build(const Shape& shape) {
  ZKP_CHECK(check_shape(shape));
  ZKP_TRY(const Family* family, find_family(shape.circuit_type));
  Builder builder(Builder::Purpose::constraints);
  CircuitInputs inputs(builder, {});
  family->circuit(builder, shape.sizes, inputs);
  return std::move(builder).finish_system();
}

base::Result<std::size_t> wire_count(const Shape& shape) {
  ZKP_CHECK(check_shape(shape));
  ZKP_TRY(const Family* family, find_family(shape.circuit_type));
  Builder builder(Builder::Purpose::witness);
  CircuitInputs zeros(builder, {});
  family->circuit(builder, shape.sizes, zeros);
  return builder.wire_count();
}

base::Result<circom::Witness> solve(const Shape& shape, const Inputs& inputs) {
  ZKP_TRY(Builder builder, run_circuit(shape, inputs));
  return std::move(builder).finish_witness();
}

base::Result<std::vector<math::Fr>> public_signals_of(const Shape& shape, const Inputs& inputs) {
  ZKP_TRY(const Builder builder, run_circuit(shape, inputs));
  return builder.public_values();
}

std::size_t public_signal_count(const Shape& shape) {
  const CatalogueEntry* entry = find_entry(shape.circuit_type);
  ZKP_ASSERT(entry != nullptr);
  std::size_t count = 0;
  for (const std::string_view name : entry->public_signals) {
    count += name.ends_with("[]") ? shape.sizes.at(0) : 1;
  }
  return count;
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
