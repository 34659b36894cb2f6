#include "network/s3/endpoint.h"

#include <cstring>

#include <fmt/format.h>

#include "base/crypto/trusted_cas.h"
#include "base/os/file.h"
#include "network/curl/libcurl.h"

namespace zkp::network::s3 {
namespace {

constexpr std::size_t kMaxIdleHandles = 8;
constexpr curl_off_t kBytesPerTimeout = 1 << 20;  // Moving this many bytes restarts the timeout.
constexpr long kBufferBytes = 256 << 10;

}  // namespace

class Endpoint::Exchange : private curl::EasyHandle {
 public:
  Exchange(Endpoint& endpoint, const Request& request)
      : EasyHandle(endpoint.take_handle()),
        endpoint_(endpoint),
        request_(request),
        timeout_(endpoint.options_.timeout * request.timeout_factor) {}
  ~Exchange() {
    curl_.easy_reset(easy_);
    endpoint_.give_back(easy_);
  }

  base::Result<Response> run() {
    set_connection();
    set_request();
    const CURLcode code = curl_.easy_perform(easy_);
    if (!ended_.ok()) return ended_.error();
    response_.status = info<long>(CURLINFO_RESPONSE_CODE);
    // A server that refuses a request may close the connection before the body is sent.
    if (code != CURLE_OK && response_.status < 300) return endpoint_.error(cause_of(code));
    response_.etag = header("ETag");
    response_.region = header("x-amz-bucket-region");
    response_.content_length = info<curl_off_t>(CURLINFO_CONTENT_LENGTH_DOWNLOAD_T);
    const std::int64_t date_s = curl_.getdate(header("Date").c_str(), nullptr);
    if (date_s >= 0) response_.date = base::from_unix_ms(date_s * 1000);
    return std::move(response_);
  }

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] std::string header(const char* name) const {
    curl_header* found = nullptr;
    const bool exists = curl_.easy_header(easy_, name, 0, CURLH_HEADER, -1, &found) == CURLHE_OK;
    return exists ? found->value : "";
  }

