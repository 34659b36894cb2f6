#include "apps/zkp/project/builder.h"

#include <ranges>

#include <fmt/format.h>

#include "apps/zkp/project/build_steps.h"
#include "apps/zkp/shared/named_signals.h"
#include "base/os/new_file.h"
#include "base/os/process.h"
#include "base/version/version.h"
#include "cli/output/table.h"
#include "statement/public_names.h"

namespace zkp::apps {
namespace {

using project::LockedCircuit;
using project::ProjectCircuit;

std::filesystem::path lock_path_of(const project::Manifest& manifest) {
  return (manifest.root / project::kLockFileName).lexically_normal();
}

base::Result<project::LockFile> read_lock_of(const project::Manifest& manifest) {
  if (std::error_code missing; !exists(lock_path_of(manifest), missing)) return project::LockFile();
  const auto document = project::TomlDocument::read(lock_path_of(manifest));
  auto circuits = document.ok() ? project::read_lock(*document) : document.error();
  if (circuits.ok()) return circuits;
  base::Error error = std::move(circuits).error();
  error.details.push_back({"",
                           "Repair or restore the file. After a conflict in git, take either side, "
                           "but keep the lines of [setups] from both, and run `zkp build`"});
  return error;
}

base::Error lock_differs(const project::Manifest& manifest, const std::string& circuit,
                         const std::vector<std::string>& differences) {
  base::Error error{
      base::ErrorCode::failed_precondition,
      fmt::format("{} differs from {}. If that is intended, run `zkp build` and commit the file",
                  circuit, lock_path_of(manifest).string()),
      base::Reason::mismatch};
  for (const std::string& line : differences) error.details.push_back({"", line});
  return error;
}

std::string stamp_of_sources(const project::CircuitSources& sources) {
  std::vector<std::filesystem::path> paths;
  for (const auto& source : sources.files) paths.push_back(source.real);
  return base::stamp_of(paths);
}

// Steps other than circom's depend on this program too.
std::string recipe_from(std::initializer_list<std::string_view> parts) {
  return fmt::format("{}\n{}", base::version_line("zkp"), fmt::join(parts, "\n"));
}

}  // namespace

base::Result<ProjectBuilder> ProjectBuilder::begin(const project::Manifest& manifest,
                                                   const cli::Environment& environment,
                                                   LockUse lock_use) {
  ZKP_TRY(auto folder, project::BuildFolder::open(manifest.output, environment.stop, [] {
            cli::say_as_zkp(stderr, {"Waiting for another build of this project"});
          }));
  ZKP_TRY(auto locked, read_lock_of(manifest));
  for (const auto& [name, circuit] : locked.circuits) {
    if (lock_use == LockUse::compare && !manifest.circuit_named(name).ok())
      return lock_differs(manifest, name, {"the project no longer has this circuit"});
  }
  ZKP_TRY(auto compiler, project::Compiler::find(manifest.root, folder, environment.stop));
  return ProjectBuilder(manifest, environment, lock_use, std::move(folder), std::move(compiler),
                        std::move(locked));
}

base::Result<LockedCircuit> ProjectBuilder::recipe_of(const ProjectCircuit& circuit,
                                                      const project::CircuitSources& sources) {
  LockedCircuit recipe{.compiler = compiler_.version,
                       .options = fmt::to_string(fmt::join(circuit.options, " ")),
                       .main_component = circuit.main_component,
                       .sources = {}};
  // A package has one name, wherever its package manager has put the folder node_modules.
  const auto from_root = [&](const std::filesystem::path& path) {
    const std::string name = absolute(path)
                                 .lexically_normal()
                                 .lexically_proximate(absolute(manifest_.root).lexically_normal())
                                 .generic_string();
    const std::string inner = name.substr(std::min(name.find_first_not_of("./"), name.size()));
    return inner.starts_with("node_modules/") ? inner : name;
  };
  for (const auto& [path, real] : sources.files) {
    ZKP_TRY(const std::string digest, folder_.digest_of(real));
    // Links can give two files one path.
    if (!recipe.sources.emplace(from_root(path), digest).second)
      recipe.sources[from_root(path) + " " + digest] = digest;
  }
  return recipe;
}

base::Result<std::string> ProjectBuilder::run_circom(const ProjectCircuit& circuit,
                                                     const project::CircuitSources& sources) {
  say_about(circuit, "compiling with circom " + compiler_.version);
  ZKP_TRY(const auto outcome, compiler_.compile(circuit, sources, folder_, environment_.stop));
  for (const auto line : outcome.messages | std::views::split('\n')) {
    if (!line.empty()) cli::say_as_zkp(stderr, {cli::printable(std::string_view(line))});
  }
  if (outcome.has_compiled) return std::string();
  const char* const hint =
      outcome.messages.contains(circuit.built.main.filename().string())
          ? ". Its main.circom comes from the keys template, parameters and public in zkp.toml, "
            "which are only for a source without a main component"
          : "";
  return base::Error{base::ErrorCode::invalid_argument,
                     "circom could not compile " + circuit.name + hint, base::Reason::malformed};
}

base::Result<LockedCircuit> ProjectBuilder::compile(const ProjectCircuit& circuit) {
  const project::BuiltFiles& files = circuit.built;
  ZKP_TRY(const auto sources, project::CircuitSources::find(circuit, compiler_.links));
  const std::string stamp = stamp_of_sources(sources);
  ZKP_TRY(LockedCircuit made, recipe_of(circuit, sources));
  ZKP_CHECK(compare_with_lock(circuit.name, made, project::compare_recipes));

  // The order of the files tells which of two with one name each include has found.
  std::string recipe = compiler_.digest + project::write_lock({{{circuit.name, made}}});
  for (const auto& source : sources.files) recipe += source.real.string() + "\n";
  const auto make = [&]() -> base::Result<std::string> {
    ZKP_CHECK(run_circom(circuit, sources));
    const auto after = project::CircuitSources::find(circuit, compiler_.links);
    if (after.ok() && stamp_of_sources(*after) == stamp) return std::string();
    return base::Error{
        base::ErrorCode::conflict,
        fmt::format("a source of {} has changed during the build: run it again", circuit.name)};
  };
  ZKP_CHECK(
      folder_.run({circuit.name + " circom", recipe, {files.r1cs, files.sym, files.wasm}}, make));
  for (const auto* result : {&files.r1cs, &files.sym, &files.wasm}) {
    ZKP_TRY(made.results[result->extension().string().substr(1)], folder_.digest_of(*result));
  }
  const std::string origin =
      made.results.at("r1cs") + (circuit.own_key.empty() ? "" : " with a named key");
  ZKP_CHECK(folder_.run({circuit.name + " cleaning", origin, {}},
                        [&] { return remove_derived_files(circuit); }));
  ZKP_TRY(const auto r1cs, R1csFile::open(files.r1cs.string()));
  ZKP_TRY(made.public_signals,
          read_names_of_public_signals(files.sym.string(), r1cs.header.public_count()));
  ZKP_CHECK(folder_.save());
  return made;
}

base::Status ProjectBuilder::compare_with_lock(const std::string& name, const LockedCircuit& now,
                                               decltype(&project::compare_recipes) compare) const {
  if (lock_use_ != LockUse::compare) return {};
  const auto locked = locked_.circuits.find(name);
  const auto differences = locked == locked_.circuits.end()
                               ? std::vector<std::string>{"the circuit is not locked yet"}
                               : compare(locked->second, now);
  return differences.empty() ? base::Status() : lock_differs(manifest_, name, differences);
}

base::Status ProjectBuilder::check_constraints(const ProjectCircuit& circuit,
                                               const LockedCircuit& made) {
  const bool is_thorough = lock_use_ == LockUse::compare;
  ZKP_TRY(const std::string accepted,
          circuit.accepted.empty() ? std::string() : folder_.digest_of(circuit.accepted));
  const std::vector<std::string> examples = example_inputs_of(circuit);
  const std::string recipe = recipe_from(
      {made.results.at("r1cs"), made.results.at("sym"), made.results.at("wasm"), accepted,
       is_thorough ? "thorough" : "quick", fmt::to_string(fmt::join(examples, "\n"))});
  ZKP_TRY(const std::string summary, folder_.run({circuit.name + " check", recipe, {}}, [&] {
    return check_built_circuit(circuit, examples, is_thorough, environment_);
  }));
  if (!summary.empty()) cli::warn({circuit.name, summary});
  return {};
}

base::Status ProjectBuilder::provide_key(const ProjectCircuit& circuit, const LockedCircuit& made) {
  const std::string& r1cs = made.results.at("r1cs");
  if (circuit.own_key.empty()) {
    ZKP_CHECK(folder_.run({circuit.name + " key", r1cs, {circuit.built.development_key}},
                          [&] { return write_key_for_development(circuit, environment_); }));
    return {};
  }
  const std::string& key = made.results.at("key");
  ZKP_TRY(const std::string digests,
          folder_.run({circuit.name + " named key", recipe_from({r1cs, key}), {}},
                      [&] { return check_named_key(circuit, environment_); }));
  const std::size_t half = digests.size() / 2;
  return half == 0 ? base::Status()
                   : compare_setup(circuit, {digests.substr(0, half), digests.substr(half)});
}

base::Status ProjectBuilder::compare_setup(const ProjectCircuit& circuit, const SetupOfKey& now) {
  const std::string command =
      fmt::format("`zkp zkey verify {} POWERS.ptau {}`", circuit.name, circuit.own_key.string());
  if (!locked_.setups.contains(now.setup) && lock_use_ != LockUse::compare)
    ZKP_CHECK(note_setup({now.setup, guess_constraints(circuit, now, environment_)}));
  const auto known = locked_.setups.find(now.setup);
  if (known != locked_.setups.end() && known->second == now.constraints) return {};
  if (contradicts_lock(now)) {
    base::Error stale = stale_key_of(circuit);
    stale.details.push_back({"", "This is what zkp.lock knows of the key. If it is wrong, " +
                                     command + " corrects it"});
    return stale;
  }
  const std::string doubt =
      "the key does not show all its constraints, and the project has not seen its setup. Confirm "
      "it with " +
      command;
  if (lock_use_ == LockUse::compare)
    return base::Error{base::ErrorCode::failed_precondition,
                       circuit.own_key.string() + ": " + doubt};
  cli::warn({circuit.own_key.string(), doubt});
  return {};
}

bool ProjectBuilder::contradicts_lock(const SetupOfKey& now) const {
  const auto known = locked_.setups.find(now.setup);
  return known != locked_.setups.end() && !known->second.ends_with(now.constraints);
}

base::Status ProjectBuilder::note_setup(const SetupOfKey& setup) {
  project::LockFile next = locked_;
  next.setups[setup.setup] = setup.constraints;
  return save_lock(std::move(next));
}

base::Status ProjectBuilder::write_verifiers(const ProjectCircuit& circuit,
                                             const LockedCircuit& made) {
  const project::BuiltFiles& files = circuit.built;
  ZKP_TRY(const std::string key, folder_.digest_of(circuit.key()));
  const bool allows_insecure = base::is_switched_on("ZKP_ALLOW_INSECURE_SETUP");
  const std::string recipe =
      recipe_from({key, made.results.at("sym"), circuit.contract.name, circuit.contract.implements,
                   allows_insecure ? "insecure" : ""});
  const auto write = [&] {
    std::error_code ignored;
    remove(files.contract, ignored);
    return write_verifier_files(circuit, made.public_signals, allows_insecure);
  };
  ZKP_TRY(
      const std::string flaws,
      folder_.run({circuit.name + " verifiers", recipe, {files.verification_key, files.contract}},
                  write));
  if (!flaws.empty() && !allows_insecure && lock_use_ != LockUse::read) {
    return base::Error{
        base::ErrorCode::failed_precondition,
        fmt::format("{}: {}. So it gets no contract. Tests can set ZKP_ALLOW_INSECURE_SETUP=true",
                    circuit.key().string(), flaws),
        base::Reason::unsafe_key, base::Subject::zkey};
  }
  if (!flaws.empty()) cli::warn({circuit.key().string(), flaws}, base::Reason::unsafe_key);
  ZKP_CHECK(folder_.run({circuit.name + " types",
                         recipe_from({made.results.at("sym"), made.results.at("r1cs")}),
                         {files.types}},
                        [&] { return write_types(circuit, made.public_signals); }));
  return {};
}

base::Status ProjectBuilder::update_lock(const std::string& name, LockedCircuit made) {
  project::LockFile next = locked_;
  std::erase_if(next.circuits,
                [&](const auto& entry) { return !manifest_.circuit_named(entry.first).ok(); });
  next.circuits[name] = std::move(made);
  return save_lock(std::move(next));
}

base::Status ProjectBuilder::save_lock(project::LockFile next) {
  if (next == locked_) return {};
  locked_ = std::move(next);
  ZKP_TRY(auto file,
          base::NewFile::create_unlisted(lock_path_of(manifest_), base::kPublicFileMode));
  ZKP_CHECK(file.append(base::as_bytes(project::write_lock(locked_))));
  return file.save();
}

base::Status ProjectBuilder::build(const ProjectCircuit& circuit) {
  ZKP_TRY(LockedCircuit made, compile(circuit));
  if (!circuit.own_key.empty()) {
    ZKP_TRY(made.results["key"], folder_.digest_of(circuit.own_key));
  }
  ZKP_CHECK(compare_with_lock(circuit.name, made, project::compare_results));
  if (const auto locked = locked_.circuits.find(circuit.name); locked != locked_.circuits.end()) {
    const std::string moves =
        statement::describe_moves(locked->second.public_signals, made.public_signals);
    if (!moves.empty())
      cli::warn({circuit.name,
                 "the public signals have changed, so update all that read them: " + moves});
  }
  base::Status has_key = check_constraints(circuit, made);
  if (has_key.ok()) has_key = provide_key(circuit, made);
  if (!has_key.ok() && !environment_.stop.stop_requested())
    ZKP_CHECK(remove_derived_files(circuit));
  ZKP_CHECK(has_key);
  ZKP_CHECK(write_verifiers(circuit, made));
  ZKP_CHECK(folder_.save());
  return lock_use_ == LockUse::update ? update_lock(circuit.name, std::move(made)) : base::Status();
}

}  // namespace zkp::apps
