#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/store/aliases.h"
#include "cluster/store/audit_log.h"
#include "cluster/store/inventory.h"
#include "cluster/store/key_standing.h"
#include "statement/input_signal.h"
#include "statement/proof_systems.h"
#include "statement/public_names.h"
#include "statement/timing.h"

// The circuits in the store. A registered circuit belongs to a project and has numbered versions,
// whose files a client has uploaded. A built-in circuit belongs to no project, and a worker makes
// its key when the first task needs it. store.h has the rules that hold for all calls.
namespace zkp::cluster::store {

// A built-in circuit, or one version of a registered circuit.
struct Circuit {
  CircuitId id;
  // Whether the circuit has a key. A built-in circuit that is waiting for its key is "wanted".
  bool ready = false;
  bool proven = false;   // A proof with this key has been verified.
  bool current = false;  // The name without a version refers to this version.
  // The digests of the .r1cs, .zkey and .wasm files in the ArtifactStore. Only a registered circuit
  // has a .wasm file, and it may lack the .r1cs file.
  std::string circuit_digest, key_digest, program_digest;
  // A built-in circuit always uses Groth16.
  std::string proof_system = statement::kGroth16;
  std::string verification_key_json;
  // The input signals of a registered circuit.
  statement::InputSignals inputs;
  SetupKind setup_kind = SetupKind::insecure;
  std::uint64_t constraint_count = 0;
  // The predicted peak memory of one proof.
  std::uint64_t memory_bytes = 0;
  // Why the circuit has failed, or empty. A built-in circuit fails if its key cannot be made. A
  // registered circuit fails if it is not proven yet and blames_circuit() holds for one of its
  // tasks.
  std::string failure;
  base::Time created_at{};
  // The number of wires. It is 0 for built-in circuits and for old ones that were stored
  // without it.
  std::uint64_t wire_count = 0;
  // The digest of a registered circuit's file of references (statement/references.h), or empty.
  // Unlike the other files, it can change, and is no part of the version's identity.
  std::string references_digest = {};
  bool is_revoked = false;  // The project has revoked this version's key.
  std::string flaw = {};    // Why everybody can forge proofs with the key. See label_of().
  // The timing of a registered circuit can change too. Only `fastest` uses the references. Workers
  // choose the timing of built-in circuits.
  statement::Timing timing = statement::Timing::uniform;
  bool is_unjudged = false;  // Its label comes from earlier rules, and may be too good.
  statement::PublicNames public_names = {};  // They come from the .sym of a registration.
};

// Returns the label that users see, and that decides about verdicts. It is `insecure` for every key
// with a flaw. If its setup_kind is `development` all the same, as with only a beacon, a name can
// refer to it, because tools make repeatable keys for tests that way.
SetupKind label_of(const Circuit& circuit);

std::set<std::string> files_of(const Circuit& circuit);

// Returns whether the failure of this task shows that its circuit does not work: the task has used
// up at least three attempts. It is false if the client sent a witness or share (which can be
// wrong), if a worker was lost, or if a visitor sent the task (who must not affect a circuit).
// But it is true for each task that has shown the key to differ from the .r1cs.
bool blames_circuit(const task::Task& task);

// Returns whether `next` can become the current version in place of `current` without an explicit
// request. A key with which somebody can forge proofs does not replace one with a better label. One
// whose setup_kind is `insecure` never becomes current.
bool may_replace(const Circuit& current, const Circuit& next);

struct VersionChange {
  std::uint64_t from = 0, to = 0;
  Author author = {};
  base::Time at{};
};

struct ReferencesChange {
  statement::RegisteredCircuit circuit;
  std::string digest;  // An empty digest removes the references.
  Author author = {};
  base::Time at{};

  [[nodiscard]] AuditEntry audit_entry() const;
};

struct Deletion {
  CircuitName name;
  // The versions, each with its files' size in bytes, which the store keeps for usage reports.
  // REQUIRES: there is at least one version.
  std::map<std::uint64_t, std::uint64_t> versions;
  Author author = {};
  base::Time at{};

  // What the store knows about these versions. check() returns the error of delete_circuits().
  struct Facts {
    bool all_exist = false;
    bool leaves_no_current = false;  // The current version would go while others would stay.
    std::uint64_t unfinished_tasks = 0;
  };
  [[nodiscard]] base::Status check(const Facts& facts) const;
  [[nodiscard]] AuditEntry audit_entry() const;
};

struct KeyDiscard {
  CircuitId circuit;
  Author author = {};
  base::Time at{};

  [[nodiscard]] base::Error not_found() const;
  [[nodiscard]] AuditEntry audit_entry() const;
};

// A function that returns one circuit fails with not_found if there is none. The circuits in lists
// have no verification_key_json, inputs or public_names, because these can be large.
class CircuitStore {
 public:
  virtual ~CircuitStore() = default;

  virtual base::Result<Circuit> find_circuit(const CircuitId& id) = 0;
  // Finds a built-in circuit or a circuit of the project, and prefers one that has not failed,
  // and among those a uniform one. Unless `names` is empty, the circuit has one of these names.
  virtual base::Result<Circuit> find_circuit_by_key(const ProjectId& project,
                                                    const std::string& key_digest,
                                                    const std::vector<std::string>& names = {}) = 0;
  // Finds the current version of a registered circuit.
  //
  // The first version without an insecure key becomes current. If it fails (see Circuit::failure),
  // the first version that has not failed and that may_replace() it becomes current, possibly
  // later, when such a version is registered. The audit log records that. Apart from that, only
  // set_current() changes the current version.
  virtual base::Result<Circuit> current_circuit(const CircuitName& name) = 0;
  // Finds a deleted version of the project by CircuitId::to_string() or by the digest of its key.
  // The result has only the id, that digest, the verification key, and its standing.
  virtual base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                                const std::string& id_or_digest) = 0;

