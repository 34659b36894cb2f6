#include "ceremony/contributor/contributor.h"

#include <thread>

#include <fmt/format.h>

#include "base/hex.h"
#include "ceremony/contributor/turn.h"
#include "ceremony/invitations.h"
#include "ceremony/public_files.h"
#include "cli/output/answer.h"
#include "cli/output/table.h"
#include "files/user_file.h"

namespace zkp::ceremony::contributor {
namespace {

constexpr const char* kTellOrganiser = "If that was not you, tell the organiser";

std::string use_of(const Entry& entry) {
  return fmt::format("{} at {}", describe(*entry.as<Contribution>()), base::to_rfc3339(entry.time));
}

// Reads the receipt of an earlier run, and never replaces another file.
base::Result<TurnReceipt> open_receipt(const std::filesystem::path& path,
                                       const CeremonyStatus& status) {
  if (std::error_code missing; !std::filesystem::exists(path, missing))
    return TurnReceipt{.entries = {status.first}};
  ZKP_TRY(const auto file, files::UserFile::open(path, files::Kind::json));
  const auto object = nlohmann::json::parse(file.text(), nullptr, false);
  auto receipt = TurnReceipt::parse(file.text());
  if (object.contains("url") && receipt.ok() && !receipt->entries.empty() &&
      receipt->entries[0].hash == status.first.hash) {
    return receipt;
  }
  return base::Error{
      base::ErrorCode::conflict,
      path.string() +
          " exists, and is no receipt of this ceremony. Choose another file with --receipt"};
}

bool has_circuit(const TurnReceipt& receipt, const Track& circuit) {
  return std::ranges::any_of(receipt.entries, [&](const Entry& entry) {
    return entry.as<Contribution>() != nullptr && entry.as<Contribution>()->circuit == circuit.name;
  });
}

bool is_complete(const TurnReceipt& receipt, const Beginning& beginning) {
  return std::ranges::all_of(beginning.circuits,
                             [&](const auto& circuit) { return has_circuit(receipt, circuit); });
}

// After a restore from a backup, the record can lack entries that the coordinator has signed. They
// move to another receipt, which proves that, and the contributor can take those turns again.
base::Status set_aside_dropped(TurnReceipt& receipt, const RemoteCeremony& remote,
                               const ContributeOptions& options, const prover::Job& job) {
  if (receipt.entries.size() <= 1) return {};
  ZKP_TRY(const Record record, read_record(remote.files(job)));
  const auto is_dropped = [&](const Entry& entry) {
    return entry.number > record.entries().size() ||
           record.entries()[entry.number - 1].hash != entry.hash;
  };
  const auto first = std::ranges::find_if(receipt.entries, is_dropped);
  if (first == receipt.entries.end()) return {};
  std::filesystem::path kept = options.receipt;
  kept.replace_extension(fmt::format("dropped-{:.8}.json", first->hash));
  ZKP_CHECK(base::write_file(kept, base::as_bytes(receipt.text())));
  for (const Entry& entry : receipt.entries) {
    if (!is_dropped(entry)) continue;
    const Contribution* const contribution = entry.as<Contribution>();
    options.say(fmt::format("The record no longer has {}.",
                            contribution != nullptr ? describe(*contribution) : "an announcement"));
  }
  options.say(
      fmt::format("Ask the organiser whether a backup was restored. {} proves what was signed.",
                  kept.string()));
  std::erase_if(receipt.entries, is_dropped);
  std::erase_if(receipt.recalled,
                [&](const auto& hash) { return record.find_contribution(hash) == nullptr; });
  return {};
}

class Participation {
 public:
  Participation(TurnWork::Context context, const ContributeOptions& options, TurnReceipt receipt)
      : context_(std::move(context)), options_(options), receipt_(std::move(receipt)) {}

  base::Result<TurnReceipt> run() {
    ZKP_CHECK(save_receipt());
    const base::Status status = take_turns();
    if (!status.ok()) {  // Nobody should wait for us.
      static_cast<void>(context_.remote.send({.method = "DELETE",
                                              .target = "/api/turn",
                                              .timeout_s = 2,
                                              .headers = context_.headers}));
    }
    const bool is_empty =
        receipt_.sent.empty() && std::ranges::none_of(receipt_.entries, &Entry::as<Contribution>);
    if (is_empty || (was_used_up() && !options_.wants_receipt)) {
      static_cast<void>(base::remove_file(options_.receipt));
    }
    ZKP_CHECK(status);
    return std::move(receipt_);
  }

