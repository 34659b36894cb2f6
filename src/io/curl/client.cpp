#include "io/curl/client.h"

#include <algorithm>

#include "io/curl/transfer.h"

namespace zkp::io::curl {
namespace {

constexpr std::size_t kMaxIdleHandles = 8;
constexpr int kStallCheckMs = 250;

base::Result<Received> run_to_end(CURLM* multi, Transfer& transfer, const Outgoing& request) {
  using std::chrono::steady_clock;
  const Libcurl& curl = *libcurl();
  const std::stop_callback on_stop(request.stop, [&] { curl.multi_wakeup(multi); });
  auto end = steady_clock::time_point::max();
  while (true) {
    const auto now = steady_clock::now();
    if (request.stop.stop_requested()) {
      if (request.timeout_after_stop.count() == 0 || !transfer.is_sent()) {
        return base::Error{base::ErrorCode::cancelled, "interrupted"};
      }
      end = std::min(end, now + request.timeout_after_stop);
    }
    int count = 0;
    curl.multi_perform(multi, &count);
    transfer.note_progress();
    if (const CURLMsg* done = curl.multi_info_read(multi, &count)) {
      return transfer.finish(done->data.result);
    }
    if (now >= end || transfer.is_stalled(now)) return transfer.finish(CURLE_OPERATION_TIMEDOUT);
    curl.multi_poll(multi, nullptr, 0, kStallCheckMs, nullptr);
  }
}

}  // namespace

base::Result<std::unique_ptr<Client>> Client::open(ConnectOptions options) {
  if (!libcurl().ok()) return libcurl().error();
  return std::unique_ptr<Client>(new Client(std::move(options)));
}

Client::~Client() {
  for (CURLM* multi : idle_) libcurl()->multi_cleanup(multi);
}

base::Result<Received> Client::send(const Outgoing& request) {
  Transfer transfer(options_, request);
  CURLM* const multi = take_handle();
  ZKP_ASSERT(multi != nullptr);
  libcurl()->multi_add_handle(multi, transfer.handle());
  auto response = run_to_end(multi, transfer, request);
  libcurl()->multi_remove_handle(multi, transfer.handle());
  give_back(multi);
  return response;
}

void* Client::take_handle() {
  const std::lock_guard lock(mutex_);
  if (idle_.empty()) return libcurl()->multi_init();
  CURLM* const multi = idle_.back();
  idle_.pop_back();
  return multi;
}

void Client::give_back(void* multi) {
  const std::lock_guard lock(mutex_);
  if (idle_.size() < kMaxIdleHandles) {
    idle_.push_back(multi);
  } else {
    libcurl()->multi_cleanup(multi);
  }
}

}  // namespace zkp::io::curl
