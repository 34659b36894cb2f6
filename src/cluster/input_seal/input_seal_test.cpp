#include "cluster/input_seal/input_seal.h"

#include <fstream>

#include "base/hex.h"
#include "base/os/system_random.h"
#include "base/os/test_files.h"

namespace zkp::cluster {
namespace {

using base::ErrorCode;
using task::TaskId;

// These keys were made with `openssl genpkey -algorithm X25519` and `openssl pkey -pubout`.
const std::string kPrivatePem =
    "-----BEGIN PRIVATE KEY-----\n"
    "MC4CAQAwBQYDK2VuBCIEIAA/R0o8RAKalp6N1e/Ih12L9qI+6rmD6BRRxRoEvmN7\n"
    "-----END PRIVATE KEY-----\n";
const std::string kPublicPem =
    "-----BEGIN PUBLIC KEY-----\n"
    "MCowBQYDK2VuAyEA8uXBoclPvtEUG9NinH+7QrQ3gpwKBM4v0eCmiHU+bng=\n"
    "-----END PUBLIC KEY-----\n";
// An Ed25519 key, which is for signatures.
const std::string kOtherKindPem =
    "-----BEGIN PRIVATE KEY-----\n"
    "MC4CAQAwBQYDK2VwBCIEIC0rQ5P/psHBoZr4Uz5zsgJmpXxLsUectA3lAb8MNBcn\n"
    "-----END PRIVATE KEY-----\n";

class InputSealTest : public testing::Test {
 protected:
  [[nodiscard]] std::filesystem::path file() const { return folder_.path() / "inputs.pem"; }
  base::Result<InputKeys> read(const std::string& pem) {
    std::ofstream(file()) << pem;
    EXPECT_EQ(::chmod(file().c_str(), 0600), 0);
    return InputKeys::read_file(file());
  }
  InputKeys new_key() {
    std::filesystem::remove(file());
    return InputKeys::from_file(file(), random_).value();
  }

