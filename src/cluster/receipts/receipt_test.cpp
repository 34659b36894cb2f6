#include "cluster/receipts/receipt.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/crypto/base64.h"
#include "base/os/file.h"
#include "io/certificates/credentials.h"
#include "io/certificates/test_certificates.h"

namespace zkp::cluster {
namespace {

using io::certificates::kWorker;
using testing::HasSubstr;
namespace certificates = io::certificates;

class ReceiptTest : public testing::Test {
 protected:
  // Returns the folder of a worker that has a key for receipts.
  std::filesystem::path worker(const certificates::Identity& identity = kWorker,
                               const certificates::Validity& validity =
                                   certificates::valid_for(certificates::kNodeLifetime)) {
    const std::filesystem::path folder = cluster_.issue(identity);
    EXPECT_TRUE(cluster_.authority().certify_receipts(identity, folder, validity).ok());
    return folder;
  }
  static std::unique_ptr<ReceiptSigner> open(const std::filesystem::path& folder,
                                             const std::string& id = "worker-1") {
    return std::move(ReceiptSigner::open(folder, id)).value();
  }
  base::Result<Receipt> verify(const std::string& receipt) const {
    return verify_receipt(receipt, ca_of(cluster_));
  }
  static std::string ca_of(const certificates::Cluster& cluster) {
    return base::read_file(cluster.folder() / certificates::kCaFile).value();
  }
  static std::string message_of(const base::Result<Receipt>& receipt) {
    return receipt.ok() ? "" : receipt.error().message;
  }

