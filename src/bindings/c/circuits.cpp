// Implements the functions of zkp.h for keys, witness programs and verifiers.
#include <algorithm>

#include <fmt/format.h>

#include "base/os/file.h"
#include "bindings/c/handles.h"
#include "bindings/c/timing.h"
#include "files/about_file.h"
#include "prover/engine/stale_key.h"

namespace zkp::bindings {
namespace {

using files::HeldFile;
using files::Kind;

template <class Handle>
using Loaded = base::Result<std::unique_ptr<Handle>>;
template <class Handle>
using Load = Loaded<Handle> (*)(HeldFile, const zkp_job*);

std::unique_ptr<zkp_key> key_handle_of(HeldKey held, const zkp_job* job) {
  return std::make_unique<zkp_key>(std::move(held), named_timing(nullptr, nullptr, job));
}

Loaded<zkp_key> load_key(HeldFile file, const zkp_job* job) {
  ZKP_TRY(const auto options, job_of(job));
  ZKP_TRY(HeldKey held, HeldKey::load(std::move(file), options.threads));
  return key_handle_of(std::move(held), job);
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a Load
Loaded<zkp_program> load_program(HeldFile file, const zkp_job* job) {
  ZKP_CHECK(job_of(job));
  auto background = std::make_unique<base::BackgroundThread>();
  // For `fastest`, unrolling starts with the second witness, because a single one gains nothing.
  ZKP_TRY(auto program,
          prover::engine::read_program(
              file.bytes(),
              {.limits = job == nullptr ? prover::circom::Limits{} : job->limits,
               .background = background.get(),
               .unroll_after = 2,
               .max_unrolling_bytes = job == nullptr ? std::nullopt : job->max_unrolling_bytes}));
  auto handle = std::make_unique<zkp_program>();
  handle->background = std::move(background);
  handle->program = std::move(program);
  handle->timing = named_timing(nullptr, nullptr, job);
  return handle;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a Load
Loaded<zkp_verifier> load_verifier(HeldFile file, const zkp_job* job) {
  ZKP_TRY(const auto options, job_of(job));
  ZKP_TRY(auto verifier,
          prover::engine::system_of_json(file.text())
              .verifier(file.text(), {.kernels = options.kernels, .random = options.random}));
  ZKP_TRY(auto flaws, prover::engine::find_flaws({.verification_key_json = file.text()}));
  auto handle = std::make_unique<zkp_verifier>();
  handle->verifier = std::move(verifier);
  handle->flaws = std::move(flaws);
  return handle;
}

// Returns the flaws as an error, or null if there are none. `flaws` is null if the caller has
// passed null for the handle, whose parameter is called `name`.
zkp_error* flaws_to_error(const prover::systems::Flaws* flaws, const char* name,
                          base::Subject subject) {
  namespace systems = prover::systems;
  const auto work = [&]() -> base::Status {
    ZKP_CHECK(require(flaws, name));
    if (flaws->empty()) return {};
    return base::Error{base::ErrorCode::failed_precondition,
                       fmt::format("{}", fmt::join(systems::texts_of(*flaws), "\n"))}
        .with(base::Reason::unsafe_key, subject);
  };
  const bool is_unsafe = flaws != nullptr && std::ranges::any_of(*flaws, &systems::Flaw::is_public);
  return call(is_unsafe ? ZKP_UNSAFE_KEY : ZKP_DEVELOPMENT_KEY, work);
}

// The only JSON that becomes a handle is a verification key.
base::Subject subject_of_handle(Kind kind) {
  return kind == Kind::json ? base::Subject::verification_key : subject_of(kind);
}

R1csBeside r1cs_beside(const char* path) {
  const auto r1cs = prover::engine::find_r1cs_of(path);
  return r1cs ? R1csBeside{std::filesystem::absolute(*r1cs), base::stamp_of({*r1cs})}
              : R1csBeside();
}

template <class Handle>
Loaded<Handle> open_path(const char* path, Kind kind, Load<Handle> load, const zkp_job* job) {
  ZKP_CHECK(require(path, "path"));
  ZKP_TRY(HeldFile file, about(subject_of_handle(kind), HeldFile::read(path, kind)));
  ZKP_TRY_FILE(auto loaded, path, load(std::move(file), job));
  return loaded;
}

struct MemorySource {
  const void* data;
  std::size_t size_bytes;
  Kind kind;
  base::Result<HeldFile> (*hold)(base::ByteView, Kind) = HeldFile::borrow;
};

template <class Handle>
zkp_error* load_from_memory(const MemorySource& source, Load<Handle> load, const zkp_job* job,
                            Handle** handle) {
  const auto work = [&]() -> base::Status {
    ZKP_CHECK(require(source.data, "the pointer to the file"));
    ZKP_TRY(HeldFile file,
            about(subject_of_handle(source.kind),
                  source.hold({static_cast<const std::uint8_t*>(source.data), source.size_bytes},
                              source.kind)));
    ZKP_TRY(auto loaded, load(std::move(file), job));
    *handle = loaded.release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, handle);
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_key_open(const char* path, const zkp_job* job, zkp_key** key) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(path, "path"));
    ZKP_TRY(const auto options, job_of(job));
    ZKP_TRY(HeldKey held, HeldKey::open(path, options));
    auto handle = key_handle_of(std::move(held), job);
    warn_if_cache_is_unused(*handle, job, options);
    handle->r1cs = r1cs_beside(path);
    *key = handle.release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, key);
}

zkp_error* zkp_key_from_memory(const void* zkey, size_t size, const zkp_job* job, zkp_key** key) {
  return load_from_memory({zkey, size, Kind::zkey, HeldFile::copy}, load_key, job, key);
}

zkp_error* zkp_key_borrow(const void* zkey, size_t size, const zkp_job* job, zkp_key** key) {
  return load_from_memory({zkey, size, Kind::zkey}, load_key, job, key);
}

zkp_error* zkp_key_export_verification_key(const zkp_key* key, zkp_buffer** json) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    const std::string marked = zkp::prover::engine::marked_verification_key(
        std::string(key->held.key->verification_key_json()), key->held.flaws);
    *json = buffer_of(zkp::base::as_bytes(marked)).release();
    return {};
  };
  return call(ZKP_INTERNAL, work, json);
}

