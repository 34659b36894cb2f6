#include "apps/zkp/project/circuit_names.h"

#include "apps/zkp/project/builder.h"

namespace zkp::apps {

base::Status build_alone(const project::Manifest& manifest, const project::ProjectCircuit& circuit,
                         Needed needed, const cli::Environment& environment) {
  ZKP_TRY(ProjectBuilder builder, ProjectBuilder::begin(manifest, environment));
  if (needed == Needed::key) return builder.build(circuit);
  ZKP_CHECK(builder.compile(circuit));
  return {};
}

base::Result<std::optional<project::ProjectCircuit>> build_if_named(
    const std::string& argument, Needed needed, const cli::Environment& environment) {
  std::error_code missing;
  if (!project::is_circuit_name(argument) || (std::filesystem::exists(argument, missing) &&
                                              !std::filesystem::is_directory(argument, missing)))
    return {std::nullopt};
  ZKP_TRY(const auto manifest, project::Manifest::find());
  if (!manifest) return {std::nullopt};
  ZKP_TRY(const project::ProjectCircuit* circuit, manifest->circuit_named(argument));
  ZKP_CHECK(build_alone(*manifest, *circuit, needed, environment));
  return {*circuit};
}

base::Status resolve_name(std::string& argument, std::filesystem::path project::BuiltFiles::* file,
                          const cli::Environment& environment) {
  using Files = project::BuiltFiles;
  const bool is_of_circom = file == &Files::r1cs || file == &Files::sym || file == &Files::wasm;
  ZKP_TRY(const auto circuit,
          build_if_named(argument, is_of_circom ? Needed::constraints : Needed::key, environment));
  if (circuit)
    argument = (file == &Files::development_key ? circuit->key() : circuit->built.*file).string();
  return {};
}

base::Status note_setup(const std::filesystem::path& zkey, base::ByteView r1cs,
                        const cli::Environment& environment) {
  // A pipe cannot be read again.
  if (std::error_code missing; !is_regular_file(zkey, missing)) return {};
  ZKP_TRY(const auto setup, SetupOfKey::of(zkey, r1cs));
  ZKP_TRY(const auto manifest, find_project());
  ZKP_TRY(ProjectBuilder builder, ProjectBuilder::begin(manifest, environment));
  return builder.note_setup(setup);
}

base::Status refuse_by_lock(const project::ProjectCircuit& circuit,
                            const std::filesystem::path& zkey,
                            const cli::Environment& environment) {
  if (std::error_code missing; !is_regular_file(zkey, missing)) return {};
  ZKP_TRY(const auto r1cs, R1csFile::open(circuit.built.r1cs.string()));
  ZKP_TRY(const auto setup, SetupOfKey::of(zkey, r1cs.bytes()));
  ZKP_TRY(const auto manifest, find_project());
  ZKP_TRY(const ProjectBuilder builder, ProjectBuilder::begin(manifest, environment));
  if (!builder.contradicts_lock(setup)) return {};
  return base::Error{base::ErrorCode::conflict,
                     zkey.string() +
                         " is stale: zkp.lock says that it was made for other constraints than " +
                         circuit.name + " has now",
                     base::Reason::mismatch, base::Subject::zkey};
}

base::Result<project::Manifest> find_project() {
  ZKP_TRY(auto manifest, project::Manifest::find());
  if (manifest) return *std::move(manifest);
  return base::Error{base::ErrorCode::not_found,
                     "there is no zkp.toml in this folder or above it. `zkp init` makes one",
                     base::Reason::missing_file};
}

}  // namespace zkp::apps