  const base::TemporaryFolder folder_;
  base::SystemRandom random_;
  const InputOwner owner_{TaskId::make(base::from_unix_ms(1), random_), statement::kDefaultProject,
                          "merkle_tree/3,2"};
  const base::Bytes inputs_ = base::to_bytes("secret1");
};

TEST_F(InputSealTest, ALaterFormatIsNamed) {
  const auto opened = new_key().open(owner_, base::as_bytes("zkpseal\4 and the inputs"));
  EXPECT_NE(opened.error().message.find("has format 4"), std::string::npos);
}

TEST_F(InputSealTest, OnlyTheWorkersKeyOpensInputs) {
  const InputKeys keys = new_key();
  const InputSeal seal = keys.seal();
  const base::Bytes sealed = seal.encrypt(owner_, inputs_, random_).value();
  EXPECT_EQ(base::as_text(sealed).find("secret1"), std::string::npos);
  EXPECT_EQ(base::as_text(keys.open(owner_, sealed).value().reveal()), "secret1");
  EXPECT_NE(seal.encrypt(owner_, inputs_, random_).value(), sealed);
  const auto other = new_key().open(owner_, sealed);
  ASSERT_FALSE(other.ok());
  EXPECT_EQ(other.error().code, ErrorCode::not_found);
  EXPECT_NE(other.error().message.find(seal.key_id()), std::string::npos);
}

TEST_F(InputSealTest, RejectsAnotherOwner) {
  const InputKeys keys = new_key();
  const base::Bytes sealed = keys.seal().encrypt(owner_, inputs_, random_).value();
  InputOwner task = owner_, project = owner_, circuit = owner_;
  task.task = TaskId::make(base::from_unix_ms(1), random_);
  project.project = {"other"};
  circuit.circuit = "merkle_tree/3,21";
  for (const InputOwner& other : {task, project, circuit}) {
    const auto opened = keys.open(other, sealed);
    ASSERT_FALSE(opened.ok());
    EXPECT_EQ(opened.error().code, ErrorCode::data_loss);
  }
}

// An attacker who can write to the store or talk to workers could replace the files.
TEST_F(InputSealTest, RejectsOtherFilesOfARegisteredCircuit) {
  const InputKeys keys = new_key();
  InputOwner owner = owner_;
  owner.circuit = "default:vote@1";
  owner.key_digest = "one";
  owner.program_digest = "two";
  const base::Bytes sealed = keys.seal().encrypt(owner, inputs_, random_).value();
  EXPECT_TRUE(keys.open(owner, sealed).ok());
  InputOwner key = owner, program = owner;
  key.key_digest = "two";
  program.program_digest = "";
  for (const InputOwner& other : {key, program}) {
    EXPECT_EQ(keys.open(other, sealed).error().code, ErrorCode::data_loss);
  }
}

TEST_F(InputSealTest, TheKeyOfABuiltInCircuitCanBeMadeLater) {
  const InputKeys keys = new_key();
  const base::Bytes sealed = keys.seal().encrypt(owner_, inputs_, random_).value();
  InputOwner later = owner_;
  later.key_digest = "new";
  EXPECT_TRUE(keys.open(later, sealed).ok());
}

TEST_F(InputSealTest, RejectsChangedBytes) {
  const InputKeys keys = new_key();
  const base::Bytes sealed = keys.seal().encrypt(owner_, inputs_, random_).value();
  for (std::size_t i = 0; i < sealed.size(); ++i) {
    base::Bytes changed = sealed;
    changed[i] ^= 1;
    EXPECT_FALSE(keys.open(owner_, changed).ok()) << i;
    EXPECT_FALSE(keys.open(owner_, base::ByteView(sealed).first(i)).ok()) << i;
  }
}

// During a rotation, the workers have both keys while tasks with the old key wait.
TEST_F(InputSealTest, WorkersAcceptSeveralKeys) {
  const base::Bytes old = new_key().seal().encrypt(owner_, inputs_, random_).value();
  const std::string old_pem = base::read_file(file()).value();
  const base::Bytes current = new_key().seal().encrypt(owner_, inputs_, random_).value();
  const InputKeys both = read(base::read_file(file()).value() + old_pem).value();
  EXPECT_TRUE(both.open(owner_, old).ok());
  EXPECT_TRUE(both.open(owner_, current).ok());
  const auto id_of = [](const base::Bytes& sealed) {
    return base::to_hex(base::ByteView(sealed).first(8));
  };
  EXPECT_EQ(both.key_ids(), (std::vector{id_of(current), id_of(old)}));
}

TEST_F(InputSealTest, ReadsTheFilesOfOpenssl) {
  const InputKeys keys = read(kPrivatePem).value();
  std::ofstream(folder_.path() / "public.pem") << kPublicPem;
  const InputSeal seal = InputSeal::read_file(folder_.path() / "public.pem").value();
  EXPECT_EQ(seal.key_id(), keys.seal().key_id());
  EXPECT_TRUE(keys.open(owner_, seal.encrypt(owner_, inputs_, random_).value()).ok());
  ASSERT_TRUE(keys.seal().write_file(file()).ok());
  EXPECT_EQ(base::read_file(file()).value(), kPublicPem);
}

TEST_F(InputSealTest, RejectsFilesWithoutTheRightKeys) {
  for (const std::string& pem :
       {std::string(), std::string(32, 'k'), kPublicPem, kOtherKindPem, kPrivatePem + kOtherKindPem,
        kPrivatePem + kPrivatePem.substr(0, 70)}) {
    const auto keys = read(pem);
    ASSERT_FALSE(keys.ok()) << pem;
    EXPECT_EQ(keys.error().code, ErrorCode::data_loss) << pem;
    EXPECT_NE(keys.error().message.find(file().native()), std::string::npos);
  }
  for (const std::string& pem : {std::string(), kPrivatePem, kOtherKindPem}) {
    std::ofstream(file()) << pem;
    EXPECT_EQ(InputSeal::read_file(file()).error().code, ErrorCode::data_loss) << pem;
  }
}

TEST_F(InputSealTest, RejectsAPrivateKeyThatOthersCanRead) {
  ASSERT_TRUE(read(kPrivatePem).ok());
  ASSERT_EQ(::chmod(file().c_str(), 0640), 0);
  EXPECT_EQ(InputKeys::read_file(file()).error().code, ErrorCode::failed_precondition);
}

}  // namespace
}  // namespace zkp::cluster
