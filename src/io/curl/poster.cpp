#include "io/curl/poster.h"

#include <cstdlib>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include "io/curl/transfer.h"

namespace zkp::io::curl {
namespace {

constexpr int kMaxPollMs = 60'000;

ConnectOptions options_for_posts() {
  ConnectOptions options{.cas = readable_cas(), .caches_cas = true};
  // With a folder, libcurl parses the file again for each connection, which delays all others.
  if (!options.cas.file.empty() && std::getenv("SSL_CERT_DIR") == nullptr) {
    options.cas.folder.clear();
  }
  return options;
}

// One post, from its beginning to its answer.
struct OpenPost {
  OpenPost(const ConnectOptions& options, Poster::Post&& post, Poster::OnAnswer callback)
      : body(std::move(post.body)),
        request{.method = "POST",
                .url = std::move(post.url),
                .headers = std::move(post.headers),
                .body = body,
                .timeout = post.timeout},
        transfer(options, request),
        on_answer(std::move(callback)) {}

  // A status counts even if the rest of the answer did not arrive.
  void finish(CURLcode code) {
    const Received response = transfer.finish(code).value();
    if (response.status >= 200) {
      on_answer({.status = static_cast<int>(response.status), .retry_after = response.retry_after});
      return;
    }
    const TransferError failure =
        response.failure.value_or(TransferError{.text = "no final status"});
    on_answer({.failure = failure.kind == TransferError::Kind::bad_certificate
                              ? "its certificate has expired, is for another name, or is from a "
                                "CA that is not in the gateway's SSL_CERT_FILE"
                              : failure.text});
  }

  const std::string body;
  const Outgoing request;
  Transfer transfer;
  const Poster::OnAnswer on_answer;
};

class MultiPoster final : public Poster {
 public:
  explicit MultiPoster(const Libcurl& curl) : curl_(curl) {
    ZKP_ASSERT(multi_ != nullptr);
    thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  }
  ~MultiPoster() override {
    thread_.request_stop();
    curl_.multi_wakeup(multi_);
    thread_.join();
    for (const auto& [easy, post] : running_) curl_.multi_remove_handle(multi_, easy);
    running_.clear();
    curl_.multi_cleanup(multi_);
  }
  MultiPoster(const MultiPoster&) = delete;
  MultiPoster& operator=(const MultiPoster&) = delete;

  void send(Post post, OnAnswer on_answer) override {
    auto opened = std::make_unique<OpenPost>(options_, std::move(post), std::move(on_answer));
    const std::lock_guard lock(mutex_);
    waiting_.push_back(std::move(opened));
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
    for (auto& post : std::exchange(waiting_, {})) {
      CURL* const easy = post->transfer.handle();
      curl_.multi_add_handle(multi_, easy);
      running_.emplace(easy, std::move(post));
    }
  }

  const Libcurl& curl_;
  const ConnectOptions options_ = options_for_posts();
  CURLM* const multi_ = curl_.multi_init();
  std::mutex mutex_;
  std::vector<std::unique_ptr<OpenPost>> waiting_;
  std::map<CURL*, std::unique_ptr<OpenPost>> running_;  // Only the thread uses it.
  std::jthread thread_;
};

}  // namespace

base::Result<std::unique_ptr<Poster>> Poster::start() {
  if (!libcurl().ok()) return libcurl().error();
  return std::unique_ptr<Poster>(std::make_unique<MultiPoster>(*libcurl()));
}

}  // namespace zkp::io::curl
