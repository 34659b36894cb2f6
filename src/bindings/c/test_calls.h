#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <ostream>
#include <string>
#include <string_view>
#include <zkp.h>

#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "base/test_source_path.h"

// Wraps the functions of zkp.h with C++ values for tests. Like a user's code, it calls only the
// public header. Each wrapper also checks the rules that hold for all calls: see finish().
namespace zkp::bindings::calls {

// The folder of the circuit z = x * x * y + 3, where z is public.
inline const std::string kProduct = base::source_path("test/data/");
inline constexpr std::string_view kProductInputs = R"({"x": "5", "y": "7"})";
// The path, without a suffix, of a circuit that logs its input b and asserts b < 256.
inline const std::string kWeigh = base::source_path("test/data/programs/weigh");
// The path, without a suffix, of a circuit that logs, can loop or trap, and has no public signals.
inline const std::string kCount = base::source_path("src/bindings/c/testdata/count");

inline std::string read(const std::string& path) {
  std::ifstream file{std::filesystem::path(path), std::ios::binary};
  EXPECT_TRUE(file.is_open()) << path;
  return {std::istreambuf_iterator<char>(file), {}};
}

class TemporaryFile {
 public:
  explicit TemporaryFile(std::string_view content) { write(content); }

  // Overwrites the file in place, so that a mapping of it would change too.
  void write(std::string_view content) const {
    std::ofstream(std::filesystem::path(path_), std::ios::binary) << content;
  }
  [[nodiscard]] const char* path() const { return path_.c_str(); }

 private:
  base::TemporaryFolder folder_;
  std::string path_ = (folder_.path() / "file").string();
};

// A temporary key file with a cache file beside it.
struct KeyWithCache {
  KeyWithCache(std::string_view zkey, std::string_view cache) : key(zkey) {
    std::ofstream(std::filesystem::path(cache_path), std::ios::binary) << cache;
  }

  const TemporaryFile key;
  const std::string cache_path = std::string(key.path()) + ".prepared";
};

using base::piped_through;

struct Free {
  void operator()(zkp_error* error) const { zkp_error_free(error); }
  void operator()(zkp_buffer* buffer) const { zkp_buffer_free(buffer); }
  void operator()(zkp_job* job) const { zkp_job_free(job); }
  void operator()(zkp_key* key) const { zkp_key_free(key); }
  void operator()(zkp_program* program) const { zkp_program_free(program); }
  void operator()(zkp_verifier* verifier) const { zkp_verifier_free(verifier); }
};
template <typename T>
using Owned = std::unique_ptr<T, Free>;

struct Outcome {
  zkp_code code = ZKP_OK;
  std::string message;
  // The reason and the subject, with a space between them.
  std::string blame = {};