 private:
  base::Status take_turns() {
    Patience patience(std::chrono::hours(1));
    std::optional<nlohmann::json> next;  // The answer to an upload saves a request.
    for (bool has_failed = false;;) {
      const auto asked =
          next ? base::Result(*std::exchange(next, {})) : context_.remote.call(visit(has_failed));
      const base::Result<bool> is_done = asked.ok() ? act_on(*asked, next) : asked.error();
      if (is_done.ok() && *is_done) return check_outcome();
      has_failed = !is_done.ok();
      if (!has_failed) {
        patience.reset();
        continue;
      }
      const base::Error& error = is_done.error();
      if (!may_pass(error) && error.code != base::ErrorCode::conflict) return error;
      if (may_pass(error)) say_once("Trying again: " + error.message);
      ZKP_CHECK(patience.pause(error, context_.job.stop));
    }
  }

  // No answer has the revision "none", so a request with it is not held.
  [[nodiscard]] io::HttpRequest visit(bool wants_answer_now) const {
    nlohmann::json body = nlohmann::json::object();
    if (!options_.name.empty()) body["name"] = options_.name;
    if (!revision_.empty()) body["after"] = wants_answer_now ? "none" : revision_;
    return {.method = "POST",
            .target = "/api/turn",
            .body = body.dump(),
            .stop = context_.job.stop,
            .headers = context_.headers};
  }

  // Returns whether nothing is left to do.
  base::Result<bool> act_on(const nlohmann::json& json, std::optional<nlohmann::json>& next) {
    ZKP_TRY(const TurnAnswer answer, TurnAnswer::from_json(json, context_.beginning));
    const bool is_first = std::exchange(revision_, answer.revision).empty();
    // An entry that could stand in the place of one that we have sent is never taken for the user's.
    const bool may_recall = is_first && receipt_.sent.empty() && answer.state != "closed";
    for (const Entry& entry : answer.entries) ZKP_CHECK(take_entry(entry, may_recall));
    if (answer.state == "done") return true;
    if (answer.state == "closed") {
      return base::Error{base::ErrorCode::failed_precondition,
                         "the ceremony accepts no more contributions"};
    }
    if (is_first && answer.name != cli::printable(options_.name))
      options_.say(fmt::format("This invitation has the name \"{}\" already.", answer.name));
    if (std::exchange(problem_, answer.problem) != answer.problem && !answer.problem.empty()) {
      options_.say("The coordinator says: " + answer.problem);
    }
    if (answer.state == "waiting" && std::exchange(ahead_, answer.ahead) != answer.ahead) {
      options_.say(fmt::format(
          "Waiting. Ahead of you: {}, about {}", answer.ahead,
          cli::duration_text(static_cast<double>(base::Duration(answer.wait).count()))));
    }
    if (answer.turn) {
      ZKP_TRY(next, take_turn(answer));
    }
    return false;
  }

  base::Result<nlohmann::json> take_turn(const TurnAnswer& answer) {
    ahead_ = SIZE_MAX;
    const Track& circuit = context_.beginning.circuits[answer.turn->circuit];
    // With a new invitation, as after a restore, somebody may contribute to a circuit again.
    const auto is_repeated = [&](const Entry& entry) {
      const Contribution* const own = entry.as<Contribution>();
      return own != nullptr && own->circuit == circuit.name &&
             (own->contributor == answer.contributor || accepted_.contains(own->hash));
    };
    if (has_circuit(receipt_, circuit))
      ZKP_CHECK(set_aside_dropped(receipt_, context_.remote, options_, context_.job));
    if (std::ranges::any_of(receipt_.entries, is_repeated)) {
      return base::Error{
          base::ErrorCode::failed_precondition,
          fmt::format("the coordinator asks for a contribution to {}, but {} has one", circuit.name,
                      options_.receipt.string())};
    }
    const std::jthread heartbeat([&](const std::stop_token& stop) {
      while (sleep_unless_stopped(base::Duration(answer.silence) / 4, stop)) {
        io::HttpRequest request = visit(/*wants_answer_now=*/true);
        request.stop = stop;
        static_cast<void>(context_.remote.send(std::move(request)));
      }
    });
    const bool is_new = !work_ || !work_->is_for(*answer.turn);
    if (is_new) work_.emplace(context_, *answer.turn);
    ZKP_TRY(const std::string hash, work_->compute());
    const bool was_sent = std::ranges::count(receipt_.sent, hash) > 0;
    if (!was_sent) {
      receipt_.sent.push_back(hash);
      ZKP_CHECK(save_receipt());
    }
    return work_->send(was_sent ? answer.turn->received_bytes : 0);
  }

