#include "cluster/client/uploads.h"

#include <algorithm>
#include <deque>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/secret.h"
#include "cli/output/table.h"
#include "io/http_client/http_client.h"

namespace zkp::cluster::client {
namespace {

using base::Error;
using base::ErrorCode;

constexpr unsigned kPartsAtATime = 3;
// A round uploads the files and sends the request. Clients with the same file share one upload,
// which only one request can use, so the others need another round.
constexpr int kMaxRounds = 64;

bool is_input(const io::Part& file) { return file.name == "witness" || file.name == "share"; }

base::Result<std::string> sha256_of(std::string_view content, const std::stop_token& stop) {
  base::SecretBytes buffer(1 << 20);
  base::Sha256Stream digest;
  for (std::size_t done = 0; done < content.size(); done += buffer.size()) {
    if (stop.stop_requested()) return Error{ErrorCode::cancelled, "interrupted"};
    const std::string_view piece = content.substr(done, buffer.size());
    if (!io::guarded_copy(piece, buffer.reveal_mutable().data())) return io::file_became_shorter();
    digest.update(buffer.reveal().first(piece.size()));
  }
  return base::to_hex(digest.finish());
}

// Sends the large files of one request.
class Uploader {
 public:
  Uploader(const ApiClient& api, const io::HttpRequest& request, const UploadOptions& options)
      : api_(api), request_(request), options_(options) {
    for (const io::Part& part : request.parts)
      all_bytes_ += is_large(part) ? part.content.size() : 0;
  }
  [[nodiscard]] bool has_work() const { return all_bytes_ > 0; }

  // Returns the request with upload ids in place of its large files. It must not outlive *this.
  base::Result<io::HttpRequest> run() {
    io::HttpRequest changed = request_;
    changed.progress = nullptr;
    for (io::Part& part : changed.parts) {
      if (!is_large(part)) continue;
      ZKP_TRY(ids_.emplace_back(), upload(part));
      if (is_input(part)) {
        Json body = task();
        body["upload_id"] = ids_.back();
        changed.body = body.dump();
      }
      part = {part.name + "_upload", "text/plain", ids_.back()};
    }
    if (!changed.body.empty()) changed.parts.clear();
    if (request_.progress) request_.progress(1);
    return changed;
  }

 private:
  [[nodiscard]] bool is_large(const io::Part& part) const {
    return part.name != "task" && part.name != "input" && part.name != "reference" &&
           part.name != "timing" && part.content.size() > options_.above_bytes;
  }
  [[nodiscard]] Json task() const {
    return Json::parse(std::ranges::find(request_.parts, "task", &io::Part::name)->content);
  }

  base::Result<std::string> upload(const io::Part& file) {
    Json wanted{{"kind", file.name}, {"size_bytes", file.content.size()}};
    ZKP_TRY(wanted["sha256"], sha256_of(file.content, request_.stop));
    if (is_input(file)) wanted["circuit_type"] = task()["circuit_type"];
    ZKP_TRY(const Json begun, api_.call({.method = "POST",
                                         .target = "/api/v1/uploads",
                                         .body = wanted.dump(),
                                         .can_repeat = true,
                                         .stop = request_.stop}));
    const std::string id = text_at(begun, "upload_id");
    const std::string path = "/api/v1/uploads/" + encode_path(id);
    ZKP_CHECK(read_missing(begun, path, file));
    // The gateway checks the first part, so the others wait for it.
    send_next();
    {
      std::vector<std::jthread> senders(kPartsAtATime);
      for (std::jthread& sender : senders) {
        sender = std::jthread([this] {
          while (send_next()) continue;
        });
      }
    }
    if (status_.ok()) return id;
    Error error = status_.error();
    if (error.code == ErrorCode::invalid_argument) {
      (void)api_.call_once({.method = "DELETE", .target = path, .stop = request_.stop});
    } else if (error.code == ErrorCode::unavailable || error.code == ErrorCode::cancelled) {
      if (file.name != "share") error.message += ". The same command continues the upload";
    }
    return error;
  }

