// Implements zkp.node, the addon that makes libzkp available to Node. The functions are documented
// in clients/js/src/provers/node/addon.ts.
#include <algorithm>
#include <array>
#include <exception>
#include <iterator>
#include <node_api.h>
#include <tuple>
#include <utility>
#include <vector>
#include <zkp.h>

#include "bindings/c/for_javascript.h"
#include "bindings/node/runner.h"
#include "bindings/node/values.h"

namespace zkp::bindings::node {
namespace {

// Increment this when the functions change: the addon and its client are in different packages.
constexpr std::uint32_t kInterfaceVersion = 11;

using Error = std::unique_ptr<zkp_error, decltype(&zkp_error_free)>;
using Buffer = std::unique_ptr<zkp_buffer, decltype(&zkp_buffer_free)>;

CallFailure failure_of(const Error& error) {
  return {zkp_error_message(error.get()), zkp_error_reason(error.get()),
          zkp_error_subject(error.get())};
}
CallFailure failure_of(zkp_error* error) { return failure_of(Error(error, zkp_error_free)); }

std::string_view view_of(const Buffer& buffer) {
  return {zkp_buffer_data(buffer.get()), zkp_buffer_size(buffer.get())};
}

Outcome outcome_of(zkp_error* error) {
  if (error != nullptr) return failure_of(error);
  return true;
}

// Calls `load(&handle)`, and returns the handle as a resource that `free` releases.
template <typename T>
Outcome load_resource(const auto& load, auto free) {
  T* handle = nullptr;
  if (zkp_error* error = load(&handle)) return failure_of(error);
  return Resource(std::shared_ptr<T>(handle, std::move(free)));
}

// Calls `make(&proof, &public_signals)`, and returns the two texts.
Outcome make_proof(const auto& make) {
  zkp_buffer* proof = nullptr;
  zkp_buffer* signals = nullptr;
  if (zkp_error* error = make(&proof, &signals)) return failure_of(error);
  const Buffer owned[] = {{proof, zkp_buffer_free}, {signals, zkp_buffer_free}};
  return ProofTexts{std::string(view_of(owned[0])), std::string(view_of(owned[1]))};
}

napi_value start(const CallArguments& arguments, Work work, const CallOptions& options = {}) {
  if (!arguments.ok()) return nullptr;
  auto timed = [work = std::move(work), timing = options.timing,
                reduce_inputs = options.reduce_inputs](zkp_job* job) -> Outcome {
    zkp_job_set_reduce_inputs(job, reduce_inputs ? 1 : 0);
    if (zkp_error* error = zkp_job_set_timing(job, timing.c_str())) return failure_of(error);
    return work(job);
  };
  return Runner::for_env(arguments.env()).run(std::move(timed), options);
}

// --- memory ---

napi_value allocate(CallArguments& arguments) {
  const std::size_t size = arguments.size(0);
  if (!arguments.ok()) return nullptr;
  return to_javascript(arguments.env(), Resource(std::make_shared<Bytes>(size)));
}

// Two ranges of equal size: a JavaScript array, and the part of a Bytes that begins at an offset.
struct Piece {
  std::span<char> array;
  std::span<char> bytes;
};

Piece piece_of(CallArguments& arguments) {
  const auto bytes = arguments.resource<Bytes>(0);
  const std::size_t offset = arguments.size(1);
  const std::span<char> array = arguments.array(2);
  if (arguments.ok() && offset <= bytes->size() && array.size() <= bytes->size() - offset) {
    return {array, {bytes->data() + offset, array.size()}};
  }
  arguments.refuse("the piece does not fit");
  return {};
}

napi_value copy_in(CallArguments& arguments) {
  const Piece piece = piece_of(arguments);
  std::ranges::copy(piece.array, piece.bytes.begin());
  return nullptr;
}

napi_value copy_out(CallArguments& arguments) {
  const Piece piece = piece_of(arguments);
  std::ranges::copy(piece.bytes, piece.array.begin());
  return nullptr;
}

napi_value equals(CallArguments& arguments) {
  const auto [array, bytes] = piece_of(arguments);
  return to_javascript(arguments.env(), std::string_view(array.data(), array.size()) ==
                                            std::string_view(bytes.data(), bytes.size()));
}

napi_value size_of(CallArguments& arguments) {
  const Resource* resource = arguments.handle(0);
  std::uint64_t size = 0;
  if (const auto* bytes = std::get_if<std::shared_ptr<Bytes>>(resource)) {
    size = (*bytes)->size();
  } else if (const auto* key = std::get_if<std::shared_ptr<zkp_key>>(resource)) {
    size = zkp_key_memory_bytes(key->get());
  } else if (const auto program = arguments.resource<zkp_program>(0)) {
    size = zkp_program_memory_bytes(program.get());
  }
  return to_javascript(arguments.env(), static_cast<double>(size));
}

napi_value free_handle(CallArguments& arguments) {
  Resource* resource = arguments.handle(0);
  if (resource == nullptr) return nullptr;
  return start(arguments, [last = std::exchange(*resource, {})](const zkp_job*) { return true; });
}

// --- circuits ---

napi_value load_key(CallArguments& arguments) {
  if (arguments.is_text(0)) {
    return start(arguments, [path = arguments.path(0)](const zkp_job* job) {
      const auto load = [&](zkp_key** key) { return zkp_key_open(path.c_str(), job, key); };
      return load_resource<zkp_key>(load, zkp_key_free);
    });
  }
  return start(arguments, [bytes = arguments.resource<Bytes>(0)](const zkp_job* job) {
    return load_resource<zkp_key>(
        [&](zkp_key** key) { return zkp_key_borrow(bytes->data(), bytes->size(), job, key); },
        [borrowed = bytes](zkp_key* key) { zkp_key_free(key); });
  });
}

napi_value load_program(CallArguments& arguments) {
  if (arguments.is_text(0)) {
    return start(arguments, [path = arguments.path(0)](const zkp_job* job) {
      return load_resource<zkp_program>(
          [&](zkp_program** program) { return zkp_program_open(path.c_str(), job, program); },
          zkp_program_free);
    });
  }
  return start(arguments, [bytes = arguments.resource<Bytes>(0)](const zkp_job* job) {
    const auto load = [&](zkp_program** program) {
      return zkp_program_from_memory(bytes->data(), bytes->size(), job, program);
    };
    return load_resource<zkp_program>(load, zkp_program_free);
  });
}

napi_value load_verifier(CallArguments& arguments) {
  return start(arguments, [json = arguments.text(0)](const zkp_job*) {
    const auto load = [&](zkp_verifier** verifier) {
      zkp_error* const error = zkp_verifier_from_memory(json->data(), json->size(), verifier);
      // The client refuses unsafe keys itself, because each of its calls has its own options.
      zkp_verifier_allow_insecure_setup(*verifier);
      return error;
    };
    return load_resource<zkp_verifier>(load, zkp_verifier_free);
  });
}

// --- prepared keys ---

napi_value new_stop(CallArguments& arguments) {
  return to_javascript(arguments.env(), Resource(std::make_shared<std::stop_source>()));
}

napi_value request_stop(CallArguments& arguments) {
  if (const auto stop = arguments.resource<std::stop_source>(0)) stop->request_stop();
  return nullptr;
}

// Starts to prepare a key. The arguments are (key, stop, memoryBytes, r1cs, program).
napi_value start_preparation(CallArguments& arguments,
                             std::vector<std::shared_ptr<Bytes>> references, CallOptions options) {
  if (const auto stop = arguments.resource<std::stop_source>(1)) options.stop = *stop;
  auto work = [key = arguments.resource<zkp_key>(0), memory_bytes = arguments.size(2),
               r1cs = arguments.optional_resource<Bytes>(3),
               program = arguments.optional_resource<zkp_program>(4),
               references = std::move(references)](zkp_job* job) -> Outcome {
    // Zero would select the default limit.
    zkp_job_set_preparation_memory(job, std::max<std::size_t>(memory_bytes, 1));
    std::vector<zkp_reference> views;
    views.reserve(references.size());
    for (const auto& bytes : references) views.push_back({bytes->data(), bytes->size()});
    double saving = 0;
    zkp_error* const error = zkp_key_prepare_with_references(
        key.get(), r1cs ? r1cs->data() : nullptr, r1cs ? r1cs->size() : 0, program.get(),
        views.data(), views.size(), job, &saving);
    if (error != nullptr) return failure_of(error);
    return saving;
  };
  return start(arguments, std::move(work), options);
}

napi_value prepare(CallArguments& arguments) {
  return start_preparation(arguments, arguments.resources<Bytes>(5),
                           {.listener = arguments.function(6),
                            .listens_to_progress = true,
                            .timing = arguments.timing(7),
                            .reduce_inputs = arguments.is_true(8)});
}

// A preparation that nobody has asked for must reveal nothing, by references or by the time of proofs.
napi_value prepare_in_idle_time(CallArguments& arguments) {
  return start_preparation(arguments, {}, {.in_idle_time = true, .timing = "uniform"});
}

napi_value needed_mib(CallArguments& arguments) {
  const auto key = arguments.resource<zkp_key>(0);
  if (!arguments.ok()) return nullptr;
  return to_javascript(arguments.env(), static_cast<double>(zkp_js_needed_mib(key.get())));
}

napi_value use_cache(CallArguments& arguments) {
  const auto key = arguments.resource<zkp_key>(0);
  if (arguments.is_text(1)) {
    return start(arguments, [key, path = arguments.path(1)](const zkp_job* job) {
      return outcome_of(zkp_key_use_cache_file(key.get(), path.c_str(), job));
    });
  }
  return start(arguments, [key, bytes = arguments.resource<Bytes>(1)](const zkp_job* job) {
    return outcome_of(zkp_key_use_cache(key.get(), bytes->data(), bytes->size(), job));
  });
}

napi_value check_cache(CallArguments& arguments) {
  const auto key = arguments.resource<zkp_key>(0);
  if (!arguments.ok()) return nullptr;
  const Error error(zkp_key_check_cache(key.get()), zkp_error_free);
  const zkp_code code = zkp_error_code(error.get());
  if (code == ZKP_OK || code == ZKP_NOT_FOUND)
    return to_javascript(arguments.env(), code == ZKP_OK);
  return to_javascript(arguments.env(), failure_of(error));
}

napi_value check_safety(CallArguments& arguments) {
  const auto key = arguments.resource<zkp_key>(0);
  if (!arguments.ok()) return nullptr;
  const Error error(zkp_key_check_safety(key.get()), zkp_error_free);
  if (error == nullptr || zkp_error_code(error.get()) == ZKP_DEVELOPMENT_KEY)
    return to_javascript(arguments.env(), true);
  return to_javascript(arguments.env(), failure_of(error));
}

napi_value save_cache(CallArguments& arguments) {
  return start(arguments,
               [key = arguments.resource<zkp_key>(0), path = arguments.path(1)](const zkp_job*) {
                 return outcome_of(zkp_key_save_cache(key.get(), path.c_str()));
               });
}

// --- timing ---

napi_value cache_timing(CallArguments& arguments) {
  const auto key = arguments.resource<zkp_key>(0);
  if (!arguments.ok()) return nullptr;
  napi_value name = nullptr;
  napi_create_string_utf8(arguments.env(), zkp_js_cache_timing(key.get()), NAPI_AUTO_LENGTH, &name);
  return name;
}

napi_value timing_warning(CallArguments& arguments) {
  auto work = [program = arguments.resource<zkp_program>(0)](const zkp_job* job) -> Outcome {
    zkp_buffer* text = nullptr;
    if (zkp_error* error = zkp_js_timing_warning(program.get(), job, &text))
      return failure_of(error);
    return Resource(std::make_shared<Bytes>(view_of(Buffer(text, zkp_buffer_free))));
  };
  return start(arguments, std::move(work));
}

// --- proofs ---

napi_value calculate_witness(CallArguments& arguments) {
  auto work = [program = arguments.resource<zkp_program>(0),
               inputs = arguments.text(1)](const zkp_job* job) -> Outcome {
    zkp_buffer* wtns = nullptr;
    if (zkp_error* error =
            zkp_calculate_witness(program.get(), inputs->data(), inputs->size(), job, &wtns)) {
      return failure_of(error);
    }
    return Resource(std::make_shared<Bytes>(view_of(Buffer(wtns, zkp_buffer_free))));
  };
  return start(arguments, std::move(work),
               {.listener = arguments.function(2),
                .timing = arguments.timing(3),
                .reduce_inputs = arguments.is_true(4)});
}

napi_value prove(CallArguments& arguments) {
  auto work = [key = arguments.resource<zkp_key>(0),
               wtns = arguments.resource<Bytes>(1)](const zkp_job* job) {
    return make_proof([&](zkp_buffer** proof, zkp_buffer** signals) {
      return zkp_prove(key.get(), wtns->data(), wtns->size(), job, proof, signals);
    });
  };
  return start(arguments, std::move(work), {.timing = arguments.timing(2)});
}

napi_value full_prove(CallArguments& arguments) {
  auto work = [key = arguments.resource<zkp_key>(0), program = arguments.resource<zkp_program>(1),
               inputs = arguments.text(2)](const zkp_job* job) {
    return make_proof([&](zkp_buffer** proof, zkp_buffer** signals) {
      return zkp_full_prove(key.get(), program.get(), inputs->data(), inputs->size(), job, proof,
                            signals);
    });
  };
  return start(arguments, std::move(work),
               {.listener = arguments.function(3),
                .timing = arguments.timing(4),
                .reduce_inputs = arguments.is_true(5)});
}

napi_value verify(CallArguments& arguments) {
  auto work = [verifier = arguments.resource<zkp_verifier>(0), signals = arguments.text(1),
               proof = arguments.text(2)](const zkp_job*) -> Outcome {
    const Error error(
        zkp_verify(verifier.get(), proof->data(), proof->size(), signals->data(), signals->size()),
        zkp_error_free);
    const zkp_code code = zkp_error_code(error.get());
    if (code == ZKP_OK) return true;
    if (code == ZKP_INVALID_PROOF || code == ZKP_INVALID_ARGUMENT) return false;
    return failure_of(error);
  };
  return start(arguments, std::move(work));
}

// --- for_javascript.h ---

// Calls a function of for_javascript.h that takes `kCount` byte ranges, with handles of Bytes.
template <auto function, std::size_t kCount>
napi_value with_ranges(CallArguments& arguments) {
  std::array<std::shared_ptr<Bytes>, kCount> inputs;
  for (std::size_t i = 0; i < kCount; ++i) inputs[i] = arguments.resource<Bytes>(i);
  return start(arguments, [inputs](const zkp_job*) -> Outcome {
    zkp_buffer* output = nullptr;
    const auto flatten = [&](const auto&... bytes) {
      return std::tuple_cat(std::pair(bytes->data(), bytes->size())..., std::tuple(&output));
    };
    if (zkp_error* error = std::apply(function, std::apply(flatten, inputs)))
      return failure_of(error);
    return Resource(std::make_shared<Bytes>(view_of(Buffer(output, zkp_buffer_free))));
  });
}

// --- the module ---

// Wraps a function as a method of the addon. C++ exceptions, which mean that memory or threads have
// run out, become JavaScript errors.
template <napi_value (*function)(CallArguments&)>
napi_property_descriptor method(const char* name) {
  const napi_callback call = [](napi_env env, napi_callback_info info) -> napi_value {
    try {
      CallArguments arguments(env, info);
      return function(arguments);
    } catch (const std::bad_alloc&) {
      napi_throw_error(env, nullptr, "out of memory");
    } catch (const std::exception& error) {
      napi_throw_error(env, nullptr, error.what());
    }
    return nullptr;
  };
  return {.utf8name = name, .method = call, .attributes = napi_default_jsproperty};
}

napi_property_descriptor constant(napi_env env, const char* name, std::uint32_t number) {
  napi_value value = nullptr;
  napi_create_uint32(env, number, &value);
  return {.utf8name = name, .value = value, .attributes = napi_enumerable};
}

napi_value initialize(napi_env env, napi_value exports) {
  const napi_property_descriptor properties[] = {
      constant(env, "interfaceVersion", kInterfaceVersion),
      constant(env, "proofsBeforePreparing", zkp_proofs_before_preparing()),
      method<allocate>("allocate"),
      method<copy_in>("copyIn"),
      method<copy_out>("copyOut"),
      method<equals>("equals"),
      method<size_of>("sizeOf"),
      method<free_handle>("free"),
      method<load_key>("loadKey"),
      method<load_program>("loadProgram"),
      method<load_verifier>("loadVerifier"),
      method<new_stop>("newStop"),
      method<request_stop>("requestStop"),
      method<prepare>("prepare"),
      method<prepare_in_idle_time>("prepareInIdleTime"),
      method<needed_mib>("neededMib"),
      method<use_cache>("useCache"),
      method<check_cache>("checkCache"),
      method<check_safety>("checkSafety"),
      method<save_cache>("saveCache"),
      method<cache_timing>("cacheTiming"),
      method<timing_warning>("timingWarning"),
      method<calculate_witness>("calculateWitness"),
      method<prove>("prove"),
      method<full_prove>("fullProve"),
      method<verify>("verify"),
      method<with_ranges<zkp_js_verification_key, 1>>("zkp_js_verification_key"),
      method<with_ranges<zkp_js_calldata, 2>>("zkp_js_calldata"),
      method<with_ranges<zkp_js_solidity_call, 2>>("zkp_js_solidity_call"),
      method<with_ranges<zkp_js_export, 4>>("zkp_js_export"),
      method<with_ranges<zkp_js_check_proof, 2>>("zkp_js_check_proof"),
      method<with_ranges<zkp_js_judge_key, 1>>("zkp_js_judge_key"),
      method<with_ranges<zkp_js_judge_zkey, 2>>("zkp_js_judge_zkey"),
      method<with_ranges<zkp_js_split, 2>>("zkp_js_split"),
      method<with_ranges<zkp_js_combine, 5>>("zkp_js_combine"),
  };
  if (!Runner::install(env) ||
      napi_define_properties(env, exports, std::size(properties), properties) != napi_ok) {
    napi_throw_error(env, nullptr, "Node-API refuses to set up the addon");
  }
  return exports;
}

}  // namespace
}  // namespace zkp::bindings::node

NAPI_MODULE_INIT() { return zkp::bindings::node::initialize(env, exports); }
