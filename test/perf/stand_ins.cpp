// The program zkp-stand-ins runs many fake workers in one process, which answer each task at once
// with a stored proof. Each has its own certificate and connection, and the link and the state
// machine of a real worker. They run until they are killed, and print the term whenever a leader
// has welcomed them all.
#include <atomic>
#include <deque>
#include <iostream>
#include <map>
#include <mutex>
#include <thread>

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/log/log.h"
#include "base/os/file.h"
#include "cluster/rpc/coordinator_link.h"
#include "cluster/worker/messages.h"
#include "io/certificates/authority.h"

namespace zkp::test::perf {
namespace {

namespace certificates = io::certificates;
namespace machine = cluster::worker::machine;
namespace rpc = cluster::rpc;
using Clock = std::chrono::steady_clock;

struct Settings {
  std::vector<std::string> coordinators;
  std::string name = "stand-in";
  std::filesystem::path certificates, proofs;
  std::size_t count = 0, slots = 2;
};

// The state that the stand-ins share. It is thread-safe.
class Fleet {
 public:
  Fleet(std::size_t size, std::vector<statement::JsonProof> proofs)
      : size_(size), proofs_(std::move(proofs)) {}

  const statement::JsonProof& next_proof() { return proofs_[used_++ % proofs_.size()]; }
  [[nodiscard]] std::size_t joined() const { return joined_; }
  void count_welcome(cluster::task::Term term, bool is_first) {
    if (is_first) ++joined_;
    const std::lock_guard lock(mutex_);
    if (++welcomed_[term] == size_) std::cout << term.value << '\n' << std::flush;
  }

 private:
  const std::size_t size_;
  const std::vector<statement::JsonProof> proofs_;
  std::atomic<std::size_t> used_ = 0, joined_ = 0;
  std::mutex mutex_;
  std::map<cluster::task::Term, std::size_t> welcomed_;
};

class StandIn final : public rpc::LinkHandler {
 public:
  StandIn(const machine::Profile& options, rpc::CoordinatorLink::Options link, Fleet& fleet)
      : fleet_(fleet), machine_(options, {}) {
    const std::lock_guard lock(mutex_);  // The link's thread waits in hello() until link_ is set.
    link_ = rpc::CoordinatorLink::start(std::move(link), *this);
  }
  StandIn(const StandIn&) = delete;
  StandIn& operator=(const StandIn&) = delete;
  ~StandIn() override { link_->stop(); }

  void tick() { feed(machine::TimerFired{}); }

  v1::Hello hello() override {
    const std::lock_guard lock(mutex_);
    return cluster::worker::write_hello(machine_.hello({}));
  }
  void on_instruction(v1::Instruction instruction) override {
    const cluster::task::Term term{instruction.welcome().term()};
    if (term > term_) {
      fleet_.count_welcome(term, term_.value == 0);
      term_ = term;
    }
    auto event = cluster::worker::read_instruction(instruction);
    if (event.ok()) feed(*std::move(event));
  }
  void on_disconnected(const std::string& /*reason*/) override { feed(machine::Disconnected{}); }

 private:
  void feed(machine::Event first) {
    const std::lock_guard lock(mutex_);
    std::deque<machine::Event> events{std::move(first)};
    for (; !events.empty(); events.pop_front()) {
      for (const machine::Effect& effect : machine_.on(std::move(events.front()), Clock::now())) {
        if (const auto* send = std::get_if<machine::Send>(&effect)) {
          link_->send(cluster::worker::write_message(send->message));
        } else if (const auto* start = std::get_if<machine::StartAttempt>(&effect)) {
          events.emplace_back(
              machine::AttemptEnded{start->ref, machine::Success{fleet_.next_proof()}});
        } else if (std::holds_alternative<machine::StoreResult>(effect) ||
                   std::holds_alternative<machine::ProbeDisk>(effect)) {
          events.emplace_back(machine::DiskWritten{});
        }
      }
    }
  }

