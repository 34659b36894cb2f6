// Fuzzes the cache of a prepared key. Each group of three input bytes is a position and a new byte,
// and the checksum is then corrected. The number of further bytes selects the timings.
// Every accepted cache must give a proof of the right signals.
#include "base/os/file.h"
#include "base/test_source_path.h"
#include "prover/engine/circom_program.h"
#include "prover/engine/prepared.h"
#include "prover/engine/this_curve.h"

using namespace zkp;                  // NOLINT: The entry point is outside the namespace.
using namespace zkp::prover::engine;  // NOLINT

namespace {

base::MappedFile test_file(const char* name) {
  return base::MappedFile::open(base::source_path("test/data/") + name).value();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  // The checksum covers all bytes after it.
  constexpr std::size_t kChecksumBegin = 16,
                        kChecksumEnd = kChecksumBegin + sizeof(prover::circom::Digest);
  static const auto kZkey = test_file("product.zkey"), kWasm = test_file("product.wasm");
  static const auto kInputs =
      prover::circom::witness::read_inputs_json(R"({"x": 6, "y": 7})").value();
  static const auto kKey = load_key(kZkey.bytes()).value();
  base::SeededRandom random(1);
  prover::Job job{.kernels = **prover::math::choose_kernels(), .random = random, .threads = 1};
  const auto program = CircomProgram::read(this_curve(), kWasm.bytes(), {}).value();
  static const auto kExpected = full_prove(*kKey, program, kInputs, job).value();
  // The cache is kept small, so that many changes hit the program's steps.
  const auto cache_for = [&](prover::Timing timing) {
    return prepare(*kKey, {.program = &program, .memory_bytes = 40'000, .timing = timing}, job)
        .value()
        .file;
  };
  static const std::array kCaches = {cache_for(prover::Timing::fastest),
                                     cache_for(prover::Timing::uniform)};
  const base::ByteView original = kCaches[size % 3 == 0 ? 0 : 1].bytes;
  if (size % 3 != 2) job.timing = prover::Timing::fastest;

  const auto file = std::make_shared<base::Bytes>(original.begin(), original.end());
  for (std::size_t i = 0; i + 3 <= size; i += 3) {
    (*file)[base::load_le<std::uint16_t>(data + i) % file->size()] = data[i + 2];
  }
  base::store_le(&(*file)[kChecksumBegin],
                 prover::circom::digest_of(base::ByteView(*file).subspan(kChecksumEnd)));
  const auto cache = Cache::read({*file, file}, 1);
  if (!cache.ok() || !cache->use_for(*kKey, 1).ok()) return 0;
  ZKP_ASSERT(cache->use_for(program) || size >= 3);  // An unchanged cache must be accepted.
  ZKP_ASSERT(full_prove(*kKey, program, kInputs, job).value().public_signals_json ==
             kExpected.public_signals_json);
  return 0;
}
