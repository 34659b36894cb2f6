#pragma once

#include <optional>

// Decides whether a database owns a bucket, and so may write and delete its objects. ownership.h
// explains the marker and the claims, gathers the facts, and carries out the verdict.
namespace zkp::cluster::store::postgres {

struct OwnershipFacts {
  // Which buckets a program may take for its database. A `command` (`zkp storage`) takes only one
  // whose objects or marker the database knows. Gateways and coordinators also take an unused one,
  // and `adoption` (`zkp storage adopt`) takes any. But only a coordinator may choose a bucket that
  // the running coordinators do not use.
  enum class Role { command, adoption, gateway, coordinator };
  // The bucket of the coordinators that ran last. A coordinator itself always says `here`.
  enum class Coordinators { here, stopped_elsewhere, running_elsewhere };
  // In a copy of this database's bucket, the marker names this database with another place.
  enum class Owner { nobody, self, self_elsewhere, other };
  enum class Claimant { nobody, self, other };
  // How long this program has been waiting for a claim, compared with the time that claims take.
  enum class Wait { not_begun, running, over };

  Role role = Role::command;
  Coordinators coordinators = Coordinators::here;
  Owner owner = Owner::nobody;
  Claimant claimant = Claimant::nobody;
  Wait wait = Wait::not_begun;
  bool has_lost_claim = false;  // The owner has once removed this database's claim to this place.
  bool is_restored = false;     // The database comes from a dump.

  // These facts can need a listing of the bucket, so they are unset until a verdict asks for them.
  std::optional<bool> is_related =
      {};  // The database shares the owner's origin, or knows an object.
  std::optional<bool> is_unused = {};  // Neither the bucket nor the database has any objects.
};

enum class OwnershipVerdict {
  // The database owns the bucket. `take` and `defend` write a marker that says so.
  keep,
  take,
  defend,
  // It may own the bucket later. `claim` adds its claim to the marker.
  claim,
  wait,
  // It does not own the bucket. `give_up` records the lost claim in the database.
  give_up,
  coordinators_use_other,
  coordinators_used_other,
  is_copy,
  in_use,
  may_be_in_use,
  not_ours,
  // Nothing can be decided without this fact.
  ask_is_related,
  ask_is_unused,
};

// The first row that fits gives the verdict.
//
//   facts                               command                  gateway, coordinator    adoption
//   coordinators run elsewhere          coordinators_use_other for every role
//   coordinators stopped elsewhere      coordinators_used_other  -                       -
//   the owner is self, elsewhere        is_copy                  take                    take
//   the owner is self, with a claimant  defend                   defend                  defend
//   the owner is self                   keep                     keep                    keep
//   own claim, and the wait is over     take                     take                    take
//   own claim                           wait                     wait                    wait
//   own claim vanished during the wait  give_up                  give_up                 give_up
//   another owner, and a lost claim     in_use                   in_use                  -
//   no owner, and a restored database   may_be_in_use            -                       -
//   related                             acquire                  acquire                 acquire
//   unused                              not_ours                 acquire                 acquire
//   anything else                       not_ours                 not_ours                acquire
//
// To acquire is to `take` a bucket without an owner, and to `claim` any other.
OwnershipVerdict decide_ownership(const OwnershipFacts& facts);

}  // namespace zkp::cluster::store::postgres
