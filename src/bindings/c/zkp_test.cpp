// Tests the functions of zkp.h for circuits, proofs, verification and errors.
#include <algorithm>
#include <functional>
#include <random>
#include <vector>

#include <gmock/gmock.h>

#include "base/os/pages.h"
#include "bindings/c/test_calls.h"

namespace zkp::bindings::calls {
namespace {

using testing::AnyOf;
using testing::HasSubstr;
using testing::Not;

class Library : public testing::Test {
 protected:
  const std::string zkey = read(kProduct + "product.zkey");
  const std::string wasm = read(kProduct + "product.wasm");
  const std::string wtns = read(kProduct + "product.wtns");
  const std::string verification_key = read(kProduct + "verification_key.json");
  const std::string proof = read(kProduct + "proof.json");
  const std::string signals = read(kProduct + "public.json");
  const Loaded<zkp_key> key = key_from(zkey);
  const Loaded<zkp_program> program = program_from(wasm);
  const Loaded<zkp_verifier> verifier = verifier_from(verification_key);
};

// A read-only copy that ends where unreadable memory begins.
class GuardedCopy {
 public:
  explicit GuardedCopy(std::string_view content) : size_(content.size()) {
    std::ranges::copy(content, pages_ + kHalf - size_);
    EXPECT_TRUE(base::protect_pages(pages_, kHalf, /*is_readable=*/true));
    EXPECT_TRUE(base::protect_pages(pages_ + kHalf, kHalf, /*is_readable=*/false));
  }
  GuardedCopy(const GuardedCopy&) = delete;
  GuardedCopy& operator=(const GuardedCopy&) = delete;

  operator std::string_view() const { return {pages_ + kHalf - size_, size_}; }