  base::Status take_entry(const Entry& entry, bool may_recall) {
    if (std::ranges::count(receipt_.entries, entry.hash, &Entry::hash) > 0) return {};
    const Contribution* const contribution = entry.as<Contribution>();
    if (contribution != nullptr && std::ranges::count(receipt_.sent, contribution->hash) == 0) {
      if (!may_recall) {
        foreign_.insert(use_of(entry));
        return {};
      }
      options_.say(fmt::format("The invitation was used before, for {}. {}.", use_of(entry),
                               kTellOrganiser));
      receipt_.recalled.push_back(contribution->hash);
      receipt_.add(entry);
      return save_receipt();
    }
    if (contribution != nullptr && context_.beginning.phase == Phase::key &&
        contribution->delta_g2.empty()) {
      return base::Error{base::ErrorCode::failed_precondition,
                         "the coordinator has left out your input proof, so it may have given you "
                         "other points than those of the key. Do not trust this ceremony"};
    }
    receipt_.add(entry);
    if (contribution != nullptr) {
      std::erase(receipt_.sent, contribution->hash);
      accepted_.insert(contribution->hash);
      options_.say("Accepted: " + describe(*contribution));
    }
    return save_receipt();
  }

  [[nodiscard]] bool was_used_up() const {
    return receipt_.recalled.size() == context_.beginning.circuits.size();
  }

  [[nodiscard]] base::Status check_outcome() const {
    if (!foreign_.empty()) {
      return base::Error{
          base::ErrorCode::conflict,
          fmt::format("the invitation was used before, for {}{}. {}", *foreign_.begin(),
                      foreign_.size() > 1 ? " and others" : "", kTellOrganiser)};
    }
    if (was_used_up()) {
      return base::Error{
          base::ErrorCode::conflict,
          fmt::format("the invitation was used before, so nothing was contributed. {}",
                      options_.wants_receipt ? options_.receipt.string() + " has its receipt"
                                             : "--receipt FILE saves its receipt")};
    }
    if (!is_complete(receipt_, context_.beginning)) {
      return base::Error{
          base::ErrorCode::failed_precondition,
          "the coordinator says that you are done, but has not signed for each circuit"};
    }
    return {};
  }

  base::Status save_receipt() const {
    base::Status saved = base::write_file(options_.receipt, base::as_bytes(receipt_.text()));
    return saved.ok() ? saved
                      : base::Error{base::ErrorCode::failed_precondition, saved.error().message};
  }

  void say_once(const std::string& line) {
    if (std::exchange(last_said_, line) != line) options_.say(line);
  }

  const TurnWork::Context context_;
  const ContributeOptions& options_;
  TurnReceipt receipt_;
  std::optional<TurnWork> work_;
  std::string revision_, problem_, last_said_;
  std::size_t ahead_ = SIZE_MAX;
  std::set<std::string> accepted_;  // The hashes of the contributions of this run.
  std::set<std::string> foreign_;   // Somebody else has made these with our invitation.
};

}  // namespace

base::Result<TurnReceipt> contribute(const RemoteCeremony& remote, const CeremonyStatus& status,
                                     const ContributeOptions& options, const prover::Job& job) {
  const Beginning& beginning = status.beginning();
  ZKP_TRY(const auto* hosting, hosting_of(beginning));
  ZKP_TRY(TurnReceipt receipt, open_receipt(options.receipt, status));
  ZKP_CHECK(set_aside_dropped(receipt, remote, options, job));
  if (is_complete(receipt, beginning) && receipt.recalled.size() < beginning.circuits.size()) {
    const auto is_own = [&](const Entry& entry) {
      const Contribution* const contribution = entry.as<Contribution>();
      return contribution != nullptr && contribution->contributor == contributor_of(options.token);
    };
    if (std::ranges::any_of(receipt.entries, is_own)) return receipt;  // The command is repeated.
    return base::Error{
        base::ErrorCode::conflict,
        fmt::format("{} shows that you have contributed to each circuit. With a new invitation, "
                    "choose another --receipt",
                    options.receipt.string())};
  }
  receipt.url = remote.server().url + "/";
  if (status.announcement) receipt.add(*status.announcement);
  std::vector headers = {"X-Invitation: " + options.token,
                         "X-Session: " + base::random_id(job.random)};
  return Participation({remote, std::move(headers), beginning, hosting->turns(beginning.phase),
                        options.entropy, job},
                       options, std::move(receipt))
      .run();
}

}  // namespace zkp::ceremony::contributor
