#include "network/curl/poster.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include "base/crypto/trusted_cas.h"
#include "network/curl/libcurl.h"

namespace zkp::network::curl {
namespace {

// A longer body is not read, which costs the connection.
constexpr std::size_t kMaxDiscardedBytes = 64 << 10;
constexpr int kMaxPollMs = 60'000;

// One request, from its beginning to its answer.
class Transfer : private EasyHandle {
 public:
  Transfer(const base::TrustedCas& cas, Poster::Post post, Poster::OnAnswer on_answer)
      : post_(std::move(post)), on_answer_(std::move(on_answer)) {
    post_.headers.emplace_back("Expect:");
    for (const std::string& line : post_.headers) add_header(line);
    set(CURLOPT_URL, post_.url.c_str());
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);  // Do not wait for a name server after the timeout.
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(post_.timeout.count()));
    set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
    set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
    set(CURLOPT_CAINFO, cas.file.empty() ? nullptr : cas.file.c_str());
    set(CURLOPT_CAPATH, cas.folder.empty() ? nullptr : cas.folder.c_str());
    set(CURLOPT_HTTPHEADER, headers_);
    set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t{std::ssize(post_.body)});
    set(CURLOPT_POSTFIELDS, post_.body.c_str());
    set(CURLOPT_WRITEFUNCTION, &Transfer::discard);
    set(CURLOPT_WRITEDATA, this);
  }
  ~Transfer() { curl_.easy_cleanup(easy_); }

  [[nodiscard]] CURL* handle() const { return easy_; }

  // A status counts even if the rest of the answer did not arrive.
  void finish(CURLcode code) const {
    const auto status = info<long>(CURLINFO_RESPONSE_CODE);
    const auto retry_after_s = info<curl_off_t>(CURLINFO_RETRY_AFTER);
    if (status < 200) {
      on_answer_({.failure = code == CURLE_PEER_FAILED_VERIFICATION
                                 ? "its certificate has expired, is for another name, or is from a "
                                   "CA that is not in the gateway's SSL_CERT_FILE"
                                 : curl_.easy_strerror(code)});
      return;
    }
    on_answer_({.status = static_cast<int>(status),
                .retry_after = std::chrono::seconds(std::max<curl_off_t>(retry_after_s, 0))});
  }

 private:
  static std::size_t discard(const char* /*data*/, std::size_t /*one*/, std::size_t size,
                             void* self) {
    std::size_t& discarded = static_cast<Transfer*>(self)->discarded_bytes_;
    discarded += size;
    return discarded <= kMaxDiscardedBytes ? size : 0;
  }

  Poster::Post post_;
  const Poster::OnAnswer on_answer_;
  std::size_t discarded_bytes_ = 0;
};

class MultiPoster final : public Poster {
 public:
  explicit MultiPoster(const Libcurl& curl) : curl_(curl) {
    ZKP_ASSERT(multi_ != nullptr);
    if (!std::ifstream(cas_.file).is_open()) cas_.file.clear();
    // With a folder, libcurl parses the file again for each connection, which delays all others.
    if (!cas_.file.empty() && std::getenv("SSL_CERT_DIR") == nullptr) cas_.folder.clear();
    thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  }
  ~MultiPoster() override {
    thread_.request_stop();
    curl_.multi_wakeup(multi_);
    thread_.join();
    for (const auto& [easy, transfer] : running_) curl_.multi_remove_handle(multi_, easy);
    running_.clear();
    curl_.multi_cleanup(multi_);
  }
  MultiPoster(const MultiPoster&) = delete;
  MultiPoster& operator=(const MultiPoster&) = delete;

  void send(Post post, OnAnswer on_answer) override {
    auto transfer = std::make_unique<Transfer>(cas_, std::move(post), std::move(on_answer));
    const std::lock_guard lock(mutex_);
    waiting_.push_back(std::move(transfer));
    curl_.multi_wakeup(multi_);
  }

 private:
  void run(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      begin_waiting();
      int count = 0;
      curl_.multi_perform(multi_, &count);
      while (const CURLMsg* message = curl_.multi_info_read(multi_, &count)) {
        const auto ended = running_.extract(message->easy_handle);
        ended.mapped()->finish(message->data.result);
        curl_.multi_remove_handle(multi_, ended.key());
      }
      curl_.multi_poll(multi_, nullptr, 0, kMaxPollMs, nullptr);
    }
  }
  void begin_waiting() {
    const std::lock_guard lock(mutex_);
    for (auto& transfer : std::exchange(waiting_, {})) {
      CURL* const easy = transfer->handle();
      curl_.multi_add_handle(multi_, easy);
      running_.emplace(easy, std::move(transfer));
    }
  }

  const Libcurl& curl_;
  base::TrustedCas cas_ = base::trusted_cas();
  CURLM* const multi_ = curl_.multi_init();
  std::mutex mutex_;
  std::vector<std::unique_ptr<Transfer>> waiting_;
  std::map<CURL*, std::unique_ptr<Transfer>> running_;  // Only the thread uses it.
  std::jthread thread_;
};

}  // namespace

base::Result<std::unique_ptr<Poster>> Poster::start() {
  if (!libcurl().ok()) return libcurl().error();
  return std::unique_ptr<Poster>(std::make_unique<MultiPoster>(*libcurl()));
}

}  // namespace zkp::network::curl
