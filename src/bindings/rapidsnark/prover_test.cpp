// Tests rapidsnark's interface. The codes and the rules for buffers come from its commit
// 81eddf1a.
#include <algorithm>
#include <functional>
#include <thread>
#include <vector>

#include <gmock/gmock.h>
#include <rapidsnark/prover.h>
#include <rapidsnark/verifier.h>

#include "bindings/c/test_calls.h"
#include "bindings/held_key.h"

namespace zkp::bindings::calls {
namespace {

using Size = unsigned long long;
using testing::HasSubstr;

// A caller's buffer. `size` is the size that the caller declares, and may be below the real size.
struct Buffer {
  static constexpr char kUntouched = '~';
  std::string bytes = std::string(2000, kUntouched);
  char* data = bytes.data();
  Size size = 1000;
  Size* size_pointer = &size;

  [[nodiscard]] std::size_t written() const { return bytes.find_last_not_of(kUntouched) + 1; }
  [[nodiscard]] std::string text() const { return bytes.substr(0, bytes.find('\0')); }
};

struct Buffers {
  Buffer proof, signals, message;

  [[nodiscard]] Proof made() const { return {{}, proof.text(), signals.text()}; }
};

// Calls a function that takes these arguments and then the buffers.
template <typename Function, typename... Arguments>
int call(Function function, Buffers& out, Arguments... arguments) {
  return function(arguments..., out.proof.data, out.proof.size_pointer, out.signals.data,
                  out.signals.size_pointer, out.message.data, out.message.size);
}

using Prover = std::unique_ptr<void, decltype(&groth16_prover_destroy)>;

// One way to get from the bytes of a key and a witness to a proof.
struct EntryPoint {
  const char* name;
  int (*prove)(std::string_view zkey, std::string_view wtns, Buffers& out);
};

int prove_and_destroy(void* object, std::string_view wtns, Buffers& out) {
  const Prover prover(object, groth16_prover_destroy);
  return call(groth16_prover_prove, out, object, wtns.data(), wtns.size());
}

const EntryPoint kEntryPoints[] = {
    {"prover",
     [](std::string_view zkey, std::string_view wtns, Buffers& out) {
       return call(groth16_prover, out, zkey.data(), zkey.size(), wtns.data(), wtns.size());
     }},
    {"prover_zkey_file",
     [](std::string_view zkey, std::string_view wtns, Buffers& out) {
       return call(groth16_prover_zkey_file, out, TemporaryFile(zkey).path(), wtns.data(),
                   wtns.size());
     }},
    {"create",
     [](std::string_view zkey, std::string_view wtns, Buffers& out) {
       std::string copy(zkey);
       void* object = nullptr;
       const int code = groth16_prover_create(&object, copy.data(), copy.size(), out.message.data,
                                              out.message.size);
       std::ranges::fill(copy, 'x');
       return code == PROVER_OK ? prove_and_destroy(object, wtns, out) : code;
     }},
    {"create_zkey_file",
     [](std::string_view zkey, std::string_view wtns, Buffers& out) {
       const TemporaryFile file(zkey);
       void* object = nullptr;
       const int code = groth16_prover_create_zkey_file(&object, file.path(), out.message.data,
                                                        out.message.size);
       file.write("");
       return code == PROVER_OK ? prove_and_destroy(object, wtns, out) : code;
     }},
};

class Rapidsnark : public testing::Test {
 protected:
  // Checks that only the error message was written, and that the sizes are unchanged.
  static void expect_only_a_message(const Buffers& after) {
    EXPECT_EQ(after.proof.written() + after.signals.written(), 0U);
    EXPECT_EQ(after.proof.size, Buffer().size);
    EXPECT_EQ(after.signals.size, Buffer().size);
    EXPECT_GT(after.message.text().size(), 0U);
    EXPECT_EQ(after.message.written(), after.message.text().size() + 1);
  }

