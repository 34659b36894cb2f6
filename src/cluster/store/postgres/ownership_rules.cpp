#include "cluster/store/postgres/ownership_rules.h"

namespace zkp::cluster::store::postgres {
namespace {

// Decides about a bucket that the database neither owns nor is claiming.
OwnershipVerdict decide_acquisition(const OwnershipFacts& facts) {
  using enum OwnershipVerdict;
  const bool has_owner = facts.owner != OwnershipFacts::Owner::nobody;
  const bool is_command = facts.role == OwnershipFacts::Role::command;
  const OwnershipVerdict acquire = has_owner ? claim : take;

  if (facts.role == OwnershipFacts::Role::adoption) return acquire;
  if (has_owner && facts.has_lost_claim) return in_use;
  if (!has_owner && facts.is_restored && is_command) return may_be_in_use;
  if (!facts.is_related.has_value()) return ask_is_related;
  if (*facts.is_related) return acquire;
  if (is_command) return not_ours;
  if (!facts.is_unused.has_value()) return ask_is_unused;
  return *facts.is_unused ? acquire : not_ours;
}

}  // namespace

OwnershipVerdict decide_ownership(const OwnershipFacts& facts) {
  using enum OwnershipVerdict;
  using Facts = OwnershipFacts;
  const bool is_command = facts.role == Facts::Role::command;

  if (facts.coordinators == Facts::Coordinators::running_elsewhere) return coordinators_use_other;
  if (facts.coordinators == Facts::Coordinators::stopped_elsewhere && is_command) {
    return coordinators_used_other;
  }
  if (facts.owner == Facts::Owner::self_elsewhere) return is_command ? is_copy : take;
  if (facts.owner == Facts::Owner::self) {
    return facts.claimant == Facts::Claimant::nobody ? keep : defend;
  }
  if (facts.claimant == Facts::Claimant::self) return facts.wait == Facts::Wait::over ? take : wait;
  return facts.wait == Facts::Wait::not_begun ? decide_acquisition(facts) : give_up;
}

}  // namespace zkp::cluster::store::postgres
