#include <atomic>
#include <functional>
#include <mutex>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/crypto/base64.h"
#include "base/os/system_random.h"
#include "cluster/client/private_proving/canary.h"
#include "cluster/client/private_proving/prove_privately.h"
#include "cluster/receipts/receipt.h"
#include "io/certificates/test_certificates.h"
#include "io/http/server.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/private_proving/test_operators.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::cluster::client {
namespace {

namespace certificates = io::certificates;
namespace groth16 = prover::systems::groth16;
namespace http = io::http;
namespace circom = prover::circom;
namespace private_proving = prover::systems::groth16::private_proving;
using base::SecretBytes;
using testing::HasSubstr;

constexpr const char* kTask = "0190b0a0-0000-7000-8000-000000000001";

// Says what an operator does with a share.
enum class Behaviour { honest, wrong_answer, wrong_receipt, no_receipt, fails, never_ends };

// Imitates the network of one operator, as a client sees it.
class TestOperator {
 public:
  TestOperator(std::string name, const std::filesystem::path& folder, const KnownKey& key)
      : name_(std::move(name)), key_(key), cluster_(folder) {
    random_.fill(secret_);
    const certificates::Validity validity = certificates::valid_for(std::chrono::days(1));
    EXPECT_TRUE(cluster_.authority()
                    .certify_receipts(certificates::kWorker, cluster_.folder(), validity)
                    .ok());
    signer_ = std::move(ReceiptSigner::open(cluster_.folder(), "worker-1")).value();
    http::Router router;
    router.add(
        "POST", "/api/v1/proof",
        [this](const http::Request& request) -> http::Awaitable<base::Result<http::Response>> {
          const std::lock_guard lock(mutex_);
          result_ = answer(request.body);
          co_return reply({{"task_id", kTask}});
        });
    router.add("GET", "/api/v1/proof/{id}",
               [this](const http::Request&) -> http::Awaitable<base::Result<http::Response>> {
                 const std::lock_guard lock(mutex_);
                 polled = true;
                 if (!may_end()) co_return reply({{"status", "running"}});
                 if (!malformed_response.empty())
                   co_return http::Response{.status = 200, .body = malformed_response};
                 co_return reply(result_);
               });
    router.add("DELETE", "/api/v1/proof/{id}",
               [this](const http::Request&) -> http::Awaitable<base::Result<http::Response>> {
                 ++cancelled;
                 co_return reply({{"status", "cancelled"}});
               });
    server_ = http::Server::start({.listen = "127.0.0.1:0"}, std::move(router), random_).value();
  }

  Operator client() const {
    return {name_, ApiClient::open({.url = "http://" + server_->address()}).value(), keys().seal(),
            ca()};
  }
  std::string ca() const {
    return base::read_file(cluster_.folder() / certificates::kCaFile).value();
  }

  std::atomic<Behaviour> behaviour = Behaviour::honest;
  std::string malformed_response;  // If set, it is sent in place of the task.
  std::function<bool()> may_end = [] { return true; };
  std::atomic<bool> polled = false;  // Once it is true, the client knows its task.
  std::atomic<int> cancelled = 0;

 private:
  static http::Response reply(const nlohmann::json& body) {
    return {.status = 200, .body = body.dump()};
  }
  InputKeys keys() const {
    std::vector<SecretBytes> keys;
    keys.push_back(SecretBytes::copy_of(secret_));
    return InputKeys(std::move(keys));
  }

