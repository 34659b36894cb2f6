#include <random>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text/rfc3339.h"
#include "io/s3/bucket.h"
#include "io/s3/object_writer.h"
#include "io/s3/test_server.h"

namespace zkp::io::s3 {
namespace {

using namespace std::chrono_literals;
using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;

AccessKey example_credentials(std::string_view token = "") {
  return AccessKey::make("AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", token)
      .value();
}

// The vectors are the examples in Amazon's reference of the S3 API.
TEST(SignatureTest, AgreesWithAmazonsExamples) {
  const AccessKey credentials = example_credentials();
  const Signer signer{credentials, "us-east-1", *base::parse_rfc3339("2013-05-24T00:00:00.000Z")};
  const Fields::value_type host{"host", "examplebucket.s3.amazonaws.com"};
  const auto authorization = [&](Signer::Request request) {
    return signer.signed_headers(std::move(request), {}).at("authorization");
  };
  EXPECT_THAT(authorization({"GET", "/test.txt", {}, {host, {"range", "bytes=0-9"}}}),
              EndsWith("f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"));
  EXPECT_THAT(authorization({"GET", "/", {{"lifecycle", ""}}, {host}}),
              EndsWith("fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543"));
  EXPECT_THAT(authorization({"GET", "/", {{"prefix", "J"}, {"max-keys", "2"}}, {host}}),
              EndsWith("34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"));
  EXPECT_THAT(signer.signed_query({"GET", "/test.txt", {}, {host}}, 24h),
              EndsWith("aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404"));
}

TEST(SignatureTest, ASessionTokenIsSigned) {
  const AccessKey credentials = example_credentials("a+b/c=");
  const Signer signer{credentials, "us-east-1", {}};
  const Fields headers = signer.signed_headers({"GET", "/", {}, {{"host", "s3"}}}, {});
  EXPECT_EQ(headers.at("x-amz-security-token"), "a+b/c=");
  EXPECT_THAT(headers.at("authorization"), HasSubstr("x-amz-date;x-amz-security-token,"));
  EXPECT_THAT(signer.signed_query({"GET", "/", {}, {{"host", "s3"}}}, 1s),
              HasSubstr("&X-Amz-Security-Token=a%2Bb%2Fc%3D&X-Amz-SignedHeaders"));
}

TEST(CredentialsTest, OnlyTheDefaultProfileIsRead) {
  const auto read = AccessKey::parse(
      "[default]\r\n# aws_access_key_id = old\r\naws_access_key_id=id\r\n aws_secret_access_key = "
      "a=b \r\n[other]\naws_access_key_id = other\naws_session_token = other");
  EXPECT_EQ(read->key_id, "id");
  EXPECT_EQ(base::as_text(read->secret_key.reveal()), "a=b");
  EXPECT_TRUE(read->session_token.empty());
  EXPECT_TRUE(AccessKey::parse("AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=secret").ok());
  EXPECT_FALSE(AccessKey::parse("aws_access_key_id = id").ok());
  EXPECT_FALSE(AccessKey::make("id", "secret", "token\r\nHost: other").ok());
}

TEST(AddressTest, BothStylesAreUnderstood) {
  const Address amazon = *Address::parse("https://Zkp.s3.eu-west-1.amazonaws.com:443/a/b/");
  EXPECT_EQ(amazon.url(), "https://zkp.s3.eu-west-1.amazonaws.com/a/b");
  EXPECT_EQ(amazon.host_and_port(), "zkp.s3.eu-west-1.amazonaws.com:443");
  EXPECT_EQ(amazon.likely_region(), "eu-west-1");
  EXPECT_TRUE(amazon.seems_virtual_host());
  EXPECT_EQ(Address::parse("https://zkp.s3.amazonaws.com")->likely_region(), "us-east-1");
  EXPECT_FALSE(Address::parse("https://s3.eu-west-1.amazonaws.com/zkp")->seems_virtual_host());
  EXPECT_EQ(Address::parse("http://[::1]:8333/zkp")->host_header(), "[::1]:8333");
  EXPECT_EQ(Address::parse("http://[::1]/zkp")->port, 80U);
  for (const char* url : {"", "s3://zkp", "http://", "http:///zkp", "http://h:0/b", "http://h:/b",
                          "http://h:65536/b", "http://u:p@h/b", "http://h/b?q", "http://h/b/../c",
                          "http://h//b", "http://h/a b", "http://::1/b"}) {
    EXPECT_FALSE(Address::parse(url).ok()) << url;
  }
}

TEST(AddressTest, TheStylesOfKnownProvidersAreGuessed) {
  for (const std::string host : {"storage.googleapis.com", "account.r2.cloudflarestorage.com",
                                 "fra1.digitaloceanspaces.com"}) {
    EXPECT_FALSE(Address::parse("https://" + host + "/zkp/production")->seems_virtual_host())
        << host;
    EXPECT_TRUE(Address::parse("https://zkp." + host + "/production")->seems_virtual_host())
        << host;
  }
  const Address endpoint =
      *Address::parse("https://bucket.vpce-1.s3.eu-west-1.vpce.amazonaws.com/zkp");
  EXPECT_FALSE(endpoint.seems_virtual_host());
  EXPECT_EQ(endpoint.likely_region(), "eu-west-1");
}

TEST(XmlTest, ReadsAnswersAndRefusesTheRest) {
  EXPECT_EQ(
      parse_xml(" \n<?xml version='1.0'?><s:A xmlns:s='x'><B>&lt;&#34;</B></s:A>")->text_of("B"),
      "<\"");
  std::string deep;
  for (int i = 0; i < 100'000; ++i) deep += "<a>";
  for (const std::string& text :
       {std::string(), std::string("<A><B></A>"), deep, std::string("<!DOCTYPE A []><A/>")}) {
    EXPECT_FALSE(parse_xml(text));
  }
}

TEST(RefusalTest, NamesTheCause) {
  const auto refusal = [](long status, const std::string& content, base::Time date = {}) {
    return *find_refusal({.status = status, .body = "<Error>" + content + "</Error>", .date = date},
                         {});
  };
  EXPECT_THAT(
      refusal(400, "<Code>AuthorizationHeaderMalformed</Code><Region>eu-west-1</Region>").cause,
      HasSubstr("in the region eu-west-1"));
  EXPECT_THAT(refusal(301, "<Code>PermanentRedirect</Code>").cause, HasSubstr("another region"));
  EXPECT_THAT(refusal(403, "<Code>AccessDenied</Code>", base::Time(1h)).cause,
              HasSubstr("differ by 3600 s"));
  EXPECT_EQ(refusal(403, "<Code>AccessDenied</Code><Message>a link</Message>").cause,
            "access is denied (status 403, AccessDenied)");
  EXPECT_FALSE(refusal(404, "<Code>NoSuchBucket</Code>").is_transient);
  EXPECT_TRUE(refusal(200, "<Code>InternalError</Code>").is_transient);
  EXPECT_THAT(refusal(500, "<Code>two\nlines</Code>").cause, testing::Not(HasSubstr("lines")));
  EXPECT_FALSE(find_refusal({.status = 200, .body = "<ListBucketResult/>"}, {}));
}

class BucketTest : public testing::Test {
 protected:
  Bucket open(const std::string& path, bool is_virtual_host = false, bool is_guess = false) {
    return Bucket({.endpoint = *Endpoint::open({*Address::parse(server_.url() + path)}),
                   .is_virtual_host = is_virtual_host,
                   .is_style_guessed = is_guess,
                   .region = "us-east-1",
                   .credentials = std::make_shared<GivenCredentials>(
                       [] { return std::make_shared<AccessKey>(example_credentials()); }),
                   .first_backoff = 0ms});
  }

  ScriptedServer server_;
};

TEST_F(BucketTest, OnlyTransientFailuresAreRetried) {
  Bucket bucket = open("/zkp");
  for (const int status : {503, 500, 200, 403, 500, 500, 500}) server_.answer(status, "");
  EXPECT_TRUE(bucket.put("a", {}).ok());
  EXPECT_THAT(bucket.put("a", {}).error().message, HasSubstr("denied"));
  EXPECT_TRUE(is_storage_error(bucket.put("a", {}).error()));
  EXPECT_EQ(server_.requests().size(), 7U);
}

TEST_F(BucketTest, AProbeCorrectsAGuessedStyle) {
  const std::string no_such_key = "<Error><Code>NoSuchKey</Code></Error>";
  server_.answer(404, no_such_key);
  EXPECT_THAT(open("/production").probe().error().message, HasSubstr("--s3-style"));

  Bucket bucket = open("/production", false, true);
  server_.answer(404, no_such_key);
  for (int i = 0; i < 2; ++i) server_.answer(200, "<ListBucketResult/>");
  EXPECT_TRUE(bucket.probe().ok());
  EXPECT_TRUE(bucket.first_keys("a").ok());
  EXPECT_THAT(server_.requests().back(),
              StartsWith("GET /?delimiter=%2F&list-type=2&prefix=production%2Fa "));
}

TEST_F(BucketTest, ListsFollowTheirPages) {
  Bucket bucket = open("/prefix", true);
  const std::string first_uploads =
      "<ListMultipartUploadsResult><Upload><Key>prefix/a</Key><UploadId>1</UploadId></Upload>"
      "<Upload><Key>prefix/other/b</Key></Upload><IsTruncated>true</IsTruncated>"
      "<NextKeyMarker>k</NextKeyMarker><NextUploadIdMarker>+</NextUploadIdMarker>"
      "</ListMultipartUploadsResult>";
  server_.answer(200, first_uploads);
  server_.answer(200, "<ListMultipartUploadsResult/>");
  EXPECT_EQ(bucket.unfinished("")->size(), 1U);
  EXPECT_THAT(server_.requests().back(),
              StartsWith("GET /?key-marker=k&prefix=prefix%2F&upload-id-marker=%2B&uploads= "));
  for (int i = 0; i < 2; ++i) server_.answer(200, first_uploads);
  EXPECT_THAT(bucket.unfinished("").error().message, HasSubstr("repeats a page"));
}

TEST_F(BucketTest, ACompletionCountsOnlyIfTheObjectIsThere) {
  Bucket bucket = open("/zkp");
  server_.answer(200,
                 "<InitiateMultipartUploadResult><UploadId>1</UploadId>"
                 "</InitiateMultipartUploadResult>");
  for (int part = 0; part < 2; ++part) server_.answer(200, "");
  server_.answer(200, "  <Error><Code>InternalError</Code></Error>");
  server_.answer(404, "<Error><Code>NoSuchUpload</Code></Error>");
  server_.answer(404, "");
  ObjectWriter writer(bucket, "a");
  ASSERT_TRUE(writer.append(base::Bytes(ObjectWriter::kPartBytes + 1)).ok());
  EXPECT_THAT(writer.finish().error().message, HasSubstr("has 0 bytes, want 8388609"));
}

TEST_F(BucketTest, AReaderGetsRightBytesWhereverTheAnswersAreCutOrWrong) {
  Bucket bucket = open("/zkp");
  std::mt19937 random(32);  // NOLINT(cert-msc*): repeatable
  for (const std::size_t size :
       {std::size_t{1}, kBlockBytes, kBlockBytes + 1, 3 * kBlockBytes - 1}) {
    std::string object(size, ' ');
    for (char& byte : object) byte = static_cast<char>(random());
    BlockDigests digests;
    digests.update(base::as_bytes(object));
    const base::Bytes all = digests.finish();

    const std::size_t begin = random() % size;
    std::size_t next = begin - begin % kBlockBytes;
    const std::size_t cut = random() % (size - next);
    server_.answer(206, object.substr(next, cut), size - next);
    next += cut - cut % kBlockBytes;
    std::string wrong = object.substr(next);
    const std::size_t place = random() % wrong.size();
    wrong[place] ^= 1;
    server_.answer(206, wrong);
    server_.answer(206, object.substr(next + place - place % kBlockBytes));

    std::string read;
    const auto collect = [&](base::ByteView piece) {
      read += base::as_text(piece);
      return base::Status();
    };
    EXPECT_TRUE(bucket.read({"a", "", begin, size, digests_from(begin, all)}, collect).ok());
    EXPECT_TRUE(read == object.substr(begin)) << size;
  }
}

}  // namespace
}  // namespace zkp::io::s3