  const base::TemporaryFolder temporary_;
  certificates::Cluster cluster_{temporary_.path() / "ours"};
  const base::Time now_ = base::SystemClock().now();
  const Receipt receipt_{.task = "0190b0a0-0000-7000-8000-000000000001",
                         .circuit = "vote@2",
                         .key = "sha256:00",
                         .worker = "worker-1",
                         .attempt = 3,
                         .started_at = now_ - std::chrono::seconds(2),
                         .finished_at = now_,
                         .result = {{"proof", {{"pi_a", {"1"}}}}, {"public_signals", {"7"}}}};
};

TEST_F(ReceiptTest, SaysWhatTheWorkerHasSigned) {
  const auto read = verify(open(worker())->sign(receipt_));
  ASSERT_TRUE(read.ok()) << read.error().message;
  EXPECT_EQ(read->task, receipt_.task);
  EXPECT_EQ(read->circuit, receipt_.circuit);
  EXPECT_EQ(read->key, receipt_.key);
  EXPECT_EQ(read->worker, receipt_.worker);
  EXPECT_EQ(read->attempt, receipt_.attempt);
  EXPECT_EQ(read->started_at, receipt_.started_at);
  EXPECT_EQ(read->finished_at, receipt_.finished_at);
  EXPECT_EQ(read->result, receipt_.result);
}

TEST_F(ReceiptTest, EachChangedCharacterIsNoticed) {
  const std::string receipt = open(worker())->sign(receipt_);
  for (std::size_t i = 0; i < receipt.size(); ++i) {
    std::string changed = receipt;
    changed[i] = changed[i] == 'A' ? 'B' : 'A';
    EXPECT_FALSE(verify(changed).ok()) << i;
  }
  EXPECT_FALSE(verify("").ok());
  EXPECT_FALSE(verify(receipt.substr(0, receipt.rfind('.'))).ok());
  EXPECT_FALSE(verify(receipt + ".").ok());
}

TEST_F(ReceiptTest, OnlyWorkersOfTheClusterSignReceipts) {
  const std::string receipt = open(worker())->sign(receipt_);
  const certificates::Cluster other(temporary_.path() / "other");
  EXPECT_THAT(message_of(verify_receipt(receipt, ca_of(other))), HasSubstr("not signed by the CA"));

  Receipt of_another = receipt_;
  of_another.worker = "worker-2";
  EXPECT_THAT(message_of(verify(open(worker())->sign(of_another))),
              HasSubstr("worker worker-2 is signed by zkp://worker/worker-1"));
  const auto any = worker({.role = certificates::Role::worker, .id = "worker-*"});
  EXPECT_TRUE(verify(open(any, "worker-2")->sign(of_another)).ok());
}

TEST_F(ReceiptTest, StaysValidWhenTheCertificateHasExpired) {
  const auto folder =
      worker(kWorker, {.begin = now_ - std::chrono::days(9), .end = now_ - std::chrono::days(2)});
  const auto signer = open(folder);
  EXPECT_THAT(message_of(verify(signer->sign(receipt_))), HasSubstr("has expired"));
  // The CA's certificate is checked for the same time, and became valid only an hour ago.
  const auto current = open(worker(
      kWorker, {.begin = now_ - std::chrono::minutes(30), .end = now_ - std::chrono::minutes(10)}));
  Receipt earlier = receipt_;
  earlier.finished_at = now_ - std::chrono::minutes(20);
  EXPECT_EQ(message_of(verify(current->sign(earlier))), "");
  earlier.finished_at = now_ - std::chrono::minutes(40);
  EXPECT_THAT(message_of(verify(current->sign(earlier))), HasSubstr("is not valid yet"));
}

TEST_F(ReceiptTest, TheLengthDependsOnlyOnTheLengthsOfTheValues) {
  const auto signer = open(worker());
  Receipt share = receipt_;
  const std::size_t size = [&] {
    share.result = {{"answer", base::to_base64(base::Bytes(256, 0))}};
    return signer->sign(share).size();
  }();
  for (const int byte : {1, 62, 255}) {
    share.result = {{"answer", base::to_base64(base::Bytes(256, static_cast<std::uint8_t>(byte)))}};
    share.finished_at += std::chrono::milliseconds(997);
    EXPECT_EQ(signer->sign(share).size(), size);
  }
}

TEST_F(ReceiptTest, ARenewedCertificateIsForTheSameKey) {
  const auto folder = worker();
  const auto signer = open(folder);
  const std::string before = signer->sign(receipt_);
  const std::string key = base::read_file(folder / certificates::kReceiptKeyFile).value();
  ASSERT_TRUE(cluster_.authority()
                  .certify_receipts(kWorker, folder, certificates::valid_for(std::chrono::days(9)))
                  .ok());
  EXPECT_EQ(base::read_file(folder / certificates::kReceiptKeyFile).value(), key);
  const std::string after = signer->sign(receipt_);
  EXPECT_NE(after, before);  // The receipt contains the new certificate.
  EXPECT_TRUE(verify(after).ok());
  EXPECT_TRUE(verify(before).ok());
}

TEST_F(ReceiptTest, ALaterFormatIsNamed) {
  const std::string header = base::to_base64url(base::as_bytes(R"({"format": 3})"));
  EXPECT_THAT(verify_receipt(header + "..", "").error().message, HasSubstr("has format 3"));
}

TEST_F(ReceiptTest, ErrorsSayWhichFileIsWrong) {
  const auto folder = worker();
  const auto code_of = [](const auto& result) { return result.error().code; };
  EXPECT_EQ(code_of(ReceiptSigner::open(cluster_.issue(kWorker), "worker-1")),
            base::ErrorCode::not_found);
  const auto other = ReceiptSigner::open(folder, "worker-2");
  EXPECT_THAT(other.error().message, HasSubstr("receipt.crt: want a certificate for the worker"));
  std::filesystem::copy_file(worker() / certificates::kReceiptKeyFile,
                             folder / certificates::kReceiptKeyFile,
                             std::filesystem::copy_options::overwrite_existing);
  EXPECT_THAT(ReceiptSigner::open(folder, "worker-1").error().message,
              HasSubstr("receipt.key: want the Ed25519 key of receipt.crt"));
}

TEST_F(ReceiptTest, TheKeyIsOfNoUseForConnections) {
  const auto folder = worker();
  for (const auto& [from, to] :
       {std::pair{certificates::kReceiptCertificateFile, certificates::kCertificateFile},
        {certificates::kReceiptKeyFile, certificates::kKeyFile}}) {
    std::filesystem::rename(folder / from, folder / to);
  }
  const auto credentials = certificates::read_credentials(folder);
  ASSERT_FALSE(credentials.ok());
  EXPECT_THAT(credentials.error().message, HasSubstr("must not be used for this"));
}

}  // namespace
}  // namespace zkp::cluster
