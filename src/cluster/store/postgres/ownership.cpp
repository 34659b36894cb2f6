#include "cluster/store/postgres/ownership.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/log/log.h"

namespace zkp::cluster::store::postgres {
namespace {

using Clock = std::chrono::steady_clock;

constexpr PgQuery kIdentity{"database_identity",
                            "SELECT bucket_owner(), coalesce(lost_claim, ''), note_restore() IS "
                            "NOT NULL FROM database_identity"};
constexpr PgQuery kNoteLostClaim{"note_lost_claim",
                                 "UPDATE database_identity SET lost_claim = nullif($1, '')"};
// Returns the place of the coordinators that ran last, and whether they still run. It returns
// nothing if one of them has the place $1, or if their rows come from a dump.
constexpr PgQuery kOtherPlace{
    "other_place",
    "WITH last AS (SELECT * FROM coordinator_buckets WHERE place <> '' AND seen_at > greatest("
    "(SELECT max(seen_at) FROM coordinator_buckets) - interval '30 seconds', "
    "(SELECT restored_at FROM origin))) "
    "SELECT place, seen_at > now() - interval '30 seconds' FROM last "
    "WHERE $1 NOT IN (SELECT place FROM last) ORDER BY seen_at DESC LIMIT 1"};
constexpr PgQuery kDeleteOtherPlaces{"forget_other_places",
                                     "DELETE FROM coordinator_buckets WHERE place <> $1"};
constexpr PgQuery kAnyObject{
    "any_object",
    "SELECT key FROM artifact_objects WHERE upload_id IS NOT NULL AND block_digests IS NOT NULL "
    "LIMIT 1"};
constexpr PgQuery kKnowsKey{"knows_object_key", "SELECT key FROM artifact_objects WHERE key = $1"};

base::Error not_ours() {
  return io::s3::storage_error(
      "the bucket and its prefix do not belong to this database. Check --s3-url and --database. If "
      "both are right, and no other network needs the objects, run `zkp storage adopt`");
}

base::Error in_use() {
  return io::s3::storage_error(
      "another network with another database uses this bucket and prefix. Give a copy of a "
      "database a copy of the bucket. To replace that network, stop it and run `zkp storage "
      "adopt`");
}

base::Error may_be_in_use() {
  return io::s3::storage_error(
      "this database comes from a dump, and the bucket has no marker, so another network "
      "may still use it. If none does, run `zkp storage adopt`");
}

base::Error coordinators_use(const std::string& theirs, const std::string& place) {
  return io::s3::storage_error(fmt::format(
      "the coordinators use {}, but this program has {}. Check its --s3-url. To change the "
      "network's bucket, first restart the coordinators with the new one",
      theirs, place));
}

base::Error coordinators_used(const std::string& theirs, const std::string& place) {
  return io::s3::storage_error(fmt::format(
      "the coordinators last used {}, but this command has {}. Check its --s3-url. If the network "
      "shall use this one, run `zkp storage adopt`",
      theirs, place));
}

base::Error is_copy(const std::string& original) {
  return io::s3::storage_error(fmt::format(
      "this is a copy of the database's bucket {}. Check --s3-url. If the network shall "
      "use the copy, run `zkp storage adopt`",
      original));
}

// Returns the part of a database's name that it has in common with its copies.
std::string lineage_of(const std::string& name) { return name.substr(0, name.find('/')); }

}  // namespace

bool is_our_key(std::string_view key) {
  return key.starts_with(kKeyPrefix) && key.size() == kKeyPrefix.size() + 32 &&
         base::from_hex(key.substr(kKeyPrefix.size())).ok();
}

// What the marker and the database say at one moment.
struct Ownership::Observation {
  std::string self, place;  // This database's name in markers, and this program's place.
  std::string lost_claim;   // The own_marker() of a claim that the owner has removed, if any.
  bool is_restored = false;
  // The three words of the marker, each of which may be empty. In a copy of a bucket, the marker
  // still names the original's place.
  std::string owner, owners_place, claimant;
  // The place of the coordinators that ran last, or empty if one of them has this program's place.
  std::string other_place;
  bool is_other_place_used = false;

