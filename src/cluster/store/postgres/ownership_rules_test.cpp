#include "cluster/store/postgres/ownership_rules.h"

#include <gtest/gtest.h>

namespace zkp::cluster::store::postgres::ownership_rules_test {
namespace {

using enum OwnershipVerdict;
using enum OwnershipFacts::Coordinators;
using enum OwnershipFacts::Owner;
using enum OwnershipFacts::Wait;
using Claimant = OwnershipFacts::Claimant;
using Role = OwnershipFacts::Role;

struct Case {
  OwnershipFacts facts;
  OwnershipVerdict command, service, adoption;
};

const Case kCases[] = {
    {{.coordinators = running_elsewhere, .owner = self},
     coordinators_use_other,
     coordinators_use_other,
     coordinators_use_other},
    {{.coordinators = stopped_elsewhere, .owner = self}, coordinators_used_other, keep, keep},
    {{.owner = self_elsewhere, .claimant = Claimant::other}, is_copy, take, take},
    {{.owner = self, .claimant = Claimant::other}, defend, defend, defend},
    {{.owner = self, .wait = running, .has_lost_claim = true}, keep, keep, keep},
    // Another program of this database has made the claim, so this one begins its own wait.
    {{.owner = other, .claimant = Claimant::self}, wait, wait, wait},
    {{.owner = other, .claimant = Claimant::self, .wait = running}, wait, wait, wait},
    {{.owner = other, .claimant = Claimant::self, .wait = over}, take, take, take},
    // The owner has removed the claim, a third database has replaced it, or the marker is gone.
    {{.owner = other, .wait = over}, give_up, give_up, give_up},
    {{.owner = other, .claimant = Claimant::other, .wait = over}, give_up, give_up, give_up},
    {{.wait = running}, give_up, give_up, give_up},
    {{.owner = other, .has_lost_claim = true, .is_related = true}, in_use, in_use, claim},
    {{.has_lost_claim = true, .is_related = true}, take, take, take},
    {{.is_restored = true, .is_related = true}, may_be_in_use, take, take},
    {{.owner = other, .is_restored = true, .is_related = true}, claim, claim, claim},
    {{}, ask_is_related, ask_is_related, take},
    {{.is_related = false}, not_ours, ask_is_unused, take},
    {{.is_related = false, .is_unused = true}, not_ours, take, take},
    {{.is_related = false, .is_unused = false}, not_ours, not_ours, take},
    {{.owner = other, .is_related = false, .is_unused = true}, not_ours, claim, claim},
    {{.owner = other, .is_related = false, .is_unused = false}, not_ours, not_ours, claim},
};

TEST(OwnershipRules, GiveEachRoleItsVerdict) {
  for (const Case& row : kCases) {
    SCOPED_TRACE(testing::Message() << "row " << &row - kCases);
    const auto verdict_for = [&](Role role) {
      OwnershipFacts facts = row.facts;
      facts.role = role;
      return decide_ownership(facts);
    };
    EXPECT_EQ(verdict_for(Role::command), row.command);
    EXPECT_EQ(verdict_for(Role::gateway), row.service);
    EXPECT_EQ(verdict_for(Role::coordinator), row.service);
    EXPECT_EQ(verdict_for(Role::adoption), row.adoption);
  }
}

}  // namespace
}  // namespace zkp::cluster::store::postgres::ownership_rules_test