zkp_error* zkp_key_check_safety(const zkp_key* key) {
  return flaws_to_error(key == nullptr ? nullptr : &key->held.flaws, "key",
                        zkp::base::Subject::zkey);
}

uint64_t zkp_key_memory_bytes(const zkp_key* key) {
  return key == nullptr ? 0 : key->held.key->memory_bytes();
}

void zkp_key_free(zkp_key* key) { delete key; }

zkp_error* zkp_program_open(const char* path, const zkp_job* job, zkp_program** program) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(auto loaded, open_path(path, Kind::wasm, load_program, job));
    loaded->r1cs = r1cs_beside(path);
    *program = loaded.release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, program);
}

zkp_error* zkp_program_from_memory(const void* wasm, size_t size, const zkp_job* job,
                                   zkp_program** program) {
  return load_from_memory({wasm, size, Kind::wasm}, load_program, job, program);
}

uint64_t zkp_program_memory_bytes(const zkp_program* program) {
  return program == nullptr ? 0 : program->program->memory_bytes();
}

void zkp_program_free(zkp_program* program) { delete program; }

zkp_error* zkp_verifier_open(const char* path, zkp_verifier** verifier) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(auto loaded, open_path(path, Kind::json, load_verifier, nullptr));
    *verifier = loaded.release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, verifier);
}

zkp_error* zkp_verifier_from_memory(const char* json, size_t size, zkp_verifier** verifier) {
  return load_from_memory({json, size, Kind::json}, load_verifier, nullptr, verifier);
}

zkp_error* zkp_verifier_check_safety(const zkp_verifier* verifier) {
  return flaws_to_error(verifier == nullptr ? nullptr : &verifier->flaws, "verifier",
                        zkp::base::Subject::verification_key);
}

void zkp_verifier_allow_insecure_setup(zkp_verifier* verifier) {
  if (verifier != nullptr) verifier->allows_insecure_setup = true;
}

void zkp_verifier_free(zkp_verifier* verifier) { delete verifier; }
