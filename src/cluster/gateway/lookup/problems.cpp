#include "cluster/gateway/lookup/problems.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "io/certificates/x509.h"

namespace zkp::cluster::gateway {
namespace {

using Severity = Problem::Severity;
using Problems = std::vector<Problem>;
using Worker = ClusterState::Worker;

constexpr base::Duration kMaxClockDifference = std::chrono::seconds(2);

// A suspect worker counts too, because it has been silent for only a few seconds.
bool may_take_tasks(const Worker& worker) {
  return worker.state == WorkerState::active || worker.state == WorkerState::suspect;
}

// Returns whether the worker should be connected, but is not. A dead worker that was drained has
// left for good. A suspect worker without a version has not connected to a new leader yet, and
// still has some time to do so.
bool is_lost(const Worker& worker) {
  return worker.state == WorkerState::suspect
             ? worker.version.has_value()
             : worker.state == WorkerState::dead && !worker.draining;
}

bool is_unreliable(const Worker& worker) {
  const bool has_left = worker.state == WorkerState::dead && worker.draining;
  return !has_left && worker.vitals && worker.vitals->condition == WorkerCondition::unreliable;
}

// --- Coordinators -------------------------------------------------------------------------------

Problem no_leader(const ClusterState& cluster) {
  const auto silent = std::ranges::count(cluster.coordinators, CoordinatorRole::unreachable,
                                         &ClusterState::Coordinator::role);
  const auto all = std::ssize(cluster.coordinators);
  if (all == 0 && cluster.without_vote.empty()) {
    return {"no_leader", Severity::error,
            "No coordinator answers, so nobody assigns tasks to workers.",
            "Start the coordinators. If they run, their logs say whether they refuse this "
            "gateway's certificate, and `zkp cluster status` shows what each of them says."};
  }
  std::string message = "No coordinator leads, so nobody assigns tasks to workers.";
  if (all > 0) {
    message += fmt::format(" {} of {} coordinators answer, and a leader needs {}.", all - silent,
                           all, all / 2 + 1);
  }
  for (const auto& [id, reason] : cluster.without_vote)
    message += fmt::format(" {}: {}.", id, reason);
  return {"no_leader", Severity::error, message,
          "Start the coordinators that do not run. `zkp cluster status` shows what each "
          "of them says, and their logs say why they do not elect a leader."};
}

// If there is no leader, no_leader() reports these reasons instead.
void check_votes(const ClusterState& cluster, Problems& problems) {
  if (!cluster.leader) return;
  for (const auto& [id, reason] : cluster.without_vote) {
    problems.push_back(
        {"coordinator_without_vote", Severity::warning,
         fmt::format("{} does not count towards the majority: {}.", id, reason),
         "Stop no other coordinator until this one votes. `zkp cluster status` shows "
         "the members."});
  }
}

void check_leader(const ClusterState& cluster, Problems& problems) {
  if (!cluster.leader) {
    problems.push_back(no_leader(cluster));
  } else if (cluster.leader->problem) {
    problems.push_back(
        {"leader_unable", Severity::error,
         fmt::format("{} leads, but is not able to assign tasks: {}.", cluster.leader->id,
                     *cluster.leader->problem),
         fmt::format("Check that {} reaches the database. If another coordinator does, hand over: "
                     "`zkp cluster transfer`.",
                     cluster.leader->id)});
  }
}

void check_coordinators(const ClusterState& cluster, Problems& problems) {
  for (const auto& coordinator : cluster.coordinators) {
    if (coordinator.role == CoordinatorRole::unreachable) {
      problems.push_back(
          {"coordinator_unreachable", Severity::warning,
           fmt::format("{} does not answer at {}.", coordinator.id, coordinator.address),
           fmt::format("Start it, or look into its log. If it will not come back, remove it: `zkp "
                       "cluster remove {}`.",
                       coordinator.id)});
    } else if (coordinator.problem && !coordinator.problem_is_of_raft &&
               (!cluster.leader || coordinator.id != cluster.leader->id)) {
      problems.push_back({"leader_unable", Severity::warning,
                          fmt::format("{} could not take over from the leader: {}.", coordinator.id,
                                      *coordinator.problem),
                          fmt::format("Check that {} reaches the database, and look into its log.",
                                      coordinator.id)});
    }
    for (const std::string& reason : coordinator.rejections) {
      problems.push_back({"connection_rejected", Severity::warning,
                          fmt::format("{} rejected a connection: {}.", coordinator.id, reason),
                          "If it came from one of your programs, correct its certificate, id or "
                          "version. `zkp certs show` prints who a certificate is for, and when it "
                          "expires."});
    }
  }
}

// --- Workers ------------------------------------------------------------------------------------

// Returns what is known about the reasons why a worker is slow or stalled, as further sentences.
std::string symptoms_of(const ClusterState::Vitals& vitals) {
  std::string text;
  if (vitals.relative_speed && *vitals.relative_speed <= 0.5) {
    text += fmt::format(" It takes {:.1f} times as long as other workers for the same tasks.",
                        1 / *vitals.relative_speed);
  }
  if (vitals.disk_delay >= std::chrono::seconds(1)) {
    text += fmt::format(" Its disk takes at least {} s to store a small file.",
                        vitals.disk_delay / std::chrono::seconds(1));
  }
  return text;
}

void check_condition(const std::string& id, const ClusterState::Vitals& vitals,
                     Problems& problems) {
  if (vitals.condition == WorkerCondition::stalled) {
    problems.push_back({"worker_stalled",
                        Severity::warning,
                        fmt::format("{} answers, but its work or its disk has stalled.{} Other "
                                    "workers get its tasks if they can run them.",
                                    id, symptoms_of(vitals)),
                        "Check its disk, and its connections to the coordinators and the object "
                        "storage. Then restart it.",
                        {id}});
  } else if (vitals.condition == WorkerCondition::slow) {
    problems.push_back(
        {"worker_slow",
         Severity::warning,
         fmt::format("{} is slow.{} It gets tasks only if the faster workers are busy.", id,
                     symptoms_of(vitals)),
         "Look for a busy or throttled processor, a slow disk or a slow network on its machine. If "
         "that is just a smaller machine, nothing needs to be done.",
         {id}});
  } else if (vitals.condition == WorkerCondition::declining) {
    problems.push_back(
        {"worker_declining",
         Severity::warning,
         fmt::format(
             "{} keeps declining tasks, {} times so far. They wait, or go to other workers.", id,
             vitals.declined),
         "Search its log for `The attempt failed`. It lacks disk space, object storage or a key.",
         {id}});
  }
}

// Without a leader, the states of workers are unknown.
void check_workers(const NetworkState& state, Problems& problems) {
  const std::vector<Worker>& workers = state.cluster.workers;
  if (!state.cluster.leader) return;
  const bool needs_worker = !state.has_pools || state.tasks.pending > 0;
  if (needs_worker && std::ranges::none_of(workers, may_take_tasks)) {
    std::string others;
    for (const WorkerState idle : {WorkerState::draining, WorkerState::quarantined}) {
      const auto count = std::ranges::count(workers, idle, &Worker::state);
      if (count > 0)
        others += fmt::format("{}{} {}", others.empty() ? "" : ", ", count, name_of(idle));
    }
    problems.push_back(
        {"no_worker", Severity::error,
         fmt::format("No worker takes tasks{}. {} waiting.",
                     others.empty() ? "" : " (" + others + ")",
                     state.tasks.pending == 1 ? "1 task is"
                                              : fmt::format("{} tasks are", state.tasks.pending)),
         fmt::format("Start a worker: `zkp-worker --id ID --coordinators HOST:PORT,...`. {}.",
                     others.empty()
                         ? "If one runs, its log says why it is not connected"
                         : "Quarantined ones work again after `zkp worker release ID`")});
  }
  for (const Worker& worker : workers) {
    if (worker.state == WorkerState::quarantined) {
      problems.push_back(
          {"worker_quarantined",
           Severity::warning,
           fmt::format("{} gets no tasks, because it sent wrong results{}.", worker.id,
                       worker.quarantine_reason ? ": " + *worker.quarantine_reason : ""),
           fmt::format("Look for a faulty version, a damaged key or faulty memory on its machine. "
                       "Then run `zkp worker release {}`.",
                       worker.id),
           {worker.id}});
    } else if (is_unreliable(worker)) {
      problems.push_back(
          {"worker_unreliable",
           Severity::warning,
           fmt::format(
               "{} has crashed, frozen, lost its connection or failed good tasks {} times in "
               "the last 15 minutes. Other workers get its tasks if they can run them.",
               worker.id, worker.vitals->faults),
           fmt::format(
               "Look into its log and the kernel's log on its machine, and check its memory "
               "and its network. After the repair, `zkp worker release {}` gives it tasks "
               "again at once.",
               worker.id),
           {worker.id}});
    } else if (is_lost(worker)) {
      problems.push_back(
          {"worker_suspect",
           Severity::warning,
           fmt::format("{} does not answer. Other workers get its tasks.", worker.id),
           "Check that it runs, and that it reaches the coordinators. Its log says why it is not "
           "connected.",
           {worker.id}});
    } else if (worker.vitals && worker.state != WorkerState::dead) {
      check_condition(worker.id, *worker.vitals, problems);
    }
  }
}

// --- Tasks --------------------------------------------------------------------------------------

// Reports a failed write. The store has just been read, so the usual cause is a full disk.
void check_store(const NetworkState& state, Problems& problems) {
  if (!state.store_problem) return;
  problems.push_back(
      {"database_unable", Severity::error,
       fmt::format("A new task could not be stored: {}.", *state.store_problem),
       "Free space on the disk of the database if it is full. The logs of the gateway "
       "and of the database say more."});
}

// Reports one problem for each cause, because a thousand workers can have the same cause.
void check_storage(const ClusterState& cluster, Problems& problems) {
  constexpr std::size_t kMaxNamed = 5;
  std::vector<std::string> causes;
  std::map<std::string, std::set<std::string>> programs;
  for (const auto& problem : cluster.storage_problems) {
    if (!programs.contains(problem.message)) causes.push_back(problem.message);
    programs[problem.message].insert(problem.program);
  }
  causes.resize(std::min(causes.size(), kMaxNamed));
  for (const std::string& cause : causes) {
    std::vector<std::string> who(programs[cause].begin(), programs[cause].end()), workers;
    for (const Worker& worker : cluster.workers) {
      if (programs[cause].contains(worker.id)) workers.push_back(worker.id);
    }
    if (const std::size_t all = who.size(); all > kMaxNamed) {
      who.resize(kMaxNamed);
      who.push_back(fmt::format("{} others", all - kMaxNamed));
    }
    problems.push_back(
        {"storage_unable", Severity::error,
         fmt::format("{} could not use the {}.", fmt::join(who, ", "), cause),
         "Check the storage, and the settings --s3-* of these programs. `zkp storage check` finds "
         "missing and damaged objects. Tasks wait meanwhile.",
         std::move(workers)});
  }
}

void check_queue(const NetworkState& state, Problems& problems) {
  const std::size_t pending = state.tasks.pending;
  if (state.max_pending == 0 || 10 * pending < 9 * state.max_pending) return;
  const bool is_full = pending >= state.max_pending;
  problems.push_back(
      {"queue_full", is_full ? Severity::error : Severity::warning,
       fmt::format("The queue is {}: {} of at most {} tasks are waiting.{}",
                   is_full ? "full" : "almost full", pending, state.max_pending,
                   is_full ? " New tasks are refused with status 429." : ""),
       "Start more workers. To let more tasks wait, raise --max-pending of the gateways."});
}

void check_needs(const NetworkState& state, Problems& problems) {
  if (!has_worker(state.cluster)) return;
  for (const auto& [system, wanted_bytes] : state.wanted_memory_bytes) {
    const Worker* largest = largest_worker(state.cluster, system);
    if (largest == nullptr) {
      problems.push_back(
          {"task_needs_proof_system", Severity::error,
           fmt::format("A waiting task needs the proof system {}, which no connected worker knows.",
                       system),
           "Upgrade a worker, and the coordinators: `zkp worker list` shows what the leader knows "
           "of "
           "each worker. The task waits until its deadline."});
    } else if (wanted_bytes > largest->memory_bytes) {
      problems.push_back(
          {"task_needs_more_memory",
           Severity::error,
           fmt::format(
               "A waiting task needs more memory than any connected worker for {} has: the proof "
               "needs {}, and the largest worker, {}, has {}.",
               system, size_text(wanted_bytes), largest->id, size_text(largest->memory_bytes)),
           fmt::format(
               "Start a worker on a machine with more than {} of memory. A worker uses as much as "
               "its setting --memory-mib allows. The task waits for it until its deadline.",
               size_text(wanted_bytes)),
           {largest->id}});
    }
  }
}

void check_circuits(const NetworkState& state, Problems& problems) {
  for (const auto& circuit : state.failed_circuits_of_project) {
    const std::string id = circuit.id.id_in_project();
    const std::string name = circuit.id.name().name;
    problems.push_back(
        {"circuit_failed", Severity::warning,
         fmt::format("The circuit {} makes no valid proofs: {}.", id, circuit.failure),
         fmt::format("Check that its .wasm and .zkey are from the same circuit, and register them "
                     "again: `zkp circuit add {} --wasm {}.wasm --zkey {}.zkey`.",
                     name, name, name)});
  }
}

// --- Machines -----------------------------------------------------------------------------------

// An upgrade has two versions side by side. A third one shows that an upgrade was not finished.
void check_versions(const NetworkState& state, Problems& problems) {
  std::map<std::string, std::vector<std::string>> programs{
      {state.gateway_version, {"this gateway"}}};
  for (const auto& coordinator : state.cluster.coordinators) {
    if (coordinator.version) programs[*coordinator.version].push_back(coordinator.id);
  }
  std::vector<std::string> workers;
  for (const Worker& worker : state.cluster.workers) {
    if (worker.state != WorkerState::dead && worker.version) {
      workers.push_back(worker.id);
      programs[*worker.version].push_back(worker.id);
    }
  }
  if (programs.size() <= 2) return;
  std::string list;
  for (const auto& [version, holders] : programs) {
    list += fmt::format("{}{} ({})", list.empty() ? "" : ", ", version, fmt::join(holders, ", "));
  }
  problems.push_back({"versions_differ", Severity::warning,
                      fmt::format("The programs have more than two versions: {}.", list),
                      "Upgrade the older programs.", std::move(workers)});
}

// Returns whether all other clocks agree that this gateway's clock is wrong.
bool is_own_clock_wrong(const std::vector<NetworkState::OtherClock>& clocks) {
  const auto is_ahead = [](const auto& clock) { return clock.ahead > kMaxClockDifference; };
  const auto is_behind = [](const auto& clock) { return clock.ahead < -kMaxClockDifference; };
  return clocks.size() > 2 &&
         (std::ranges::all_of(clocks, is_ahead) || std::ranges::all_of(clocks, is_behind));
}

void check_clocks(const NetworkState& state, Problems& problems) {
  if (is_own_clock_wrong(state.clocks)) {
    const base::Duration ahead = state.clocks.front().ahead;
    problems.push_back({"clock_differs", Severity::warning,
                        fmt::format("The clock of this gateway is {:.0f} s {} all others.",
                                    std::chrono::duration<double>(std::chrono::abs(ahead)).count(),
                                    ahead > base::Duration(0) ? "behind" : "ahead of"),
                        "Start the time service on its machine: `timedatectl set-ntp true`."});
    return;
  }
  for (const auto& clock : state.clocks) {
    if (std::chrono::abs(clock.ahead) <= kMaxClockDifference) continue;
    problems.push_back(
        {"clock_differs", Severity::warning,
         fmt::format("The clock of {} is {:.0f} s {} this gateway's.", clock.owner,
                     std::chrono::duration<double>(std::chrono::abs(clock.ahead)).count(),
                     clock.ahead > base::Duration(0) ? "ahead of" : "behind"),
         "Compare both with the right time, and start the time service where it does not run: "
         "`timedatectl set-ntp true`. Wrong clocks make valid certificates fail."});
  }
}

// Reports that the network has not followed a jump on which all clocks agree.
void check_network_time(const NetworkState& state, Problems& problems) {
  const auto differs = [](base::Duration ahead) {
    return std::chrono::abs(ahead) > kMaxClockDifference;
  };
  if (!differs(state.network_ahead) ||
      std::ranges::any_of(state.clocks, differs, &NetworkState::OtherClock::ahead)) {
    return;
  }
  problems.push_back(
      {"clock_differs", Severity::warning,
       fmt::format("The network's time is {:.0f} s {} all clocks.",
                   std::chrono::duration<double>(std::chrono::abs(state.network_ahead)).count(),
                   state.network_ahead > base::Duration(0) ? "ahead of" : "behind"),
       "The clocks have jumped. If they are wrong, correct them. Otherwise the network follows "
       "them after five minutes, at a moment when no task runs or has a deadline."});
}

void check_certificate(const ClusterState::Certificate& certificate, base::Time now,
                       const std::string& advice, Problems& problems) {
  const base::Duration left = certificate.expires - now;
  if (left > io::certificates::kWarnBeforeExpiry) return;
  const bool has_expired = left <= base::Duration(0);
  problems.push_back({"certificate_expires", has_expired ? Severity::error : Severity::warning,
                      fmt::format("The certificate of {} {} on {}.", certificate.holder,
                                  has_expired ? "expired" : "expires",
                                  base::to_rfc3339(certificate.expires).substr(0, 10)),
                      advice});
}

void check_certificates(const NetworkState& state, Problems& problems) {
  for (const auto& certificate : state.cluster.certificates) {
    check_certificate(
        certificate, state.now,
        fmt::format("Renew it in the folder of `zkp certs init`: `zkp certs renew FOLDER "
                    "{}`. Then copy its node.crt to its machine. No restart is needed.",
                    certificate.holder),
        problems);
  }
  if (!state.https_certificate) return;
  check_certificate(*state.https_certificate, state.now,
                    "Get a new one from the CA that issued it, and replace the files of "
                    "--tls-certificate and --tls-key. No restart is needed.",
                    problems);
}

}  // namespace

const char* name_of(Severity severity) { return severity == Severity::error ? "error" : "warning"; }

// A worker with memory_bytes == 0 does not count: it has not connected to the new leader yet.
bool has_worker(const ClusterState& cluster) {
  return std::ranges::any_of(cluster.workers, [](const Worker& worker) {
    return may_take_tasks(worker) && worker.memory_bytes > 0;
  });
}

const Worker* largest_worker(const ClusterState& cluster, std::string_view proof_system) {
  const Worker* largest = nullptr;
  for (const Worker& worker : cluster.workers) {
    if (!may_take_tasks(worker) || !worker.proof_systems.contains(proof_system)) continue;
    if (largest == nullptr || worker.memory_bytes > largest->memory_bytes) largest = &worker;
  }
  return largest;
}

std::optional<std::string> storage_problem_of(const ClusterState& cluster, const task::Task& task,
                                              const store::Circuit& circuit) {
  const auto is_needed = [&](const auto& problem) {
    const auto part = store::parse_part_name(problem.name);
    if (part) return part->upload == task.id;
    return !problem.name.empty() &&
           (problem.name == circuit.key_digest || problem.name == circuit.program_digest);
  };
  const auto& problems = cluster.storage_problems;
  auto found = std::ranges::find_if(problems, is_needed);
  if (found == problems.end()) {
    found =
        std::ranges::find_if(problems, [](const auto& problem) { return problem.name.empty(); });
  }
  if (found == problems.end()) return std::nullopt;
  return fmt::format("{} could not use the {}", found->program, found->message);
}

std::string size_text(std::uint64_t bytes) {
  constexpr std::uint64_t kMib = 1 << 20, kGib = 1 << 30;
  return bytes < kGib ? fmt::format("{} MiB", (bytes + kMib - 1) / kMib)
                      : fmt::format("{:.1f} GiB", static_cast<double>(bytes) / kGib);
}

Problem open_gateway() {
  return {
      "gateway_open", Severity::warning,
      "This gateway needs no API keys. Whoever reaches it can submit tasks, read all proofs, and "
      "replace or delete circuits.",
      "Create keys with `zkp keys create`, and start the gateway without --no-api-keys and "
      "--insecure. Each connection without TLS has a switch of its own."};
}

std::optional<Problem> find_restore(std::optional<base::Time> restored_at, base::Time now) {
  if (!restored_at || now - *restored_at > std::chrono::days(1)) return std::nullopt;
  return Problem{
      "database_restored", Severity::warning,
      fmt::format("The database was restored from a dump before {}. API keys and "
                  "circuits that were revoked "
                  "after the dump work again. Webhooks wait until they are resumed, because they "
                  "may have been removed or got another secret.",
                  base::to_rfc3339(*restored_at)),
      "Look through `zkp keys list`, and repeat `zkp keys revoke`, `zkp circuit "
      "revoke` and `zkp cluster replace-key`. In each project, look through `zkp webhooks list`. "
      "This warning ends after a day."};
}

Problems find_problems(const NetworkState& state) {
  Problems problems;
  check_certificates(state, problems);  // An expired certificate causes other problems.
  check_leader(state.cluster, problems);
  check_workers(state, problems);
  check_store(state, problems);
  check_storage(state.cluster, problems);
  if (auto restore = find_restore(state.restored_at, state.now)) problems.push_back(*restore);
  if (state.is_open) problems.push_back(open_gateway());
  check_queue(state, problems);
  check_needs(state, problems);
  check_circuits(state, problems);
  std::ranges::copy(state.problems_of_webhooks, std::back_inserter(problems));
  check_coordinators(state.cluster, problems);
  check_votes(state.cluster, problems);
  check_versions(state, problems);
  check_clocks(state, problems);
  check_network_time(state, problems);
  Problems sorted;
  for (const Severity severity : {Severity::error, Severity::warning}) {
    std::ranges::copy_if(problems, std::back_inserter(sorted),
                         [&](const Problem& problem) { return problem.severity == severity; });
  }
  return sorted;
}

}  // namespace zkp::cluster::gateway
