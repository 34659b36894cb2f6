#include "io/s3/bucket.h"

#include <array>

#include <fmt/format.h>
#include <openssl/evp.h>

#include "base/crypto/base64.h"
#include "base/os/system_random.h"
#include "base/pause.h"

namespace zkp::io::s3 {
namespace {

constexpr const char* kMarker = "/.zkp/owner";
constexpr unsigned kTries = 3;
constexpr std::chrono::minutes kLinkLifetime{5};  // A presigned URL is valid for this long.
// signed_query() waits only this long for credentials, as its caller also serves other files.
constexpr std::chrono::seconds kMaxWaitForLink{1};
constexpr unsigned kCompletionTimeoutFactor = 30;  // S3 can take minutes to join the parts.

// Not all servers check the body against the signed hash, but all check it against Content-MD5.
void add_content_md5(base::ByteView body, Fields& headers) {
  std::array<std::uint8_t, 16> md5{};
  if (EVP_Digest(body.data(), body.size(), md5.data(), nullptr, EVP_md5(), nullptr) == 1) {
    headers["content-md5"] = base::to_base64(md5);
  }
}

}  // namespace

Bucket::Bucket(Options options)
    : options_(std::move(options)),
      is_virtual_host_(options_.is_virtual_host),
      is_style_guessed_(options_.is_style_guessed && !endpoint().address().path.empty()) {
  ZKP_ASSERT(is_virtual_host_ || !endpoint().address().path.empty());
}

// A host name does not show where the bucket's name ends, so it is cut at the first dot.
std::string Bucket::place() const {
  const Layout names = layout();
  const std::string& host = endpoint().address().host;
  const std::string bucket =
      names.bucket_path == "/" ? host.substr(0, host.find('.')) : names.bucket_path.substr(1);
  return bucket + '/' + names.prefix;
}

base::Result<std::string> Bucket::signed_query(const Address& address,
                                               const std::string& key) const {
  ZKP_TRY(const auto credentials,
          options_.credentials->current(kMaxWaitForLink, stop_.get_token()));
  return sign_link(*credentials, address, key);
}

std::string Bucket::sign_link(const AccessKey& credentials, const Address& address,
                              const std::string& key) const {
  return Signer{credentials, options_.region, base::SystemClock().now()}.signed_query(
      {"GET", address.path + '/' + key, {}, {{"host", address.host_header()}}}, kLinkLifetime);
}

base::Status Bucket::read(Download wanted, const Sink& sink) {
  wanted.stop = stop_.get_token();
  for (unsigned failures = 1;; ++failures) {
    std::uint64_t taken = 0;
    const Sink counting = [&](base::ByteView piece) {
      taken += piece.size();
      return sink(piece);
    };
    const auto request = [&](const AccessKey& credentials, Refusal& refused) {
      wanted.signed_query = sign_link(credentials, endpoint().address(), wanted.key);
      return download(*options_.endpoint, wanted, counting, &refused);
    };
    bool is_transient = true;  // A download is repeated in any case.
    base::Status status = with_credentials(request, is_transient);
    if (status.ok() || !is_storage_error(status.error())) return status;
    if (taken > 0) failures = 1;
    if (!pause_after(failures)) return status;
    wanted.block_digests = digests_from(wanted.begin % kBlockBytes + taken, wanted.block_digests);
    wanted.begin += taken;
  }
}

base::Result<std::optional<std::uint64_t>> Bucket::size_bytes(const std::string& key) {
  ZKP_TRY(const Answer answer, call({.method = "HEAD", .path = path_of(key)}));
  std::optional<std::uint64_t> size;
  if (answer.response.status != 404) {
    size = static_cast<std::uint64_t>(answer.response.content_length);
  }
  return size;
}

base::Status Bucket::put(const std::string& key, base::ByteView bytes) {
  ZKP_CHECK(call({.method = "PUT", .path = path_of(key), .body = bytes}));
  return {};
}

base::Status Bucket::remove(const std::string& key) {
  ZKP_CHECK(call({.method = "DELETE", .path = path_of(key), .ignored_code = "NoSuchKey"}));
  return {};
}

base::Result<std::string> Bucket::read_marker() {
  ZKP_TRY(Answer answer, call({.method = "GET",
                               .path = endpoint().address().path + kMarker,
                               .ignored_code = "NoSuchKey"}));
  return answer.response.status == 404 ? std::string() : std::move(answer.response.body);
}

base::Status Bucket::write_marker(const std::string& text) {
  ZKP_CHECK(call({.method = "PUT",
                  .path = endpoint().address().path + kMarker,
                  .body = base::as_bytes(text)}));
  return {};
}

base::Result<Bucket::Multipart> Bucket::begin(const std::string& key) {
  ZKP_TRY(const Answer answer, call({.method = "POST",
                                     .path = path_of(key),
                                     .query = {{"uploads", ""}},
                                     .answer = "InitiateMultipartUploadResult"}));
  Multipart upload{key, answer.xml.text_of("UploadId")};
  if (upload.id.empty()) return storage_error("it gives a multipart upload no id");
  return upload;
}

base::Result<std::string> Bucket::put_part(const Multipart& upload, std::size_t number,
                                           base::ByteView bytes) {
  ZKP_TRY(Answer answer,
          call({.method = "PUT",
                .path = path_of(upload.key),
                .query = {{"partNumber", std::to_string(number)}, {"uploadId", upload.id}},
                .body = bytes}));
  return std::move(answer.response.etag);
}

// If the answer to the first try was lost, the second try finds no upload. So the caller must look
// at the object to know whether the upload succeeded.
base::Status Bucket::complete(const Multipart& upload, const std::vector<std::string>& etags) {
  std::string xml = R"(<CompleteMultipartUpload xmlns="http://s3.amazonaws.com/doc/2006-03-01/">)";
  for (std::size_t i = 0; i < etags.size(); ++i) {
    xml += fmt::format("<Part><PartNumber>{}</PartNumber><ETag>{}</ETag></Part>", i + 1,
                       xml_text(etags[i]));
  }
  xml += "</CompleteMultipartUpload>";
  ZKP_CHECK(call({.method = "POST",
                  .path = path_of(upload.key),
                  .query = {{"uploadId", upload.id}},
                  .body = base::as_bytes(xml),
                  .answer = "CompleteMultipartUploadResult",
                  .ignored_code = "NoSuchUpload",
                  .timeout_factor = kCompletionTimeoutFactor}));
  return {};
}

base::Status Bucket::abort(const std::string& key) {
  ZKP_TRY(const std::vector<Multipart> uploads, unfinished(key));
  for (const Multipart& upload : uploads) {
    if (upload.key != key) continue;
    ZKP_CHECK(call({.method = "DELETE",
                    .path = path_of(key),
                    .query = {{"uploadId", upload.id}},
                    .ignored_code = "NoSuchUpload"}));
  }
  return {};
}

base::Result<std::vector<Bucket::Multipart>> Bucket::unfinished(const std::string& key_start) {
  const std::string prefix = layout().prefix;
  ZKP_TRY(std::vector<Multipart> uploads, list_uploads(prefix + key_start));
  if (!uploads.empty() || !key_start.empty() || prefix.empty()) return uploads;
  // MinIO accepts only a whole key or nothing as a prefix. Other servers may forbid listing all.
  const auto all = list_uploads("");
  return all.ok() ? *all : uploads;
}

base::Result<std::vector<Bucket::Multipart>> Bucket::list_uploads(const std::string& key_start) {
  const std::string prefix = layout().prefix;
  std::vector<Multipart> uploads;
  Call page = listing({{"uploads", ""}, {"prefix", key_start}}, "ListMultipartUploadsResult");
  while (true) {
    ZKP_TRY(const Answer answer, call(page));
    for (const Element& upload : answer.xml.children) {
      const std::string key = upload.text_of("Key");
      if (upload.name != "Upload" || !key.starts_with(prefix) ||
          key.find('/', prefix.size()) != std::string::npos) {
        continue;
      }
      uploads.push_back({key.substr(prefix.size()), upload.text_of("UploadId")});
    }
    if (answer.xml.text_of("IsTruncated") != "true") return uploads;
    const Fields last = page.query;
    page.query["key-marker"] = answer.xml.text_of("NextKeyMarker");
    page.query["upload-id-marker"] = answer.xml.text_of("NextUploadIdMarker");
    if (page.query == last) return storage_error("it repeats a page of its list of uploads");
  }
}

base::Status Bucket::list(const std::function<base::Status(const std::vector<std::string>&)>& use) {
  Call page = listing({{"list-type", "2"}, {"prefix", layout().prefix}, {"delimiter", "/"}},
                      "ListBucketResult");
  while (true) {
    ZKP_TRY(const Answer answer, call(page));
    ZKP_CHECK(use(keys_in(answer.xml)));
    if (answer.xml.text_of("IsTruncated") != "true") return {};
    const std::string next = answer.xml.text_of("NextContinuationToken");
    if (std::exchange(page.query["continuation-token"], next) == next) {
      return storage_error("it repeats a page of its list of objects");
    }
  }
}

base::Result<std::vector<std::string>> Bucket::first_keys(const std::string& key_start) {
  ZKP_TRY(const Answer answer,
          call(listing(
              {{"list-type", "2"}, {"prefix", layout().prefix + key_start}, {"delimiter", "/"}},
              "ListBucketResult")));
  return keys_in(answer.xml);
}

std::vector<std::string> Bucket::keys_in(const Element& page) const {
  const std::string prefix = layout().prefix;
  std::vector<std::string> keys;
  for (const Element& object : page.children) {
    const std::string key = object.text_of("Key");
    if (object.name == "Contents" && key.starts_with(prefix) && key != prefix) {
      keys.push_back(key.substr(prefix.size()));
    }
  }
  return keys;
}

// The probe is a listing, because only listings differ between the styles.
base::Status Bucket::probe() {
  const bool is_virtual_host = is_virtual_host_;
  base::Status probed = probe_style(is_virtual_host);
  if (!probed.ok() && is_style_guessed_ && probe_style(!is_virtual_host).ok()) {
    is_virtual_host_ = !is_virtual_host;
    probed = {};
  }
  if (probed.ok()) is_style_guessed_ = false;
  return probed;
}

base::Status Bucket::probe_style(bool is_virtual_host) {
  bool is_transient = false;
  const Layout names = layout_for(is_virtual_host);
  ZKP_CHECK(call_once({.method = "GET",
                       .path = names.bucket_path,
                       .query = {{"list-type", "2"}, {"prefix", names.prefix}, {"max-keys", "1"}},
                       .answer = "ListBucketResult"},
                      is_transient));
  return {};
}

base::Result<Bucket::Answer> Bucket::call(const Call& call) {
  for (unsigned failures = 1;; ++failures) {
    bool is_transient = true;
    auto answer = call_once(call, is_transient);
    if (answer.ok() || !is_transient || !pause_after(failures)) return answer;
    if (!call.body.empty()) ++repeated_writes_;
  }
}

base::Result<Bucket::Answer> Bucket::call_once(const Call& call, bool& is_transient) {
  Answer answer;
  const auto request = [&](const AccessKey& credentials, Refusal& refused) -> base::Status {
    ZKP_TRY(answer, send(call, credentials, refused));
    return {};
  };
  ZKP_CHECK(with_credentials(request, is_transient));
  return answer;
}

base::Status Bucket::with_credentials(const SignedRequest& request, bool& is_transient) {
  CredentialSource& source = *options_.credentials;
  for (bool is_repeat = false;; is_repeat = true) {
    ZKP_TRY(const auto credentials, source.current(kNoWaitLimit, stop_.get_token()));
    Refusal refused{.code = {}, .is_transient = true, .cause = {}};
    base::Status status = request(*credentials, refused);
    is_transient = refused.is_transient && !(is_repeat && refused.may_be_expiry);
    if (status.ok() || !refused.may_be_expiry || is_repeat) return status;
    const base::Result<bool> is_replaced = source.replace(credentials, stop_.get_token());
    if (!is_replaced.ok()) {
      if (is_replaced.error().code == base::ErrorCode::cancelled) return is_replaced.error();
      // The credentials may be valid and lack a permission, so the refusal comes first.
      base::Error both = status.error();
      both.message += "; " + is_replaced.error().message;
      return both;
    }
    if (!*is_replaced) return status;
  }
}

base::Result<Bucket::Answer> Bucket::send(const Call& call, const AccessKey& credentials,
                                          Refusal& refused) {
  Fields headers{{"host", endpoint().address().host_header()}};
  if (!call.body.empty()) add_content_md5(call.body, headers);
  // Without this header, libcurl adds its own, and some servers refuse one that is not signed.
  if (const std::string_view method = call.method; method == "PUT" || method == "POST") {
    headers["content-type"] = "application/octet-stream";
  }
  const base::SystemClock clock;
  const Signer signer{credentials, options_.region, clock.now()};
  Answer answer;
  ZKP_TRY(answer.response,
          options_.endpoint->send(
              {.method = call.method,
               .target = call.query.empty() ? call.path : call.path + '?' + query_text(call.query),
               .headers = signer.signed_headers(
                   {call.method, call.path, call.query, std::move(headers)}, call.body),
               .body = call.body,
               .timeout_factor = call.timeout_factor,
               .stop = stop_.get_token()}));
  if (answer.response.status == 404 && std::string_view(call.method) == "HEAD") return answer;
  if (const auto refusal = find_refusal(answer.response, clock.now())) {
    if (call.ignored_code != nullptr && refusal->code == call.ignored_code) return answer;
    refused = *refusal;
    // A server that treats a listing as a request for an object expects the bucket in the host.
    if (refusal->code != "NoSuchKey" || !call.query.contains("prefix")) {
      return storage_error(refusal->cause);
    }
  }
  if (call.answer == nullptr) return answer;
  answer.xml = parse_xml(answer.response.body).value_or(Element());
  if (answer.xml.name == call.answer) return answer;
  return storage_error(
      fmt::format("its answer is not S3's {}; see --s3-url and --s3-style", call.answer));
}

// Sleeps for an exponential backoff with jitter. Returns false if there is no further try.
bool Bucket::pause_after(unsigned failures) const {
  if (failures >= kTries) return false;
  const auto max = options_.first_backoff * (1 << failures);
  const auto percent = static_cast<int>(50 + base::SystemRandom().next_u64() % 50);
  return base::pause(max * percent / 100, stop_.get_token());
}

std::string Bucket::path_of(const std::string& key) const {
  ZKP_ASSERT(is_plain_name(key));
  return endpoint().address().path + '/' + key;
}

Bucket::Layout Bucket::layout_for(bool is_virtual_host) const {
  const std::string path = endpoint().address().path + '/';
  const std::size_t end = is_virtual_host ? 0 : path.find('/', 1);
  return {.bucket_path = end == 0 ? "/" : path.substr(0, end), .prefix = path.substr(end + 1)};
}

Bucket::Call Bucket::listing(Fields query, const char* answer) const {
  return {
      .method = "GET", .path = layout().bucket_path, .query = std::move(query), .answer = answer};
}

}  // namespace zkp::io::s3