  // Returns the finished task for a request with the parts `task` and `share`.
  nlohmann::json answer(std::string_view body) {
    if (behaviour == Behaviour::fails) {
      return {{"status", "failed"}, {"error", {{"message", "out of order"}}}};
    }
    if (behaviour == Behaviour::never_ends) return {{"status", "running"}};
    const std::string_view part = body.substr(body.find("name=\"share\""));
    const std::size_t begin = part.find("\r\n\r\n") + 4;
    const std::string_view sealed = part.substr(begin, part.rfind("\r\n--") - begin);
    const base::Sha256Digest zkey = base::sha256(key_.file.bytes());
    auto opened = keys().open_share(zkey, base::as_bytes(sealed), base::SystemClock().now());
    EXPECT_TRUE(opened.ok());
    SecretBytes points = right(opened->share.reveal());
    const base::Time now = base::SystemClock().now();
    Receipt receipt{.task = kTask,
                    .circuit = "product@1",
                    .key = base::digest_name(zkey),
                    .worker = "worker-1",
                    .attempt = 1,
                    .started_at = now,
                    .finished_at = now};
    const auto state = [&] {
      receipt.result = {{"share", base::digest_name(base::sha256(opened->share.reveal()))},
                        {"answer", base::to_base64(points.reveal())}};
    };
    state();
    if (behaviour == Behaviour::wrong_answer || behaviour == Behaviour::wrong_receipt) {
      points = right(SecretBytes(opened->share.size()).reveal());  // The share is wrong.
    }
    if (behaviour == Behaviour::wrong_answer) state();
    base::Bytes plain(points.reveal().begin(), points.reveal().end());
    if (behaviour != Behaviour::no_receipt) {
      const std::string text = signer_->sign(receipt);
      plain.insert(plain.end(), text.begin(), text.end());
    }
    const base::Bytes reply = base::hpke_seal_reply(opened->answer_key, plain, random_);
    return {{"status", "completed"}, {"result", {{"answer", base::to_base64(reply)}}}};
  }
  SecretBytes right(base::ByteView share) {
    return right_answer(key_, share, groth16::kernels(), random_).value();
  }

  const std::string name_;
  const KnownKey& key_;
  base::SystemRandom random_;
  base::Bytes secret_ = base::Bytes(base::kHpkeKeyBytes);
  certificates::Cluster cluster_;
  std::unique_ptr<ReceiptSigner> signer_;
  std::mutex mutex_;
  nlohmann::json result_;
  std::unique_ptr<http::Server> server_;
};

class PrivateProvingTest : public testing::Test {
 protected:
  std::string write(const char* name, base::ByteView content) {
    const std::filesystem::path file = folder_.path() / name;
    EXPECT_TRUE(base::write_file(file, content).ok());
    return file.native();
  }
  Operators operators() {
    Operators all;
    for (TestOperator* op : {&ada_, &bob_, &eve_}) all.operators.push_back(op->client());
    all.circuit = {
        .wasm = "",
        .r1cs = write("r1cs", circom::write_r1cs(product_.system)),
        .verification_key = write(
            "vk.json", base::as_bytes(groth16::write_verification_key_json(proving_.verifying))),
        .zkey = digest_};
    return all;
  }
  // The timeout is longer than the limit for a test, so it never takes effect.
  base::Result<PrivateProof> prove() {
    return prove_privately(operators(), product_.witness, {.random = random_, .timeout_s = 3600});
  }