  bool operator==(zkp_code other) const { return code == other; }
  friend std::ostream& operator<<(std::ostream& out, const Outcome& outcome) {
    return out << "code " << outcome.code << ": " << outcome.message;
  }
};

// An output parameter. It starts as non-null, so that a test sees whether the call sets it.
template <typename T>
struct Output {
  T* pointer = reinterpret_cast<T*>(this);
};

// Frees the error and returns its content. Checks that an error has a code and a message, and that
// the outputs are null exactly if the call has failed.
template <typename... T>
Outcome finish(zkp_error* error, Output<T>&... outputs) {
  const Owned<zkp_error> owned(error);
  Outcome outcome{zkp_error_code(error), zkp_error_message(error),
                  std::string(zkp_error_reason(error)) + " " + zkp_error_subject(error)};
  EXPECT_EQ(outcome.code == ZKP_OK, error == nullptr) << outcome;
  EXPECT_EQ(outcome.message.empty(), error == nullptr) << outcome;
  EXPECT_TRUE((((outputs.pointer == nullptr) == (error != nullptr)) && ...)) << outcome;
  if (error != nullptr) ((outputs.pointer = nullptr), ...);
  return outcome;
}

// Frees the buffer and returns its content.
inline std::string bytes_of(Output<zkp_buffer>& output) {
  const Owned<zkp_buffer> buffer(output.pointer);
  if (!buffer) return {};
  const char* const data = zkp_buffer_data(buffer.get());
  const std::size_t size = zkp_buffer_size(buffer.get());
  EXPECT_EQ(data[size], '\0');
  return {data, size};
}

// The outcome of loading a handle. It converts to that handle, which is null after an error.
template <typename T>
struct Loaded : Outcome {
  Owned<T> handle;
  operator T*() const { return handle.get(); }
};
struct Bytes : Outcome {
  std::string bytes;
};
struct Proof : Outcome {
  std::string proof, signals;
};

template <typename T, typename Function, typename... Arguments>
Loaded<T> load(Function function, Arguments... arguments) {
  Output<T> out;
  return {finish(function(arguments..., &out.pointer), out), Owned<T>(out.pointer)};
}

inline Loaded<zkp_job> new_job() { return load<zkp_job>(zkp_job_new); }

inline Loaded<zkp_key> open_key(const std::string& path, const zkp_job* job = nullptr) {
  return load<zkp_key>(zkp_key_open, path.c_str(), job);
}
inline Loaded<zkp_key> key_from(std::string_view bytes, const zkp_job* job = nullptr) {
  return load<zkp_key>(zkp_key_from_memory, bytes.data(), bytes.size(), job);
}
inline Loaded<zkp_key> borrow_key(std::string_view bytes, const zkp_job* job = nullptr) {
  return load<zkp_key>(zkp_key_borrow, bytes.data(), bytes.size(), job);
}
inline Loaded<zkp_program> open_program(const std::string& path, const zkp_job* job = nullptr) {
  return load<zkp_program>(zkp_program_open, path.c_str(), job);
}
inline Loaded<zkp_program> program_from(std::string_view bytes, const zkp_job* job = nullptr) {
  return load<zkp_program>(zkp_program_from_memory, bytes.data(), bytes.size(), job);
}
inline Loaded<zkp_verifier> open_verifier(const std::string& path) {
  return load<zkp_verifier>(zkp_verifier_open, path.c_str());
}
inline Loaded<zkp_verifier> verifier_from(std::string_view json) {
  return load<zkp_verifier>(zkp_verifier_from_memory, json.data(), json.size());
}

inline Bytes export_verification_key(const zkp_key* key) {
  Output<zkp_buffer> json;
  return {finish(zkp_key_export_verification_key(key, &json.pointer), json), bytes_of(json)};
}

inline Bytes export_cache(const zkp_key* key) {
  Output<zkp_buffer> cache;
  return {finish(zkp_key_export_cache(key, &cache.pointer), cache), bytes_of(cache)};
}

inline std::string cache_of(std::string_view zkey) {
  const auto key = key_from(zkey);
  EXPECT_EQ(finish(zkp_key_prepare(key, nullptr, 0, nullptr, nullptr)), ZKP_OK);
  return export_cache(key).bytes;
}

// Returns files that are not valid caches for the key of kProduct, each with a description.
inline std::map<std::string, std::string> wrong_caches() {
  const std::string cache = cache_of(read(kProduct + "product.zkey"));
  std::string damaged = cache;
  damaged[damaged.size() / 2] ^= 1;
  return {{"damaged", damaged},
          {"truncated", cache.substr(0, cache.size() - 1)},
          {"empty", ""},
          {"a web page", "<!DOCTYPE html><html>Not found</html>"},
          {"of another circuit", cache_of(read(kCount + ".zkey"))},
          {"of an earlier contribution", cache_of(read(kProduct + "product_0000.zkey"))}};
}

inline Bytes calculate(const zkp_program* program, std::string_view inputs,
                       const zkp_job* job = nullptr) {
  Output<zkp_buffer> wtns;
  zkp_error* const error =
      zkp_calculate_witness(program, inputs.data(), inputs.size(), job, &wtns.pointer);
  return {finish(error, wtns), bytes_of(wtns)};
}

inline Proof prove(const zkp_key* key, std::string_view wtns, const zkp_job* job = nullptr) {
  Output<zkp_buffer> proof, signals;
  zkp_error* const error =
      zkp_prove(key, wtns.data(), wtns.size(), job, &proof.pointer, &signals.pointer);
  return {finish(error, proof, signals), bytes_of(proof), bytes_of(signals)};
}

inline Proof full_prove(const zkp_key* key, const zkp_program* program, std::string_view inputs,
                        const zkp_job* job = nullptr) {
  Output<zkp_buffer> proof, signals;
  zkp_error* const error = zkp_full_prove(key, program, inputs.data(), inputs.size(), job,
                                          &proof.pointer, &signals.pointer);
  return {finish(error, proof, signals), bytes_of(proof), bytes_of(signals)};
}

inline Outcome verify(const zkp_verifier* verifier, std::string_view proof,
                      std::string_view signals) {
  return finish(zkp_verify(verifier, proof.data(), proof.size(), signals.data(), signals.size()));
}

inline std::string without_spaces(std::string json) {
  std::erase_if(json, [](char c) { return c == ' ' || c == '\n'; });
  return json;
}

// Checks that this proves z for the circuit kProduct, under the verification key from snarkjs.
inline testing::AssertionResult proves_product(const Proof& made, int z = 178) {
  if (made != ZKP_OK) return testing::AssertionFailure() << made;
  if (without_spaces(made.signals) != "[\"" + std::to_string(z) + "\"]") {
    return testing::AssertionFailure() << "the public signals are " << made.signals;
  }
  const Outcome verified =
      verify(open_verifier(kProduct + "verification_key.json"), made.proof, made.signals);
  return verified == ZKP_OK ? testing::AssertionSuccess() : testing::AssertionFailure() << verified;
}

}  // namespace zkp::bindings::calls