  Fleet& fleet_;
  cluster::task::Term term_;  // Only the link's thread uses this term of the last welcome.
  std::mutex mutex_;
  machine::StateMachine machine_;
  std::unique_ptr<rpc::CoordinatorLink> link_;
};

base::Result<std::vector<statement::JsonProof>> read_proofs(const std::filesystem::path& file) {
  ZKP_TRY(const std::string text, base::read_file(file));
  std::vector<statement::JsonProof> proofs;
  for (const auto& texts : nlohmann::json::parse(text, nullptr, false)) {
    if (texts.size() != 3) continue;
    proofs.push_back(
        {texts[0].get<std::string>(), texts[1].get<std::string>(), texts[2].get<std::string>()});
  }
  if (!proofs.empty()) return proofs;
  return base::Error{base::ErrorCode::invalid_argument, file.string() + " has no proofs"};
}

base::Result<rpc::Certificates> certify(const certificates::Authority& authority,
                                        const std::filesystem::path& folder,
                                        const std::string& id) {
  const certificates::Identity identity{certificates::Role::worker, id};
  ZKP_CHECK(
      authority.issue(identity, folder / id, certificates::valid_for(certificates::kNodeLifetime)));
  return certificates::CredentialsFolder::open(folder / id, identity.role, id);
}

base::Status run(const Settings& settings) {
  constexpr std::uint64_t kMemoryBytes = std::uint64_t{4} << 30;
  // Unlike with real workers, the answer to a ping waits behind the other stand-ins' handshakes.
  constexpr std::chrono::seconds kPingTimeout{30};
  constexpr std::size_t kMaxJoining = 16;
  constexpr std::chrono::milliseconds kTick{100};
  ZKP_TRY(auto proofs, read_proofs(settings.proofs));
  ZKP_TRY(const auto authority, certificates::Authority::read(settings.certificates));
  std::map<std::string, rpc::Certificates> identities;
  for (std::size_t number = 1; number <= settings.count; ++number) {
    const std::string id = fmt::format("{}-{}", settings.name, number);
    ZKP_TRY(identities[id], certify(authority, settings.certificates, id));
  }
  Fleet fleet(settings.count, std::move(proofs));
  std::deque<StandIn> stand_ins;
  const auto tick = [&](std::chrono::milliseconds pause) {
    std::this_thread::sleep_for(pause);
    for (StandIn& stand_in : stand_ins) stand_in.tick();
  };
  for (const auto& [id, own] : identities) {
    stand_ins.emplace_back(
        machine::Profile{.id = {id}, .slots = settings.slots, .memory_bytes = kMemoryBytes},
        rpc::CoordinatorLink::Options{
            .coordinators = settings.coordinators,
            .make_channel = rpc::open_channels(own, kPingTimeout),
            .preconnect_within = rpc::CoordinatorLink::Options::kPreconnectWithin},
        fleet);
    while (stand_ins.size() >= fleet.joined() + kMaxJoining) tick(std::chrono::milliseconds(10));
  }
  while (true) tick(kTick);
}

}  // namespace
}  // namespace zkp::test::perf

int main(int argc, char** argv) {
  zkp::test::perf::Settings settings;
  CLI::App app("Workers that answer each task with a stored proof", "zkp-stand-ins");
  app.add_option("--coordinators", settings.coordinators, "HOST:PORT, separated by commas")
      ->delimiter(',')
      ->required();
  app.add_option("--certificates", settings.certificates,
                 "The folder of the cluster's CA. Each stand-in gets a folder in it")
      ->required();
  app.add_option("--proofs", settings.proofs,
                 "A JSON list of [proof, public signals, receipt], three texts each")
      ->required();
  app.add_option("--name", settings.name, "With which their ids begin")->capture_default_str();
  app.add_option("--count", settings.count, "Of workers")->check(CLI::Range(1, 10'000))->required();
  app.add_option("--slots", settings.slots, "Of each worker")
      ->check(CLI::Range(1, 1024))
      ->capture_default_str();
  CLI11_PARSE(app, argc, argv);
  zkp::base::start_logging({});
  const zkp::base::Status status = zkp::test::perf::run(settings);
  if (status.ok()) return 0;
  fmt::print(stderr, "zkp-stand-ins: {}\n", status.error().message);
  return 1;
}