  const base::TemporaryFolder folder_;
  base::SystemRandom random_;
  const groth16::Instance product_ = private_proving::six_times_seven();
  const groth16::ProvingKey proving_ = groth16::key_of(product_.system);
  const base::Bytes zkey_ = groth16::write_zkey(proving_);
  const base::Sha256Digest digest_ = base::sha256(zkey_);
  const std::string zkey_file_ = write("zkey", zkey_);
  const KnownKey key_ = KnownKey::open(zkey_file_, base::digest_name(digest_)).value();
  TestOperator ada_{"ada", folder_.path() / "ada", key_};
  TestOperator bob_{"bob", folder_.path() / "bob", key_};
  TestOperator eve_{"eve", folder_.path() / "eve", key_};
};

TEST_F(PrivateProvingTest, GivesAProofAndTheReceiptsOfAllOperators) {
  const auto made = prove();
  ASSERT_TRUE(made.ok()) << made.error().message;
  const auto proof = groth16::read_proof_json(made->proof.proof_json).value();
  const auto signals = groth16::read_public_json(made->proof.public_signals_json).value();
  EXPECT_TRUE(groth16::verify(proving_.verifying, signals, proof).valid);
  ASSERT_EQ(made->receipts.size(), 3U);
  const std::array cas{ada_.ca(), bob_.ca(), eve_.ca()};
  for (std::size_t i = 0; i < 3; ++i) {
    ASSERT_TRUE(made->receipts[i].ok()) << made->receipts[i].error().message;
    EXPECT_TRUE(verify_receipt(*made->receipts[i], cas[i]).ok());
  }
}

TEST_F(PrivateProvingTest, WithoutAReceiptTheProofIsValidAllTheSame) {
  ada_.behaviour = Behaviour::no_receipt;
  const auto made = prove();
  ASSERT_TRUE(made.ok()) << made.error().message;
  EXPECT_THAT(made->receipts[0].error().message, HasSubstr("signs no receipts"));
  EXPECT_TRUE(made->receipts[1].ok());
}

TEST_F(PrivateProvingTest, AWrongAnswerOrAFailureGivesNoProof) {
  eve_.behaviour = Behaviour::wrong_answer;
  EXPECT_EQ(prove().error().code, base::ErrorCode::data_loss);
  eve_.behaviour = Behaviour::fails;
  EXPECT_EQ(prove().error().message, "operator eve: its task is failed: out of order");
}

TEST_F(PrivateProvingTest, AFailureCancelsTheTasksOfTheOthers) {
  ada_.behaviour = bob_.behaviour = Behaviour::never_ends;
  eve_.behaviour = Behaviour::fails;
  eve_.may_end = [this] { return ada_.polled && bob_.polled; };
  EXPECT_EQ(prove().error().message, "operator eve: its task is failed: out of order");
  EXPECT_EQ(ada_.cancelled, 1);
  EXPECT_EQ(bob_.cancelled, 1);
  EXPECT_EQ(eve_.cancelled, 0);
}

TEST_F(PrivateProvingTest, MalformedResponsesAreErrors) {
  for (const char* response :
       {" ", "[]", "7", "{}", R"({"status": 7})", R"({"status": "completed"})",
        R"({"status": "completed", "result": []})",
        R"({"status": "completed", "result": {"answer": 7}})",
        R"({"status": "completed", "result": {"answer": "AAAA"}})",
        R"({"status": "failed", "error": "x"})"}) {
    eve_.malformed_response = response;
    EXPECT_FALSE(prove().ok()) << response;
  }
}

TEST_F(PrivateProvingTest, CanariesFindTheOperatorThatAnswersWrongly) {
  const auto send = [&] {
    return send_canaries(operators(), key_, groth16::kernels(),
                         {.random = random_, .timeout_s = 60})
        .value();
  };
  const auto verdicts = [](const std::vector<Canary>& canaries) {
    return std::array{canaries[0].is_right, canaries[1].is_right, canaries[2].is_right};
  };
  EXPECT_THAT(verdicts(send()), testing::ElementsAre(true, true, true));

  bob_.behaviour = Behaviour::wrong_answer;
  const auto canaries = send();
  EXPECT_THAT(verdicts(canaries), testing::ElementsAre(true, false, true));
  // Anybody can check the evidence, which is the share and what bob has signed.
  const auto& receipt = canaries[1].answer->receipt;
  ASSERT_TRUE(receipt.ok()) << receipt.error().message;
  const Receipt signed_by_bob = verify_receipt(*receipt, bob_.ca()).value();
  const base::ByteView share = canaries[1].share.reveal();
  EXPECT_EQ(signed_by_bob.result["share"], base::digest_name(base::sha256(share)));
  const auto right = right_answer(key_, share, groth16::kernels(), random_).value();
  EXPECT_NE(signed_by_bob.result["answer"], base::to_base64(right.reveal()));

  // An operator that signs one answer and sends another has no valid receipt.
  bob_.behaviour = Behaviour::wrong_receipt;
  EXPECT_THAT(send()[1].answer->receipt.error().message, HasSubstr("for another share or answer"));
  bob_.behaviour = Behaviour::fails;
  const auto failed = send();
  EXPECT_THAT(verdicts(failed), testing::ElementsAre(true, false, true));
  EXPECT_FALSE(failed[1].answer.ok());
}

TEST_F(PrivateProvingTest, OnlyTheKeyWithTheDigestIsUsed) {
  const std::string other = base::digest_name(base::sha256({}));
  EXPECT_THAT(KnownKey::open(zkey_file_, other).error().message,
              HasSubstr("want the key " + other));
}

}  // namespace
}  // namespace zkp::cluster::client
