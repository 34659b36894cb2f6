#include "test/perf/load.h"

#include <csignal>
#include <memory>

#include <boost/asio.hpp>
#include <nlohmann/json.hpp>

#include "base/text/rfc3339.h"
#include "base/time.h"

namespace zkp::test::perf {
namespace {

namespace asio = boost::asio;
using nlohmann::json;
using Steady = std::chrono::steady_clock;

constexpr auto kAnyError = asio::as_tuple(asio::use_awaitable);
constexpr std::chrono::milliseconds kPollAgain{100};  // This pause follows a poll that failed.

double ms_of(Steady::duration duration) {
  return std::chrono::duration<double, std::milli>(duration).count();
}

std::string text_of(const json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

std::optional<double> number_of(const json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_number()) return std::nullopt;
  return found->get<double>();
}

json object_of(const std::string& body) {
  json parsed = json::parse(body, nullptr, false);
  return parsed.is_object() ? parsed : json::object();
}

// Hands requests to connections as they become due.
class Load {
 public:
  Load(const LoadOptions& options, const Address& address, const asio::ip::tcp::endpoint& endpoint,
       const Bodies& bodies)
      : options_(options), address_(address), endpoint_(endpoint), bodies_(bodies) {}

  LoadResult run() {
    signals_.async_wait([this](const auto& error, int) {
      if (error) return;
      stopped_ = true;
      room_.cancel();
    });
    start_ = last_end_ = Steady::now();
    wall_start_ = std::chrono::system_clock::now();
    asio::co_spawn(io_, dispatch(), asio::detached);
    io_.run();
    return {std::move(samples_), last_end_ - start_};
  }

 private:
  using ClientPtr = std::unique_ptr<Client>;

  // Returns the time at which request `number` is due, or nothing if there are no more requests.
  std::optional<Steady::time_point> due(std::uint64_t number) const {
    if (number >= options_.max_requests) return std::nullopt;
    const Steady::time_point at =
        options_.rate == 0
            ? Steady::now()
            : start_ + std::chrono::duration_cast<Steady::duration>(std::chrono::duration<double>(
                           static_cast<double>(number) / options_.rate));
    if (at - start_ >= options_.duration) return std::nullopt;
    return at;
  }

  asio::awaitable<void> dispatch() {
    for (std::uint64_t number = 0; !stopped_; ++number) {
      if (options_.rate == 0) co_await wait_for_room();
      const auto at = due(number);
      if (!at || stopped_) break;
      room_.expires_at(*at);
      while (!stopped_ && Steady::now() < *at) co_await room_.async_wait(kAnyError);
      if (stopped_) break;
      co_await wait_for_room();
      asio::co_spawn(io_, serve(take_client(), number, *at), asio::detached);
    }
    dispatching_ = false;
    if (busy_ == 0) signals_.cancel();
  }

  asio::awaitable<void> wait_for_room() {
    while (busy_ >= options_.connections) {
      room_.expires_at(Steady::time_point::max());
      co_await room_.async_wait(kAnyError);
    }
  }

  // Returns the most recently used client, so that as few connections as possible are kept alive.
  ClientPtr take_client() {
    ++busy_;
    if (idle_.empty()) return std::make_unique<Client>(io_.get_executor(), address_, endpoint_);
    ClientPtr client = std::move(idle_.back());
    idle_.pop_back();
    return client;
  }

  asio::awaitable<void> serve(ClientPtr client, std::uint64_t number, Steady::time_point due_at) {
    Sample sample;
    co_await follow(*client, number, due_at, sample);
    last_end_ = Steady::now();
    sample.ended_at_ms = ms_of(last_end_ - start_);
    samples_.push_back(std::move(sample));
    idle_.push_back(std::move(client));
    if (busy_-- == options_.connections) room_.cancel();
    if (busy_ == 0 && !dispatching_) signals_.cancel();
  }

  asio::awaitable<void> follow(Client& client, std::uint64_t number, Steady::time_point due_at,
                               Sample& sample) {
    const auto posted =
        co_await client.call("/api/v1/proof", bodies_.make(number), options_.task_limit);
    if (!posted.ok()) {
      sample.error = posted.error().message;
      co_return;
    }
    sample.status = posted->status;
    if (posted->status != 202) co_return;
    sample.accepted_ms = ms_of(Steady::now() - due_at);
    if (options_.mode == Mode::end_to_end) {
      co_await poll(client, text_of(object_of(posted->body), "task_id"), due_at, sample);
    }
  }

  // Polls until the task ends or the limit is reached, and retries polls that fail.
  asio::awaitable<void> poll(Client& client, const std::string& id, Steady::time_point due_at,
                             Sample& sample) {
    const Steady::time_point until = Steady::now() + options_.task_limit;
    while (Steady::now() < until) {
      const auto answer =
          co_await client.call("/api/v1/proof/" + id + "?wait=30s", {}, options_.task_limit);
      if (!answer.ok() || answer->status != 200) {
        ++sample.polls_failed;
        asio::steady_timer pause(io_, kPollAgain);
        co_await pause.async_wait(kAnyError);
        continue;
      }
      const json task = object_of(answer->body);
      sample.task_status = text_of(task, "status");
      if (!task.contains("completed_at")) continue;
      sample.finished_ms = ms_of(Steady::now() - due_at);
      sample.queue_ms = number_of(task, "queue_ms");
      sample.prove_ms = number_of(task, "prove_ms");
      if (const auto started = base::parse_rfc3339(text_of(task, "started_at"))) {
        sample.started_ms = static_cast<double>(base::to_unix_ms(*started)) - wall_ms(due_at);
      }
      co_return;
    }
    sample.error = "the task did not end in time";
  }

  double wall_ms(Steady::time_point at) const {
    return std::chrono::duration<double, std::milli>(wall_start_.time_since_epoch()).count() +
           ms_of(at - start_);
  }

  const LoadOptions options_;
  const Address address_;
  const asio::ip::tcp::endpoint endpoint_;
  const Bodies& bodies_;
  Steady::time_point start_, last_end_;
  std::chrono::system_clock::time_point wall_start_;
  std::vector<Sample> samples_;
  std::size_t busy_ = 0;
  bool dispatching_ = true, stopped_ = false;
  asio::io_context io_;
  std::vector<ClientPtr> idle_;
  asio::signal_set signals_{io_, SIGINT, SIGTERM};
  asio::steady_timer room_{io_};  // The timer wakes dispatch() for a due request or a free client.
};

}  // namespace

base::Result<LoadResult> run_load(const LoadOptions& options, const Address& address,
                                  const Bodies& bodies) {
  ZKP_ASSERT(options.connections > 0 && options.rate >= 0);
  ZKP_TRY(const auto endpoint, resolve(address));
  Load load(options, address, endpoint, bodies);
  return load.run();
}

}  // namespace zkp::test::perf
