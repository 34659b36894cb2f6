#pragma once

#include <chrono>
#include <deque>

#include "io/curl/libcurl.h"
#include "io/curl/request.h"

namespace zkp::io::curl {

// One request as a handle of libcurl, which a Client or a Poster runs.
class Transfer {
 public:
  // REQUIRES: libcurl().ok(), and both arguments outlive the transfer.
  Transfer(const ConnectOptions& options, const Outgoing& request);
  ~Transfer();
  Transfer(const Transfer&) = delete;
  Transfer& operator=(const Transfer&) = delete;

  [[nodiscard]] CURL* handle() const { return easy_; }

  // Reports what was sent since the last call, and restarts the timeout after enough bytes.
  void note_progress();
  [[nodiscard]] bool is_sent() const { return sent_ >= 1; }
  [[nodiscard]] bool is_stalled(std::chrono::steady_clock::time_point now) const {
    return request_.bytes_per_timeout > 0 && now - marked_at_ >= request_.timeout;
  }

  // Call it once, with libcurl's result. Fails only with an error of the request's sink or copy.
  base::Result<Received> finish(CURLcode code);

 private:
  // Passes bytes to libcurl piece by piece, without copying all of them first.
  struct Reader {
    Transfer& transfer;
    std::string_view content;
    std::size_t offset = 0;
  };

  template <class Value>
  void set(CURLoption option, Value value) {
    curl_.easy_setopt(easy_, option, value);
  }
  template <class Value>
  [[nodiscard]] Value info(CURLINFO what) const {
    Value value{};
    curl_.easy_getinfo(easy_, what, &value);
    return value;
  }
  void set_tls(const ConnectOptions& options);
  void set_body();
  [[nodiscard]] TransferError failure_of(CURLcode code) const;
  bool take(std::string_view piece);

  static std::size_t read(char* out, std::size_t one, std::size_t max, void* reader);
  static int seek(void* reader, curl_off_t offset, int from_start);
  static std::size_t receive(const char* data, std::size_t one, std::size_t size, void* self);

  const Libcurl& curl_ = *libcurl();
  const Outgoing& request_;
  CURL* const easy_ = curl_.easy_init();
  curl_slist* headers_ = nullptr;
  curl_mime* mime_ = nullptr;
  std::deque<Reader> readers_;
  double sent_ = 0;              // The fraction of the body that has been sent.
  curl_off_t marked_bytes_ = 0;  // The bytes moved when the timeout was restarted, at marked_at_.
  std::chrono::steady_clock::time_point marked_at_ = std::chrono::steady_clock::now();
  base::Status callbacks_;  // The error with which the sink or the copy has ended the transfer.
  Received response_;
};

}  // namespace zkp::io::curl
