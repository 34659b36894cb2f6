// The WebAssembly module with which web/ceremony contributes. Each web worker has an instance with
// one Contributor (ceremony/turns/turns.h). A function that can fail returns -1, and its result is
// then the message.
#include <cstdlib>

#include "base/os/system_random.h"
#include "ceremony/turns/contributors.h"
#include "prover/math/msm/scale.h"

namespace zkp::ceremony::browser {
namespace {

namespace trusted_setup = prover::tools::trusted_setup;

std::unique_ptr<turns::Contributor> contributor;
base::Bytes result;

int fail(const base::Error& error) {
  result = base::to_bytes(error.message);
  return -1;
}

}  // namespace

extern "C" {

// Returns null if there is no memory. The host erases all memory when it is done.
[[clang::export_name("allocate")]] void* allocate(std::size_t size) {
  return std::malloc(size);  // NOLINT(cppcoreguidelines-no-malloc): the host owns the block
}

// The result of a function is valid until the next call.
[[clang::export_name("result")]] const void* result_bytes() { return result.data(); }
[[clang::export_name("result_size")]] std::size_t result_size() { return result.size(); }

// Multiplies some public points. An engine then optimises that code while the user is still typing.
[[clang::export_name("warm_up")]] void warm_up() {
  namespace math = prover::math;
  const auto kernels = math::choose_kernels();
  std::vector points(512, math::g1_generator());
  points[0] = -points[0];  // Equal points would take a shorter way.
  if (kernels.ok())
    static_cast<void>(math::scale(points, math::Fr::from_u64(3).inverse(), **kernels));
}

// Returns the number of pieces. The seed is the hash of `entropy`.
[[clang::export_name("begin")]] int begin(int phase, const std::uint8_t* start_hash,
                                          double point_bytes, const std::uint8_t* head,
                                          std::size_t head_size, const std::uint8_t* entropy,
                                          std::size_t entropy_size, std::size_t max_piece_bytes) {
  base::Blake2bStream hash;
  hash.update({entropy, entropy_size});
  const trusted_setup::Seed seed(hash.finish());
  turns::ContributorOptions options{
      {{}, static_cast<std::uint64_t>(point_bytes)}, {head, head_size}, seed, max_piece_bytes};
  std::copy_n(start_hash, options.start.hash.size(), options.start.hash.begin());
  auto begun = static_cast<turns::Phase>(phase) == turns::Phase::key
                   ? turns::begin_key_contribution(options)
                   : turns::begin_powers_contribution(options);
  if (!begun.ok()) return fail(begun.error());
  contributor = *std::move(begun);
  return static_cast<int>(contributor->pieces().size());
}

[[clang::export_name("piece_size")]] std::size_t piece_size(std::size_t piece) {
  return static_cast<std::size_t>(contributor->pieces()[piece].size);
}

// The result is the summary.
[[clang::export_name("multiply")]] int multiply(std::size_t piece, std::uint8_t* points) {
  const auto kernels = prover::math::choose_kernels();
  if (!kernels.ok()) return fail(kernels.error());
  base::SystemRandom random;
  auto summary = contributor->multiply(piece, {points, piece_size(piece)}, {**kernels, random});
  if (!summary.ok()) return fail(summary.error());
  result = *std::move(summary);
  return 0;
}

[[clang::export_name("add")]] void add(const std::uint8_t* summary, std::size_t size) {
  contributor->add({summary, size});
}

// The result is the hash of the contribution, and then the proof.
[[clang::export_name("finish")]] int finish() {
  const auto proof = contributor->finish();
  if (!proof.ok()) return fail(proof.error());
  result.assign(proof->hash.begin(), proof->hash.end());
  result.insert(result.end(), proof->bytes.begin(), proof->bytes.end());
  return 0;
}
}

}  // namespace zkp::ceremony::browser