  void set_connection() {
    set(CURLOPT_URL, (endpoint_.address().origin() + request_.target).c_str());
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);  // Do not wait for a name server after the timeout.
    set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
    set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
    curl_blob cas{const_cast<char*>(endpoint_.cas_.data()), endpoint_.cas_.size(),
                  CURL_BLOB_NOCOPY};
    set(CURLOPT_CAINFO_BLOB, &cas);
    for (const auto option : {CURLOPT_CAINFO, CURLOPT_CAPATH}) {
      set(option, static_cast<const char*>(nullptr));
    }
    set(CURLOPT_BUFFERSIZE, kBufferBytes);
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, &Exchange::watch);
    set(CURLOPT_XFERINFODATA, this);
  }

  void set_request() {
    for (const auto& [name, value] : request_.headers) {
      add_header(fmt::format("{}: {}", name, value));
    }
    if (request_.method == "PUT" || request_.method == "POST") {
      add_header("Expect:");
      set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t{std::ssize(request_.body)});
      set(CURLOPT_POSTFIELDS, request_.body.empty() ? "" : base::as_text(request_.body).data());
    }
    if (request_.method == "HEAD") set(CURLOPT_NOBODY, 1L);
    set(CURLOPT_CUSTOMREQUEST, request_.method.c_str());
    set(CURLOPT_HTTPHEADER, headers_);
    set(CURLOPT_WRITEFUNCTION, &Exchange::receive);
    set(CURLOPT_WRITEDATA, this);
  }

  static std::size_t receive(const char* data, std::size_t /*one*/, std::size_t size, void* self) {
    auto& exchange = *static_cast<Exchange*>(self);
    exchange.ended_ = exchange.take({data, size});
    return exchange.ended_.ok() ? size : 0;
  }
  base::Status take(std::string_view piece) {
    if (request_.sink && info<long>(CURLINFO_RESPONSE_CODE) / 100 == 2) {
      const auto start = Clock::now();
      ZKP_CHECK(request_.sink(base::as_bytes(piece)));
      marked_at_ += Clock::now() - start;  // The sink's time does not count for the timeout.
      return {};
    }
    response_.body += piece;
    if (response_.body.size() <= endpoint_.options_.max_answer_bytes) return {};
    return endpoint_.error("its answer is too long");
  }

  // libcurl calls this at least once a second.
  static int watch(void* self, curl_off_t /*to_receive*/, curl_off_t received,
                   curl_off_t /*to_send*/, curl_off_t sent) {
    auto& exchange = *static_cast<Exchange*>(self);
    if (exchange.ended_.ok()) exchange.ended_ = exchange.check_progress(received + sent);
    return exchange.ended_.ok() ? 0 : 1;
  }
  base::Status check_progress(curl_off_t moved_bytes) {
    if (request_.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "stopped"};
    if (moved_bytes - marked_bytes_ >= kBytesPerTimeout) {
      marked_bytes_ = moved_bytes;
      marked_at_ = Clock::now();
    }
    if (Clock::now() - marked_at_ <= timeout_) return {};
    return endpoint_.error(fmt::format("it is too slow: no answer, or less than 1 MiB, in {} s",
                                       std::chrono::duration<double>(timeout_).count()));
  }

  // Explains a failure without libcurl's detailed message, which can quote the URL.
  [[nodiscard]] std::string cause_of(CURLcode code) const {
    if (code == CURLE_PEER_FAILED_VERIFICATION) {
      return "its certificate is not accepted: it has expired, is for another name, or its CA is "
             "not in --s3-ca";
    }
    const auto number = static_cast<int>(info<long>(CURLINFO_OS_ERRNO));
    if (code == CURLE_COULDNT_CONNECT && number != 0) {
      return fmt::format("no connection: {}", std::strerror(number));
    }
    return fmt::format("no whole answer: {}", curl_.easy_strerror(code));
  }

  Endpoint& endpoint_;
  const Request& request_;
  const std::chrono::milliseconds timeout_;
  curl_off_t marked_bytes_ = 0;  // The bytes moved when the timeout was restarted, at marked_at_.
  Clock::time_point marked_at_ = Clock::now();
  base::Status ended_;  // The reason why a callback has ended the transfer.
  Response response_;
};

base::Result<std::shared_ptr<Endpoint>> Endpoint::open(Options options) {
  if (!curl::libcurl().ok()) return curl::libcurl().error();
  std::string cas;
  if (options.address.https) {
    ZKP_TRY(const auto file,
            base::MappedFile::open(options.ca_file.empty() ? base::trusted_cas().file
                                                           : options.ca_file));
    cas = base::to_string(file.bytes());
    if (cas.find("-----BEGIN") == std::string::npos) {
      return base::Error{base::ErrorCode::invalid_argument,
                         "the file with the CAs has no certificate in the format PEM"};
    }
  }
  return std::shared_ptr<Endpoint>(new Endpoint(std::move(options), std::move(cas)));
}

Endpoint::~Endpoint() {
  for (CURL* handle : idle_) curl::libcurl()->easy_cleanup(handle);
}

base::Result<Response> Endpoint::send(const Request& request) {
  return Exchange(*this, request).run();
}

void* Endpoint::take_handle() {
  const std::lock_guard lock(mutex_);
  if (idle_.empty()) idle_.push_back(curl::libcurl()->easy_init());
  CURL* const handle = idle_.back();
  idle_.pop_back();
  return handle;
}

void Endpoint::give_back(void* handle) {
  const std::lock_guard lock(mutex_);
  if (idle_.size() < kMaxIdleHandles) {
    idle_.push_back(handle);
  } else {
    curl::libcurl()->easy_cleanup(handle);
  }
}

}  // namespace zkp::network::s3