  // Lists the latest versions of a registered circuit, or the latest shapes of a built-in one,
  // oldest first.
  virtual base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                         std::size_t limit) = 0;
  // Lists one version of each registered circuit in the project of `after`: the current version, or
  // the latest one if none is current. The list is sorted by name and begins after `after`.
  virtual base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                                 std::size_t limit) = 0;
  // Returns the subset of the names under which the project has registered a circuit.
  virtual base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) = 0;
  // Returns the project's totals, and how each of these files is used.
  virtual base::Result<Inventory> inventory(const ProjectId& project,
                                            const std::set<std::string>& digests) = 0;
  // Returns the digests of all files that any circuit refers to.
  virtual base::Result<std::set<std::string>> files_of_circuits() = 0;

  // Adds the circuit as the next version of this name, and returns it with its id. Fails if
  // VersionLimits::check() does. If a version with the same three files exists, returns that
  // version instead, clears its failure and sets its wire count. PostgreSQL's driver fails with
  // not_found if a file in limits.file_bytes is not in the ArtifactStore, and otherwise protects
  // these files from removal. The members references_digest, timing and public_names are ignored.
  //
  // The version and its pending tasks get `timing` in the same transaction. Without it, a version
  // that exists keeps its own, and a new one is uniform.
  virtual base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                                 const Author& author,
                                                 const VersionLimits& limits = {},
                                                 std::optional<statement::Timing> timing = {}) = 0;
  // Replaces the references of a version, and returns it. `limits` has the size of the new file.
  // Fails with not_found if the version does not exist, and otherwise as register_circuit() does.
  // Only growth of the project's files needs room. REQUIRES: limits.max_versions is kNoLimit.
  virtual base::Result<Circuit> set_references(const ReferencesChange& change,
                                               const VersionLimits& limits) = 0;
  // Changes the current version. The outcome is also `applied` if `to` is already current, because
  // the response to an earlier call can be lost. It is `superseded` if a third version is current,
  // or if `to` was deleted.
  // REQUIRES: version `to` is proven, and its key is not insecure.
  virtual base::Result<Outcome> set_current(const CircuitName& name,
                                            const VersionChange& change) = 0;
  // Replaces the input signals of a registered circuit, unless their stored names come from a
  // registration (has_final_names()). Fails with not_found if the circuit does not exist.
  virtual base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) = 0;
  // Replaces the names. Fails like set_inputs().
  virtual base::Status set_public_names(const CircuitId& id,
                                        const statement::PublicNames& names) = 0;
  // Deletes all of the versions or none. Their numbers are never used again, and only
  // deleted_circuit() and AccountStore::holdings() still find them. Their files and finished tasks
  // remain, and their open uploads end. Fails with not_found if a version does not exist, and with
  // `conflict` if unfinished tasks need one, or if the current version would go while others stay.
  virtual base::Status delete_circuits(const Deletion& deletion) = 0;

  virtual base::Result<KeyStanding> standing_of(const ProjectKey& key) = 0;
  // Gives the label and the flaw to each version with this key that has a better label, or the same
  // one without a flaw.
  virtual base::Status lower_label(const LabelChange& change) = 0;
  // Removes the flaws of all versions with this key. Those with the same file get the label, and
  // the others become `development`.
  virtual base::Status restore_label(const LabelRestoration& restoration) = 0;
  // These list the versions with Circuit::is_unjudged, and clear that for one of them.
  virtual base::Result<std::vector<CircuitId>> unjudged_versions() = 0;
  virtual base::Status mark_judged(const CircuitId& id) = 0;
  // Revokes a key, so that submissions for it fail, or undoes that. Returns the versions that have
  // the key, sorted by name and number.
  virtual base::Result<std::vector<CircuitId>> set_revoked(const Revocation& revocation) = 0;
  // Cancels the unfinished tasks of all versions with this key, and returns their number.
  virtual base::Result<std::size_t> cancel_tasks_with(const ProjectKey& key, base::Time now) = 0;

  // Counts the expected size of a built-in circuit's key against the project's storage limit,
  // unless the circuit exists or was counted before. Fails if BuiltInCharge::check() does.
  virtual base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                                       const BuiltInCharge& charge) = 0;
  // Lists the built-in circuits without a key that a pending task is waiting for. It leaves out
  // those with a task in flight, whose proof with a discarded key would look wrong under a new one.
  virtual base::Result<std::vector<Circuit>> wanted_circuits() = 0;
  // Stores the key of a built-in circuit, unless it already has one. Returns the stored circuit.
  virtual base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) = 0;
  // Takes the key from a built-in circuit, so that a worker makes a new one for its next task.
  // The old key counts as revoked in the project with the empty name.
  // Fails with not_found if the circuit has never been used.
  virtual base::Status discard_key(const KeyDiscard& discard) = 0;
  // Records that no worker could make the key, fails the tasks that are waiting for it, and returns
  // their ids. The next submission makes the circuit wanted again.
  virtual base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                         const task::Failure& failure,
                                                         base::Time now) = 0;
};

// The errors that both drivers return.
base::Error no_circuit(const std::string& id_or_name);
base::Error no_circuit_with_key(const std::string& key_digest);
base::Error no_deleted_circuit(const std::string& id_or_digest);
base::Error circuit_was_deleted(const CircuitId& id);

}  // namespace zkp::cluster::store