  const std::string zkey = read(kProduct + "product.zkey");
  const std::string wtns = read(kProduct + "product.wtns");
  Buffers out;
};

class RapidsnarkProof : public Rapidsnark, public testing::WithParamInterface<EntryPoint> {
 protected:
  int prove() { return GetParam().prove(zkey, wtns, out); }
};
INSTANTIATE_TEST_SUITE_P(, RapidsnarkProof, testing::ValuesIn(kEntryPoints),
                         [](const auto& test) { return test.param.name; });

TEST_P(RapidsnarkProof, IsCompactJsonWithAZeroThatTheSizeDoesNotCount) {
  ASSERT_EQ(prove(), PROVER_OK) << out.message.text();
  EXPECT_TRUE(proves_product(out.made()));
  for (const Buffer* buffer : {&out.proof, &out.signals}) {
    EXPECT_EQ(buffer->text(), without_spaces(buffer->text()));
    EXPECT_EQ(buffer->size, buffer->text().size());
    EXPECT_EQ(buffer->written(), buffer->size + 1);
  }
  EXPECT_EQ(out.message.written(), 0U);
}

TEST_P(RapidsnarkProof, FitsTheAdvisedSizeAndTheExactSize) {
  groth16_proof_size(&out.proof.size);
  out.signals.size = sizeof(R"(["178"])");
  ASSERT_EQ(prove(), PROVER_OK) << out.message.text();
  EXPECT_TRUE(proves_product(out.made()));
}

TEST_P(RapidsnarkProof, AShortBufferGetsBothSizesWithTheirZerosAndNoBytes) {
  const std::pair<Size, Size> sizes[] = {{1000, sizeof(R"(["178"])") - 1}, {100, 1000}, {0, 0}};
  for (const auto& [proof_size, signals_size] : sizes) {
    out.proof.size = proof_size;
    out.signals.size = signals_size;
    ASSERT_EQ(prove(), PROVER_ERROR_SHORT_BUFFER);
    EXPECT_THAT(out.proof.size, testing::AllOf(testing::Gt(650U), testing::Le(810U)));
    EXPECT_EQ(out.signals.size, sizeof(R"(["178"])"));
    EXPECT_EQ(out.proof.written() + out.signals.written(), 0U);
    EXPECT_GT(out.message.written(), 1U);
  }
}

// The numbers of the next proof may have more digits.
TEST_P(RapidsnarkProof, FitsTheSizesReturnedForAShortBuffer) {
  for (int i = 0; i < 10; ++i) {
    out.proof.size = out.signals.size = 0;
    ASSERT_EQ(prove(), PROVER_ERROR_SHORT_BUFFER);
    ASSERT_EQ(prove(), PROVER_OK) << out.message.text();
  }
}

TEST_P(RapidsnarkProof, NoPublicSignalsAreAnEmptyList) {
  ASSERT_EQ(GetParam().prove(read(kCount + ".zkey"), read(kCount + ".wtns"), out), PROVER_OK);
  EXPECT_EQ(out.signals.text(), "[]");
}

TEST_P(RapidsnarkProof, AWitnessOfAnotherLengthHasItsOwnCode) {
  EXPECT_EQ(GetParam().prove(zkey, read(kWeigh + ".wtns"), out), PROVER_INVALID_WITNESS_LENGTH);
  expect_only_a_message(out);
}

TEST_P(RapidsnarkProof, BadFilesAndAWrongWitnessAreErrors) {
  std::string wrong = wtns;
  wrong[wrong.size() - 32] ^= 1;
  const std::string_view key = zkey, witness = wtns;
  const std::pair<std::string_view, std::string_view> cases[] = {
      {key, wrong},
      {key, {}},
      {key, witness.substr(0, 30)},
      {key, witness.substr(0, witness.size() - 1)},
      {key, key},
      {{}, witness},
      {key.substr(0, 30), witness},
      {key.substr(0, key.size() - 1), witness},
      {witness, witness}};
  for (const auto& [bad_key, bad_witness] : cases) {
    SCOPED_TRACE(testing::Message() << bad_key.size() << " and " << bad_witness.size() << " bytes");
    Buffers fresh;
    EXPECT_EQ(GetParam().prove(bad_key, bad_witness, fresh), PROVER_ERROR);
    expect_only_a_message(fresh);
  }
}

TEST_P(RapidsnarkProof, AKeyOfAnotherProofSystemIsAnError) {
  EXPECT_EQ(GetParam().prove(read(kProduct + "product_plonk.zkey"), wtns, out), PROVER_ERROR);
  EXPECT_THAT(out.message.text(), testing::HasSubstr("got one for PLONK"));
}

TEST_P(RapidsnarkProof, NullOutputsAreErrors) {
  const std::function<void(Buffers&)> changes[] = {
      [](Buffers& each) { each.proof.data = nullptr; },
      [](Buffers& each) { each.proof.size_pointer = nullptr; },
      [](Buffers& each) { each.signals.data = nullptr; },
      [](Buffers& each) { each.signals.size_pointer = nullptr; }};
  for (const auto& change : changes) {
    Buffers fresh;
    change(fresh);
    EXPECT_EQ(GetParam().prove(zkey, wtns, fresh), PROVER_ERROR);
    expect_only_a_message(fresh);
  }
}

TEST_P(RapidsnarkProof, AMessageIsCutToItsBufferWhichMayBeNull) {
  for (const Size size : {0U, 1U, 5U}) {
    Buffers fresh;
    fresh.message.size = size;
    EXPECT_EQ(GetParam().prove("no key", wtns, fresh), PROVER_ERROR);
    EXPECT_EQ(fresh.message.written(), size);
    EXPECT_TRUE(size == 0 || fresh.message.text().size() == size - 1);
  }
  out.message.data = nullptr;
  EXPECT_EQ(GetParam().prove("no key", wtns, out), PROVER_ERROR);
  EXPECT_EQ(prove(), PROVER_OK);
}

TEST_F(Rapidsnark, HasTheCodesAndTheProofSizeOfRapidsnark) {
  EXPECT_THAT((std::vector{PROVER_OK, PROVER_ERROR, PROVER_ERROR_SHORT_BUFFER,
                           PROVER_INVALID_WITNESS_LENGTH}),
              testing::ElementsAre(0, 1, 2, 3));
  groth16_proof_size(&out.proof.size);
  EXPECT_EQ(out.proof.size, 810U);
}

TEST_F(Rapidsnark, AdvisesFourBytesAnd82ForEachPublicSignal) {
  const std::pair<std::string, Size> cases[] = {
      {zkey, 86}, {piped_through("gzip", zkey), 86}, {read(kCount + ".zkey"), 4}};
  for (const auto& [key, expected] : cases) {
    Size from_bytes = 0, from_file = 0;
    EXPECT_EQ(groth16_public_size_for_zkey_buf(key.data(), key.size(), &from_bytes, nullptr, 0),
              PROVER_OK);
    EXPECT_EQ(groth16_public_size_for_zkey_file(TemporaryFile(key).path(), &from_file, nullptr, 0),
              PROVER_OK);
    EXPECT_EQ(from_bytes, expected);
    EXPECT_EQ(from_file, expected);
  }
}

TEST_F(Rapidsnark, AdvisesNoSizeForATruncatedKey) {
  for (const std::size_t size : {std::size_t{0}, std::size_t{30}, zkey.size() - 1}) {
    Buffers bytes, file;
    EXPECT_EQ(groth16_public_size_for_zkey_buf(zkey.data(), size, &bytes.signals.size,
                                               bytes.message.data, bytes.message.size),
              PROVER_ERROR);
    EXPECT_EQ(
        groth16_public_size_for_zkey_file(TemporaryFile(zkey.substr(0, size)).path(),
                                          &file.signals.size, file.message.data, file.message.size),
        PROVER_ERROR);
    expect_only_a_message(bytes);
    expect_only_a_message(file);
  }
}

TEST_F(Rapidsnark, AMissingFileIsNamed) {
  const char* const path = "missing.zkey";
  Buffers size, created;
  void* object = nullptr;
  EXPECT_EQ(groth16_public_size_for_zkey_file(path, &size.signals.size, size.message.data, 1000),
            PROVER_ERROR);
  EXPECT_EQ(groth16_prover_create_zkey_file(&object, path, created.message.data, 1000),
            PROVER_ERROR);
  EXPECT_EQ(call(groth16_prover_zkey_file, out, path, wtns.data(), wtns.size()), PROVER_ERROR);
  EXPECT_EQ(object, nullptr);
  for (const Buffers* each : {&size, &created, &out}) {
    EXPECT_THAT(each->message.text(), HasSubstr(path));
  }
}

TEST_F(Rapidsnark, NullArgumentsAreErrors) {
  const std::string path = kProduct + "product.zkey";
  void* object = nullptr;
  Size size = 0;
  const std::vector<int> codes = {
      groth16_public_size_for_zkey_buf(nullptr, zkey.size(), &size, nullptr, 0),
      groth16_public_size_for_zkey_buf(zkey.data(), zkey.size(), nullptr, nullptr, 0),
      groth16_public_size_for_zkey_file(nullptr, &size, nullptr, 0),
      groth16_public_size_for_zkey_file(path.c_str(), nullptr, nullptr, 0),
      groth16_prover_create(nullptr, zkey.data(), zkey.size(), nullptr, 0),
      groth16_prover_create(&object, nullptr, zkey.size(), nullptr, 0),
      groth16_prover_create_zkey_file(nullptr, path.c_str(), nullptr, 0),
      groth16_prover_create_zkey_file(&object, nullptr, nullptr, 0),
      call(groth16_prover_prove, out, nullptr, wtns.data(), wtns.size()),
      call(groth16_prover, out, nullptr, zkey.size(), wtns.data(), wtns.size()),
      call(groth16_prover, out, zkey.data(), zkey.size(), nullptr, wtns.size()),
      call(groth16_prover_zkey_file, out, nullptr, wtns.data(), wtns.size())};
  EXPECT_THAT(codes, testing::Each(PROVER_ERROR));
  groth16_proof_size(nullptr);
  groth16_prover_destroy(nullptr);
}

TEST_F(Rapidsnark, AKeyFromAPathUsesOnlyAValidCacheBesideIt) {
  auto caches = wrong_caches();
  caches["valid"] = cache_of(zkey);
  for (const auto& [name, cache] : caches) {
    SCOPED_TRACE(name);
    const KeyWithCache files(zkey, cache);
    Buffers once, loaded;
    ASSERT_EQ(call(groth16_prover_zkey_file, once, files.key.path(), wtns.data(), wtns.size()),
              PROVER_OK);
    EXPECT_TRUE(proves_product(once.made()));

    void* object = nullptr;
    ASSERT_EQ(groth16_prover_create_zkey_file(&object, files.key.path(), nullptr, 0), PROVER_OK);
    // rapidsnark's interface cannot tell whether a cache is in use.
    EXPECT_EQ(static_cast<HeldKey*>(object)->cache->in_use().ok(), name == "valid");
    EXPECT_EQ(prove_and_destroy(object, wtns, loaded), PROVER_OK);
    EXPECT_TRUE(proves_product(loaded.made()));
  }
}

TEST_F(Rapidsnark, VerifiesAProofOrSaysWhyNot) {
  const std::string key = read(kProduct + "verification_key.json");
  const std::string proof = read(kProduct + "proof.json");
  const auto verdict = [&](const char* text, const char* signals) {
    return groth16_verify(text, signals, key.c_str(), out.message.data,
                          static_cast<unsigned>(out.message.size));
  };
  EXPECT_EQ(verdict(proof.c_str(), R"(["179"])"), VERIFIER_INVALID_PROOF);
  EXPECT_NE(out.message.text(), "");
  EXPECT_EQ(verdict(proof.c_str(), R"(["178"])"), VERIFIER_VALID_PROOF);
  EXPECT_EQ(out.message.text(), "");
  // This is 178 plus the prime.
  EXPECT_EQ(
      verdict(
          proof.c_str(),
          R"(["21888242871839275222246405745257275088548364400416034343698204186575808495795"])"),
      VERIFIER_ERROR);
  EXPECT_EQ(verdict(proof.c_str(), R"(["0xb2"])"), VERIFIER_ERROR);
  EXPECT_EQ(groth16_verify_lenient(proof.c_str(), R"(["0xb2"])", key.c_str(), nullptr, 0),
            VERIFIER_VALID_PROOF);
  EXPECT_EQ(verdict("{}", R"(["178"])"), VERIFIER_ERROR);
  EXPECT_EQ(verdict(nullptr, R"(["178"])"), VERIFIER_ERROR);
  EXPECT_EQ(groth16_verify(proof.c_str(), "[]", key.c_str(), nullptr, 0), VERIFIER_INVALID_PROOF);
}

TEST_F(Rapidsnark, CallsNoProofValidUnderAnUnsafeKey) {
  const auto first = open_key(kProduct + "product_0000.zkey");
  const std::string key = export_verification_key(first).bytes;
  const Proof made = prove(first, read(kProduct + "product.wtns"));
  for (auto* function : {groth16_verify, groth16_verify_lenient}) {
    EXPECT_EQ(function(made.proof.c_str(), made.signals.c_str(), key.c_str(), nullptr, 0),
              VERIFIER_ERROR);
  }
}

TEST_F(Rapidsnark, ManyThreadsShareAProverEvenAfterErrors) {
  void* object = nullptr;
  ASSERT_EQ(groth16_prover_create(&object, zkey.data(), zkey.size(), nullptr, 0), PROVER_OK);
  const Prover prover(object, groth16_prover_destroy);
  std::vector<std::jthread> callers;
  for (int i = 0; i < 8; ++i) {
    callers.emplace_back([&] {
      Buffers own;
      EXPECT_EQ(call(groth16_prover_prove, own, object, wtns.data(), Size{30}), PROVER_ERROR);
      EXPECT_EQ(call(groth16_prover_prove, own, object, wtns.data(), wtns.size()), PROVER_OK);
      EXPECT_TRUE(proves_product(own.made()));
    });
  }
}

}  // namespace
}  // namespace zkp::bindings::calls