  base::Status read_missing(const Json& upload, const std::string& path, const io::Part& file) {
    const Error unreadable{ErrorCode::internal, "the gateway's description of an upload is wrong"};
    const Json& size = member_at(upload, "part_bytes");
    if (!size.is_number_unsigned() || size == 0) return unreadable;
    const auto part_bytes = size.get<std::size_t>();
    std::size_t missing_bytes = 0;
    for (const Json& number : list_at(upload, "missing_parts")) {
      if (!number.is_number_unsigned() || number > (file.content.size() - 1) / part_bytes) {
        return unreadable;
      }
      const auto bytes = file.content.substr(number.get<std::size_t>() * part_bytes, part_bytes);
      missing_.push_back({.method = "PUT",
                          .target = fmt::format("{}/parts/{}", path, number.dump()),
                          .bytes = bytes,
                          .timeout_s = 60,
                          .stop = request_.stop});
      missing_bytes += bytes.size();
    }
    if (missing_bytes >= file.content.size()) return {};
    const std::size_t sent_bytes = file.content.size() - missing_bytes;
    fmt::print(stderr, "The upload of the {} continues: {} of {} bytes were sent before\n",
               file.name, sent_bytes, file.content.size());
    add_progress(static_cast<double>(sent_bytes));
    return {};
  }

  // Sends the next missing part, or returns false if nothing is left to do. It is thread-safe.
  bool send_next() {
    std::unique_lock lock(mutex_);
    if (missing_.empty() || !status_.ok()) return false;
    io::HttpRequest part = std::move(missing_.front());
    missing_.pop_front();
    lock.unlock();
    base::Status sent = send_with_retries(std::move(part));
    lock.lock();
    if (status_.ok()) status_ = std::move(sent);
    return true;
  }

  base::Status send_with_retries(io::HttpRequest part) {
    using std::chrono::steady_clock;
    double counted = 0;
    part.progress = [&](double fraction) {
      if (fraction <= counted) return;
      add_progress((fraction - std::exchange(counted, fraction)) *
                   static_cast<double>(part.bytes.size()));
    };
    steady_clock::time_point end;
    for (int failures = 0;; ++failures) {
      const auto answer = api_.call_once(part);
      if (answer.ok()) return {};
      const ErrorCode code = answer.error().code;
      if (failures == 0) end = steady_clock::now() + options_.patience;
      if ((code != ErrorCode::unavailable && code != ErrorCode::resource_exhausted) ||
          steady_clock::now() >= end) {
        return answer.error();
      }
      if (failures == 1) {
        fmt::print(stderr, "Waiting for the network: {}\n", cli::printable(answer.error().message));
      }
      std::this_thread::sleep_for(std::chrono::milliseconds(50) * (1 << std::min(failures, 4)));
    }
  }

  void add_progress(double more_bytes) {
    const std::lock_guard lock(mutex_);
    sent_bytes_ += more_bytes;
    if (request_.progress)
      request_.progress(std::min(1.0, sent_bytes_ / static_cast<double>(all_bytes_)));
  }

  const ApiClient& api_;
  const io::HttpRequest& request_;
  const UploadOptions& options_;
  std::size_t all_bytes_ = 0;
  std::deque<std::string> ids_;

  std::mutex mutex_;  // The mutex guards the members below while parts are sent.
  std::deque<io::HttpRequest> missing_;
  base::Status status_;
  double sent_bytes_ = 0;
};

}  // namespace

base::Result<Json> send_with_uploads(const ApiClient& api, const io::HttpRequest& request,
                                     const std::function<base::Result<Json>(io::HttpRequest)>& send,
                                     const UploadOptions& options) {
  for (int round = 1;; ++round) {
    Uploader uploader(api, request, options);
    if (!uploader.has_work()) return send(request);
    auto changed = uploader.run();
    auto answer = changed.ok() ? send(*std::move(changed)) : changed.error();
    // Start another round if the upload is lost, as when another client has used the same file.
    if (answer.ok() || round == kMaxRounds || answer.error().reason != base::Reason::upload_lost)
      return answer;
  }
}

base::Result<Json> submit_with_uploads(const ApiClient& api, io::HttpRequest request,
                                       base::Random& random) {
  if (request.idempotency_key.empty()) request.idempotency_key = base::random_id(random);
  return send_with_uploads(api, request, [&](io::HttpRequest changed) {
    return api.submit_task(std::move(changed), random);
  });
}

}  // namespace zkp::cluster::client
