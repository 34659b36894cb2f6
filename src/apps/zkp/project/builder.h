#pragma once

#include "apps/zkp/project/named_key.h"
#include "apps/zkp/shared/files.h"
#include "project/compiler.h"
#include "project/lock_file.h"

namespace zkp::apps {

// Brings the files of a project's circuits up to date, and says on standard error what it makes.
// No other process builds the project during its lifetime.
class ProjectBuilder {
 public:
  // Only `zkp build` changes what the lock file says about a circuit. If other commands did, they would
  // make a later comparison pass.
  enum class LockUse : std::uint8_t { read, update, compare };

  // REQUIRES: the arguments outlive the result.
  static base::Result<ProjectBuilder> begin(const project::Manifest& manifest,
                                            const cli::Environment& environment,
                                            LockUse lock_use = LockUse::read);

  // Makes the .r1cs, the .sym and the .wasm. Returns what the lock file would say about them.
  base::Result<project::LockedCircuit> compile(const project::ProjectCircuit& circuit);
  // Also checks the circuit, makes all its other files, and updates or compares the lock file.
  base::Status build(const project::ProjectCircuit& circuit);
  // Notes in the lock file that the key's setup was for these constraints.
  base::Status note_setup(const SetupOfKey& setup);
  // Returns whether the lock file has other constraints for that setup.
  [[nodiscard]] bool contradicts_lock(const SetupOfKey& now) const;

 private:
  ProjectBuilder(const project::Manifest& manifest, const cli::Environment& environment,
                 LockUse lock_use, project::BuildFolder folder, project::Compiler compiler,
                 project::LockFile locked)
      : manifest_(manifest),
        environment_(environment),
        lock_use_(lock_use),
        folder_(std::move(folder)),
        compiler_(std::move(compiler)),
        locked_(std::move(locked)) {}

  base::Result<project::LockedCircuit> recipe_of(const project::ProjectCircuit& circuit,
                                                 const project::CircuitSources& sources);
  base::Result<std::string> run_circom(const project::ProjectCircuit& circuit,
                                       const project::CircuitSources& sources);
  base::Status compare_with_lock(const std::string& name, const project::LockedCircuit& now,
                                 decltype(&project::compare_recipes) compare) const;
  base::Status check_constraints(const project::ProjectCircuit& circuit,
                                 const project::LockedCircuit& made);
  base::Status provide_key(const project::ProjectCircuit& circuit,
                           const project::LockedCircuit& made);
  base::Status write_verifiers(const project::ProjectCircuit& circuit,
                               const project::LockedCircuit& made);
  base::Status compare_setup(const project::ProjectCircuit& circuit, const SetupOfKey& now);
  base::Status update_lock(const std::string& name, project::LockedCircuit made);
  base::Status save_lock(project::LockFile next);

  const project::Manifest& manifest_;
  const cli::Environment& environment_;
  LockUse lock_use_;
  project::BuildFolder folder_;
  project::Compiler compiler_;
  project::LockFile locked_;
};

}  // namespace zkp::apps