  [[nodiscard]] std::string own_marker() const { return self + ' ' + place; }
};

base::Status Ownership::refresh() {
  const std::lock_guard refreshing(refreshing_);
  ZKP_TRY(const Observation seen, observe());
  if (role_ == Role::adoption && !seen.other_place.empty() && !seen.is_other_place_used) {
    ZKP_CHECK(pool_.write(kDeleteOtherPlaces, Params().text(seen.place)));
  }
  ZKP_TRY(const OwnershipVerdict verdict, reach_verdict(seen));
  ZKP_CHECK(carry_out(verdict, seen));
  const bool waits = verdict == OwnershipVerdict::claim || verdict == OwnershipVerdict::wait;
  const std::lock_guard lock(mutex_);
  claimed_at_ = waits ? std::optional(claimed_at_.value_or(Clock::now())) : std::nullopt;
  status_ = status_after(verdict, seen);
  return *status_;
}

base::Status Ownership::check() {
  std::unique_lock lock(mutex_);
  if (status_) return *status_;
  lock.unlock();
  // Probing first keeps callers from waiting for each other while the storage is down.
  ZKP_CHECK(bucket_.probe());
  return refresh();
}

bool Ownership::is_owner() const {
  const std::lock_guard lock(mutex_);
  return status_ && status_->ok();
}

bool Ownership::is_claiming() const {
  const std::lock_guard lock(mutex_);
  return claimed_at_.has_value();
}

base::Status Ownership::check_relation() {
  const std::lock_guard refreshing(refreshing_);
  ZKP_TRY(const Observation seen, observe());
  if (seen.is_other_place_used) return coordinators_use(seen.other_place, seen.place);
  ZKP_TRY(const bool related, is_related(seen));
  if (related) return {};
  return not_ours();
}

base::Result<Ownership::Observation> Ownership::observe() {
  ZKP_CHECK(bucket_.probe());
  ZKP_TRY(const std::string marker, bucket_.read_marker());
  Observation seen;
  seen.place = bucket_.place();
  std::istringstream(marker) >> seen.owner >> seen.owners_place >> seen.claimant;
  const auto rows = pool_.write(kIdentity);
  if (rows.ok()) {
    last_name_ = seen.self = rows->text(0, 0);
    seen.lost_claim = rows->text(0, 1);
    seen.is_restored = rows->flag(0, 2);
    if (role_ != Role::coordinator) ZKP_CHECK(observe_coordinators(seen));
    return seen;
  }
  // The owner keeps its bucket while its database is down.
  if (!seen.claimant.empty() && seen.owner == last_name_) {
    ZKP_CHECK(bucket_.write_marker(seen.owner + ' ' + seen.owners_place));
  }
  return rows.error();
}

base::Status Ownership::observe_coordinators(Observation& seen) {
  ZKP_TRY(const Rows rows, pool_.read(kOtherPlace, Params().text(seen.place)));
  if (rows.empty()) return {};
  seen.other_place = rows.text(0, 0);
  seen.is_other_place_used = rows.flag(0, 1);
  return {};
}

OwnershipFacts Ownership::facts_of(const Observation& seen) const {
  using Facts = OwnershipFacts;
  Facts facts{.role = role_,
              .has_lost_claim = seen.lost_claim == seen.own_marker(),
              .is_restored = seen.is_restored};
  if (!seen.other_place.empty()) {
    facts.coordinators = seen.is_other_place_used ? Facts::Coordinators::running_elsewhere
                                                  : Facts::Coordinators::stopped_elsewhere;
  }
  if (seen.owner == seen.self) {
    facts.owner =
        seen.owners_place == seen.place ? Facts::Owner::self : Facts::Owner::self_elsewhere;
  } else if (!seen.owner.empty()) {
    facts.owner = Facts::Owner::other;
  }
  if (!seen.claimant.empty()) {
    facts.claimant = seen.claimant == seen.self ? Facts::Claimant::self : Facts::Claimant::other;
  }
  if (claimed_at_) {
    facts.wait =
        Clock::now() - *claimed_at_ >= claim_time_ ? Facts::Wait::over : Facts::Wait::running;
  }
  return facts;
}

base::Result<OwnershipVerdict> Ownership::reach_verdict(const Observation& seen) {
  OwnershipFacts facts = facts_of(seen);
  if (decide_ownership(facts) == OwnershipVerdict::ask_is_related) {
    ZKP_TRY(facts.is_related, is_related(seen));
  }
  if (decide_ownership(facts) == OwnershipVerdict::ask_is_unused) {
    ZKP_TRY(facts.is_unused, is_unused());
  }
  return decide_ownership(facts);
}

base::Status Ownership::carry_out(OwnershipVerdict verdict, const Observation& seen) {
  using enum OwnershipVerdict;
  if (verdict == defend) {
    base::log_warning("object storage: another database has claimed this network's bucket in vain");
  }
  if (verdict == take || verdict == defend) {
    ZKP_CHECK(bucket_.write_marker(seen.own_marker()));
    if (seen.lost_claim == seen.own_marker()) {
      ZKP_CHECK(pool_.write(kNoteLostClaim, Params().text("")));
    }
  } else if (verdict == claim) {
    ZKP_CHECK(
        bucket_.write_marker(fmt::format("{} {} {}", seen.owner, seen.owners_place, seen.self)));
  } else if (verdict == give_up) {
    ZKP_CHECK(pool_.write(kNoteLostClaim, Params().text(seen.own_marker())));
  }
  return {};
}

base::Status Ownership::status_after(OwnershipVerdict verdict, const Observation& seen) const {
  switch (verdict) {
    case OwnershipVerdict::keep:
    case OwnershipVerdict::take:
    case OwnershipVerdict::defend:
      return {};
    case OwnershipVerdict::claim:
    case OwnershipVerdict::wait:
      return io::s3::storage_error(
          fmt::format("this database takes over the bucket from another one. That takes {:.0f} s",
                      std::chrono::duration<double>(claim_time_).count()));
    case OwnershipVerdict::give_up:
    case OwnershipVerdict::in_use:
      return in_use();
    case OwnershipVerdict::coordinators_use_other:
      return coordinators_use(seen.other_place, seen.place);
    case OwnershipVerdict::coordinators_used_other:
      return coordinators_used(seen.other_place, seen.place);
    case OwnershipVerdict::is_copy:
      return is_copy(seen.owners_place);
    case OwnershipVerdict::may_be_in_use:
      return may_be_in_use();
    case OwnershipVerdict::not_ours:
      return not_ours();
    case OwnershipVerdict::ask_is_related:
    case OwnershipVerdict::ask_is_unused:
      break;
  }
  ZKP_ASSERT(false);
}

base::Result<bool> Ownership::is_related(const Observation& seen) {
  if (lineage_of(seen.owner) == lineage_of(seen.self)) return true;
  ZKP_TRY(const std::vector<std::string> stored, bucket_.first_keys(std::string(kKeyPrefix)));
  for (const std::string& key : stored) {
    ZKP_TRY(const Rows known, pool_.read(kKnowsKey, Params().text(key)));
    if (!known.empty()) return true;
  }
  return false;
}

base::Result<bool> Ownership::is_unused() {
  ZKP_TRY(const std::vector<std::string> stored, bucket_.first_keys(std::string(kKeyPrefix)));
  ZKP_TRY(const Rows listed, pool_.read(kAnyObject));
  return listed.empty() && std::ranges::none_of(stored, is_our_key);
}

}  // namespace zkp::cluster::store::postgres