 private:
  static constexpr std::size_t kHalf = 1 << 16;
  base::Pages memory_ = base::Pages::reserve(2 * kHalf, "a test").value();
  char* pages_ = reinterpret_cast<char*>(memory_.data());
  std::size_t size_;
};

TEST_F(Library, HasAVersion) {
  EXPECT_THAT(zkp_version(), testing::MatchesRegex(base::kIsWindows ? R"(\d+\.\d+\.\d+)"
                                                                    : R"([0-9]+\.[0-9]+\.[0-9]+)"));
}

TEST_F(Library, ErrorsHaveAReasonAndASubject) {
  EXPECT_EQ(key.blame, " ");
  EXPECT_EQ(open_key(kProduct + "absent.zkey").blame, "missing_file zkey");
  EXPECT_EQ(open_verifier(kProduct + "absent.json").blame, "missing_file verification_key");
  EXPECT_EQ(key_from(zkey.substr(0, 900)).blame, "damaged_file zkey");
  EXPECT_EQ(program_from(zkey).blame, "wrong_file wasm");
  EXPECT_EQ(calculate(program, R"({"x": 1})").blame, "wrong_input inputs");
  EXPECT_EQ(calculate(program, "{").blame, "wrong_input inputs");
  EXPECT_EQ(calculate(nullptr, "{}").blame, "wrong_arguments ");
  std::string wrong = wtns;
  wrong[wrong.size() - 32] ^= 1;
  EXPECT_EQ(prove(key, wrong).blame, "unsatisfied wtns");
  EXPECT_EQ(verify(verifier, proof, R"(["1"])").blame, "invalid_proof proof");
  EXPECT_EQ(verify(verifier, proof, R"(["x"])").blame, "malformed public_signals");
}

TEST_F(Library, TheNumbersOfErrorsNeverChange) {
  EXPECT_THAT((std::vector<int>{ZKP_OK, ZKP_INVALID_ARGUMENT, ZKP_NOT_FOUND, ZKP_IO_ERROR,
                                ZKP_UNSATISFIED, ZKP_INVALID_PROOF, ZKP_CANCELLED,
                                ZKP_LIMIT_EXCEEDED, ZKP_OUT_OF_MEMORY, ZKP_INTERNAL}),
              testing::ElementsAre(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
}

TEST_F(Library, CalculatesTheWitnessOfSnarkjs) {
  EXPECT_EQ(calculate(program, kProductInputs).bytes, wtns);
  EXPECT_EQ(calculate(open_program(kWeigh + ".wasm"), read(kWeigh + ".json")).bytes,
            read(kWeigh + ".wtns"));
}

TEST_F(Library, ExportsTheVerificationKeyOfSnarkjs) {
  EXPECT_EQ(without_spaces(export_verification_key(key).bytes), without_spaces(verification_key));
}

TEST_F(Library, ProvesFromAWitnessAndFromInputs) {
  EXPECT_TRUE(proves_product(prove(key, wtns)));
  EXPECT_TRUE(proves_product(full_prove(key, program, R"({"x": 2, "y": 10})"), 43));
}

TEST_F(Library, ProofsAreRandomAndNameTheirProtocolAndCurve) {
  const std::string first = prove(key, wtns).proof;
  EXPECT_NE(first, prove(key, wtns).proof);
  EXPECT_THAT(without_spaces(first), HasSubstr(R"("protocol":"groth16","curve":"bn128")"));
}

TEST_F(Library, TakesTheProofSystemFromTheKey) {
  for (const std::string name : {"plonk", "fflonk"}) {
    const auto other = open_key(kProduct + "product_" + name + ".zkey");
    const auto other_verifier = open_verifier(kProduct + name + "_verification_key.json");
    const Proof made = full_prove(other, program, kProductInputs);
    EXPECT_EQ(verify(other_verifier, made.proof, made.signals), ZKP_OK);
    EXPECT_EQ(verify(other_verifier, made.proof, R"(["179"])"), ZKP_INVALID_PROOF);
    EXPECT_EQ(verify(other_verifier, proof, signals), ZKP_INVALID_ARGUMENT);
    EXPECT_EQ(verify(verifier, made.proof, made.signals), ZKP_INVALID_ARGUMENT);
  }
}

TEST_F(Library, ProvesWithoutPublicSignals) {
  const auto count = open_key(kCount + ".zkey");
  const Proof made = prove(count, read(kCount + ".wtns"));
  EXPECT_EQ(without_spaces(made.signals), "[]");
  EXPECT_EQ(verify(verifier_from(export_verification_key(count).bytes), made.proof, "[]"), ZKP_OK);
}

TEST_F(Library, TellsAnInvalidProofFromAMalformedOne) {
  EXPECT_EQ(verify(verifier, proof, signals), ZKP_OK);
  EXPECT_EQ(verify(verifier, proof, R"(["179"])"), ZKP_INVALID_PROOF);
  EXPECT_EQ(verify(verifier, full_prove(key, program, R"({"x": 1, "y": 1})").proof, signals),
            ZKP_INVALID_PROOF);
  EXPECT_EQ(verify(verifier, "{}", signals), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(verify(verifier, signals, proof), ZKP_INVALID_ARGUMENT);

  std::string off_the_curve = proof;
  off_the_curve[proof.find("\",") - 1] ^= 1;
  const auto rejected = AnyOf(ZKP_INVALID_PROOF, ZKP_INVALID_ARGUMENT);
  EXPECT_THAT(verify(verifier, off_the_curve, signals).code, rejected);
  for (const char* other :
       {"[]", R"(["178", "0"])",  // The last signal is 178 + r.
        R"(["21888242871839275222246405745257275088548364400416034343698204186575808495795"])"}) {
    EXPECT_THAT(verify(verifier, proof, other).code, rejected) << other;
  }
}

TEST_F(Library, FilesMayChangeOrDisappearAfterLoading) {
  const TemporaryFile key_file(zkey), program_file(wasm), verifier_file(verification_key);
  const auto opened_key = open_key(key_file.path());
  const auto opened_program = open_program(program_file.path());
  const auto opened_verifier = open_verifier(verifier_file.path());
  const auto after = [&](const std::function<void(const TemporaryFile&)>& change) {
    for (const TemporaryFile* file : {&key_file, &program_file, &verifier_file}) change(*file);
    const Proof made = full_prove(opened_key, opened_program, kProductInputs);
    return made == ZKP_OK ? verify(opened_verifier, made.proof, made.signals) : Outcome(made);
  };
  EXPECT_EQ(after([&](auto& file) { file.write(std::string(wasm.size(), 'x')); }), ZKP_OK);
  EXPECT_EQ(after([](auto& file) { file.write(""); }), ZKP_OK);
  EXPECT_EQ(after([](auto& file) { ::unlink(file.path()); }), ZKP_OK);
}

// Each GuardedCopy is unmapped at the end of its line.
TEST_F(Library, ReadsOnlyTheGivenBytesAndKeepsNoPointerToThem) {
  const auto copied_key = key_from(GuardedCopy(zkey));
  const auto copied_program = program_from(GuardedCopy(wasm));
  const auto copied_verifier = verifier_from(GuardedCopy(verification_key));
  EXPECT_EQ(calculate(copied_program, GuardedCopy(kProductInputs)).bytes, wtns);
  EXPECT_TRUE(proves_product(full_prove(copied_key, copied_program, GuardedCopy(kProductInputs))));
  EXPECT_TRUE(proves_product(prove(copied_key, GuardedCopy(wtns))));
  EXPECT_EQ(verify(copied_verifier, GuardedCopy(proof), GuardedCopy(signals)), ZKP_OK);
}

TEST_F(Library, BorrowsAKeyWithoutWritingToIt) {
  const GuardedCopy bytes(zkey);
  const auto borrowed = borrow_key(bytes);
  EXPECT_TRUE(proves_product(prove(borrowed, wtns)));
  EXPECT_EQ(export_verification_key(borrowed).bytes, export_verification_key(key).bytes);
}

TEST_F(Library, BytesNeedNoAlignment) {
  for (const std::size_t offset : {0U, 1U, 2U, 3U, 4U, 7U, 8U, 33U}) {
    const std::string key_bytes = std::string(offset, ' ') + zkey;
    const std::string wtns_bytes = std::string(offset, ' ') + wtns;
    EXPECT_TRUE(proves_product(prove(borrow_key(std::string_view(key_bytes).substr(offset)),
                                     std::string_view(wtns_bytes).substr(offset))))
        << offset;
  }
}

TEST_F(Library, SaysHowMuchMemoryACircuitHolds) {
  EXPECT_GE(zkp_key_memory_bytes(key), zkey.size());
  EXPECT_GT(zkp_program_memory_bytes(program), 0U);
}

TEST_F(Library, ReadsCompressedFilesOnDiskAndInMemory) {
  for (const char* tool : {"gzip", "zstd", "xz", "bzip2"}) {
    SCOPED_TRACE(tool);
    const auto packed = [&](std::string_view content) { return piped_through(tool, content); };
    const std::string packed_key = packed(zkey), packed_program = packed(wasm);
    const std::string packed_verifier = packed(verification_key);
    EXPECT_TRUE(proves_product(prove(key_from(packed_key), packed(wtns))));
    EXPECT_TRUE(proves_product(
        full_prove(borrow_key(packed_key), program_from(packed_program), packed(kProductInputs))));
    EXPECT_TRUE(proves_product(full_prove(open_key(TemporaryFile(packed_key).path()),
                                          open_program(TemporaryFile(packed_program).path()),
                                          kProductInputs)));
    EXPECT_EQ(verify(verifier_from(packed_verifier), packed(proof), packed(signals)), ZKP_OK);
    EXPECT_EQ(verify(open_verifier(TemporaryFile(packed_verifier).path()), proof, signals), ZKP_OK);
    EXPECT_EQ(key_from(packed_key.substr(0, packed_key.size() / 2)), ZKP_INVALID_ARGUMENT);
  }
}

TEST_F(Library, ReadsJsonWithAByteOrderMark) {
  for (const char* encoding : {"UTF-8", "UTF-16LE", "UTF-32BE"}) {
    SCOPED_TRACE(encoding);
    const auto marked = [&](std::string_view json) {
      return piped_through(std::string("iconv -f UTF-8 -t ") + encoding,
                           "\xef\xbb\xbf" + std::string(json));
    };
    EXPECT_EQ(calculate(program, marked(kProductInputs)).bytes, wtns);
    EXPECT_EQ(verify(verifier_from(marked(verification_key)), marked(proof), marked(signals)),
              ZKP_OK);
  }
}

TEST_F(Library, AFileThatCannotBeReadIsNamed) {
  const std::pair<std::string, zkp_code> cases[] = {
      {kProduct + "missing", ZKP_NOT_FOUND},
      {std::string(300, 'x'), base::kIsWindows ? ZKP_NOT_FOUND : ZKP_IO_ERROR},
      {kProduct, ZKP_INVALID_ARGUMENT},
      {kProduct + "README.md", ZKP_INVALID_ARGUMENT}};
  for (const auto& [path, code] : cases) {
    for (const Outcome& outcome :
         std::vector<Outcome>{open_key(path), open_program(path), open_verifier(path)}) {
      EXPECT_EQ(outcome, code) << path;
      EXPECT_THAT(outcome.message, HasSubstr(path));
    }
  }
}

// The standard input belongs to the host.
TEST_F(Library, ADashIsTheNameOfAFile) { EXPECT_EQ(open_key("-"), ZKP_NOT_FOUND); }

TEST_F(Library, RefusesFilesOfAnotherKindOrCircuit) {
  EXPECT_EQ(key_from(wasm), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(borrow_key(wtns), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(program_from(zkey), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(verifier_from(proof), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(prove(key, zkey), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(prove(key, read(kWeigh + ".wtns")), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(full_prove(key, open_program(kWeigh + ".wasm"), read(kWeigh + ".json")),
            ZKP_INVALID_ARGUMENT);
}

constexpr char kSecret[] = "987654321";

TEST_F(Library, RefusesBadInputsWithoutShowingTheirValues) {
  for (std::string inputs :
       {R"({"x": @})", R"({"x": @, "y": 1, "z": @})", R"({"x": [@, @], "y": 1})",
        R"({"x": "@z", "y": 1})", R"({"x": @.5, "y": 1})", R"({"x": "@)", R"({"x": 1 @})",
        R"({"x": @, "x": @, "y": 1})", "[@]", "@"}) {
    while (inputs.find('@') != inputs.npos) inputs.replace(inputs.find('@'), 1, kSecret);
    for (const Outcome& outcome :
         std::vector<Outcome>{calculate(program, inputs), full_prove(key, program, inputs),
                              prove(key, inputs), verifier_from(inputs)}) {
      EXPECT_EQ(outcome, ZKP_INVALID_ARGUMENT) << inputs;
      EXPECT_THAT(outcome.message, Not(HasSubstr(kSecret)));
    }
  }
}

TEST_F(Library, AFailedAssertionIsUnsatisfied) {
  // weigh.wasm logs b.
  const Bytes result = calculate(open_program(kWeigh + ".wasm"),
                                 std::string(R"({"a": [1, 2, 3, 4, 5, 6], "b": )") + kSecret + "}");
  EXPECT_EQ(result, ZKP_UNSATISFIED);
  EXPECT_THAT(result.message, HasSubstr("Range"));
  EXPECT_THAT(result.message, Not(HasSubstr(kSecret)));
}

TEST_F(Library, AWrongWitnessIsUnsatisfied) {
  std::string wrong = calculate(program, std::string(R"({"y": 1, "x": )") + kSecret + "}").bytes;
  ASSERT_EQ(wrong.size(), wtns.size());
  wrong[wrong.size() - 32] ^= 2;
  const Proof result = prove(key, wrong);
  EXPECT_EQ(result, ZKP_UNSATISFIED);
  EXPECT_THAT(result.message, Not(HasSubstr(kSecret)));
}

TEST_F(Library, ATrapIsInternalAndLeavesTheProgramUsable) {
  const auto count = open_program(kCount + ".wasm");
  const Bytes result = calculate(count, R"({"n": 3, "index": 50000000})");
  EXPECT_EQ(result, ZKP_INTERNAL);
  EXPECT_THAT(result.message, Not(HasSubstr("50000000")));
  EXPECT_EQ(calculate(count, R"({"n": 3, "index": 1})").bytes, read(kCount + ".wtns"));
}

TEST_F(Library, FunctionsWithoutAnErrorAcceptNull) {
  EXPECT_EQ(zkp_error_code(nullptr), ZKP_OK);
  EXPECT_STREQ(zkp_error_message(nullptr), "");
  EXPECT_EQ(zkp_buffer_size(nullptr), 0U);
  EXPECT_THAT(zkp_buffer_data(nullptr), AnyOf(testing::IsNull(), testing::StrEq("")));
  EXPECT_EQ(zkp_key_memory_bytes(nullptr), 0U);
  EXPECT_EQ(zkp_program_memory_bytes(nullptr), 0U);
  zkp_job_set_threads(nullptr, 1);
  zkp_job_set_progress(nullptr, nullptr, nullptr);
  zkp_job_set_log(nullptr, nullptr, nullptr);
  zkp_job_set_witness_time_ms(nullptr, 1);
  zkp_job_set_witness_memory(nullptr, 1);
  zkp_job_cancel(nullptr);
  zkp_error_free(nullptr);
  zkp_buffer_free(nullptr);
  zkp_job_free(nullptr);
  zkp_key_free(nullptr);
  zkp_program_free(nullptr);
  zkp_verifier_free(nullptr);
  EXPECT_TRUE(proves_product(full_prove(key, program, kProductInputs))) << "the defaults changed";
}

TEST_F(Library, NullArgumentsAreErrors) {
  Output<zkp_buffer> first, second, third, fourth;
  const char* const inputs = kProductInputs.data();
  const std::size_t size = kProductInputs.size();
  const std::vector<Outcome> outcomes = {
      load<zkp_key>(zkp_key_open, nullptr, nullptr),
      load<zkp_key>(zkp_key_from_memory, nullptr, size, nullptr),
      load<zkp_key>(zkp_key_borrow, nullptr, size, nullptr),
      load<zkp_program>(zkp_program_open, nullptr, nullptr),
      load<zkp_program>(zkp_program_from_memory, nullptr, size, nullptr),
      load<zkp_verifier>(zkp_verifier_open, nullptr),
      load<zkp_verifier>(zkp_verifier_from_memory, nullptr, size),
      load<zkp_buffer>(zkp_calculate_witness, program.handle.get(), nullptr, size, nullptr),
      export_verification_key(nullptr),
      calculate(nullptr, kProductInputs),
      prove(nullptr, wtns),
      prove(key, {}),
      full_prove(nullptr, program, kProductInputs),
      full_prove(key, nullptr, kProductInputs),
      full_prove(key, program, {}),
      verify(nullptr, proof, signals),
      finish(zkp_verify(verifier, nullptr, size, signals.data(), signals.size())),
      finish(zkp_verify(verifier, proof.data(), proof.size(), nullptr, size)),
      // Outputs.
      finish(zkp_job_new(nullptr)),
      finish(zkp_key_open((kProduct + "product.zkey").c_str(), nullptr, nullptr)),
      finish(zkp_key_from_memory(zkey.data(), zkey.size(), nullptr, nullptr)),
      finish(zkp_key_borrow(zkey.data(), zkey.size(), nullptr, nullptr)),
      finish(zkp_key_export_verification_key(key, nullptr)),
      finish(zkp_program_open((kProduct + "product.wasm").c_str(), nullptr, nullptr)),
      finish(zkp_program_from_memory(wasm.data(), wasm.size(), nullptr, nullptr)),
      finish(zkp_verifier_open((kProduct + "verification_key.json").c_str(), nullptr)),
      finish(zkp_verifier_from_memory(verification_key.data(), verification_key.size(), nullptr)),
      finish(zkp_calculate_witness(program, inputs, size, nullptr, nullptr)),
      finish(zkp_prove(key, wtns.data(), wtns.size(), nullptr, &first.pointer, nullptr), first),
      finish(zkp_prove(key, wtns.data(), wtns.size(), nullptr, nullptr, &second.pointer), second),
      finish(zkp_full_prove(key, program, inputs, size, nullptr, &third.pointer, nullptr), third),
      finish(zkp_full_prove(key, program, inputs, size, nullptr, nullptr, &fourth.pointer), fourth),
  };
  EXPECT_THAT(outcomes, testing::Each(ZKP_INVALID_ARGUMENT));
}

// Calls `use` with truncated copies of the file, which it must refuse, and with corrupted copies.
void try_damaged_copies(const std::string& file,
                        const std::function<Outcome(std::string_view)>& use) {
  constexpr int kRounds = 100;
  std::mt19937 random(28);
  for (int round = 0; round < kRounds; ++round) {
    const std::size_t size = round < 30 ? static_cast<std::size_t>(round) : random();
    EXPECT_EQ(use(GuardedCopy(file.substr(0, size % file.size()))), ZKP_INVALID_ARGUMENT)
        << size % file.size() << " bytes";

    // Most sizes and counts are at the start.
    std::string changed = file;
    const std::size_t span = round % 2 == 0 ? file.size() : std::min<std::size_t>(file.size(), 150);
    const std::size_t place = random() % span;
    changed[place] = static_cast<char>(round % 3 == 0 ? 0xff : random());
    EXPECT_NE(use(GuardedCopy(changed)), ZKP_OUT_OF_MEMORY) << "byte " << place;
  }
}

TEST_F(Library, ADamagedKeyGivesAnErrorOrAValidProof) {
  try_damaged_copies(zkey, [&](std::string_view bytes) -> Outcome {
    const auto damaged = borrow_key(bytes);
    if (damaged != ZKP_OK) return damaged;
    const Proof made = prove(damaged, wtns);
    EXPECT_NE(made, ZKP_INTERNAL);
    if (made != ZKP_OK) return made;
    const auto own = verifier_from(export_verification_key(damaged).bytes);
    EXPECT_EQ(verify(own, made.proof, made.signals), ZKP_OK);
    return made;
  });
}

TEST_F(Library, ADamagedWitnessGivesAnErrorOrAValidProof) {
  const auto use = [&](std::string_view bytes) -> Outcome {
    const Proof made = prove(key, bytes);
    EXPECT_THAT(made.code, AnyOf(ZKP_OK, ZKP_INVALID_ARGUMENT, ZKP_UNSATISFIED)) << made;
    EXPECT_TRUE(made != ZKP_OK || proves_product(made));
    return made;
  };
  try_damaged_copies(wtns, use);
  for (const char* tool : {"gzip", "zstd", "xz", "bzip2"})
    try_damaged_copies(piped_through(tool, wtns), use);
}

TEST_F(Library, ADamagedProgramGivesAnErrorOrAValidProof) {
  const auto job = new_job();
  zkp_job_set_witness_time_ms(job, 100);
  try_damaged_copies(wasm, [&](std::string_view bytes) -> Outcome {
    const auto damaged = program_from(bytes, job);
    if (damaged != ZKP_OK) return damaged;
    const Proof made = full_prove(key, damaged, kProductInputs, job);
    EXPECT_TRUE(made != ZKP_OK || verify(verifier, made.proof, made.signals) == ZKP_OK);
    return made;
  });
}

TEST_F(Library, DamagedJsonGivesAnErrorOrAnAnswer) {
  const auto checked = [](const Outcome& outcome) {
    EXPECT_THAT(outcome.code, AnyOf(ZKP_OK, ZKP_INVALID_ARGUMENT, ZKP_INVALID_PROOF)) << outcome;
    return outcome;
  };
  try_damaged_copies(std::string(kProductInputs),
                     [&](auto json) { return checked(calculate(program, json)); });
  try_damaged_copies(proof, [&](auto json) { return checked(verify(verifier, json, signals)); });
  try_damaged_copies(signals, [&](auto json) { return checked(verify(verifier, proof, json)); });
  try_damaged_copies(verification_key, [&](auto json) {
    const auto damaged = verifier_from(json);
    return checked(damaged == ZKP_OK ? verify(damaged, proof, signals) : Outcome(damaged));
  });
}

TEST_F(Library, TellsWhetherAKeyIsUnsafe) {
  EXPECT_EQ(finish(zkp_key_check_safety(key)), ZKP_OK);
  EXPECT_EQ(finish(zkp_verifier_check_safety(verifier)), ZKP_OK);
  EXPECT_EQ(finish(zkp_key_check_safety(nullptr)), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(finish(zkp_verifier_check_safety(nullptr)), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(finish(zkp_key_check_safety(open_key(kCount + ".zkey"))), ZKP_DEVELOPMENT_KEY);

  const auto first = open_key(kProduct + "product_0000.zkey");
  const auto first_verifier = verifier_from(export_verification_key(first).bytes);
  for (const Outcome& outcome :
       {finish(zkp_key_check_safety(first)), finish(zkp_verifier_check_safety(first_verifier))}) {
    EXPECT_EQ(outcome, ZKP_UNSAFE_KEY);
    EXPECT_THAT(outcome.message, HasSubstr("anyone can forge proofs"));
  }
}

}  // namespace
}  // namespace zkp::bindings::calls
