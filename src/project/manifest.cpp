#include "project/manifest.h"

#include <algorithm>
#include <cctype>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/control_characters.h"

namespace zkp::project {
namespace {

namespace fs = std::filesystem;

bool consists_of(std::string_view text, std::string_view others) {
  return !text.empty() && std::ranges::all_of(text, [&](char letter) {
    return std::isalnum(static_cast<unsigned char>(letter)) != 0 || others.contains(letter);
  });
}

std::vector<fs::path> folders_from(fs::path folder) {
  std::error_code error;
  const fs::path below_top =
      fs::weakly_canonical(fs::absolute(folder, error), error).relative_path();
  std::vector<fs::path> folders = {folder};
  for (const fs::path& part : below_top) {
    if (!part.empty()) folders.push_back(folder = (folder / "..").lexically_normal());
  }
  return folders;
}

fs::path path_at(const TomlTable& table, const std::string& key, const fs::path& root,
                 const std::string& usual = {}) {
  const std::string text = table.text(key, usual);
  if (base::has_control_characters(text)) table.fail(key, "write the slashes of a path as /");
  return text.empty() ? fs::path() : (root / text).lexically_normal();
}

// A parameter is a number, the digits of a large one in quotes, or a list of parameters.
std::optional<std::string> parameters_text(const nlohmann::json& list) {
  std::vector<std::string> parts;
  for (const nlohmann::json& value : list) {
    if (value.is_array()) {
      const auto inner = parameters_text(value);
      if (!inner) return std::nullopt;
      parts.push_back("[" + *inner + "]");
    } else if (value.is_number_integer()) {
      parts.push_back(value.dump());
    } else if (value.is_string() && consists_of(value.get<std::string>(), "")) {
      parts.push_back(value.get<std::string>());
    } else {
      return std::nullopt;
    }
  }
  return fmt::to_string(fmt::join(parts, ", "));
}

std::string read_main_component(const TomlTable& table) {
  const std::string name = table.text("template");
  for (const char* key : {"parameters", "public"}) {
    if (name.empty() && table.has(key)) table.fail(key, "this needs the key template");
  }
  if (name.empty()) return "";
  if (!consists_of(name, "_$"))
    table.fail("template", "want the name of a template alone, such as \"Pool\"");
  const auto parameters = parameters_text(table.value("parameters"));
  if (!parameters || table.value("parameters").is_object())
    table.fail("parameters", "want a list of integers, such as [20, 2]");
  const std::vector<std::string> inputs = table.texts("public");
  if (!std::ranges::all_of(inputs, [](const auto& input) { return consists_of(input, "_$"); }))
    table.fail("public", "want the names of inputs, without indices");
  return fmt::format("component main {}= {}({});",
                     inputs.empty() ? "" : fmt::format("{{public [{}]}} ", fmt::join(inputs, ", ")),
                     name, parameters.value_or(""));
}

// These keys can stand at the top of the file too, for all circuits. circom's own defaults differ
// between its versions, so both options are always given.
void read_compiler_settings(const TomlTable& table, const fs::path& root, ProjectCircuit& circuit) {
  if (table.has("optimization")) {
    const nlohmann::json& level = table.value("optimization");
    if (level != 0 && level != 1 && level != 2) table.fail("optimization", "want 0, 1 or 2");
    circuit.options[0] = "--O" + level.dump();
  }
  circuit.options[2] = table.text("prime", circuit.options[2]);
  if (circuit.options[2] != "bn128" && circuit.options[2] != "bls12381")
    table.fail("prime", R"(want "bn128" or "bls12381")");
  auto place = circuit.libraries.begin();
  for (const std::string& folder : table.texts("include"))
    place = circuit.libraries.insert(place, (root / folder).lexically_normal()) + 1;
}

// "merkle_tree" becomes MerkleTreeVerifier.
std::string usual_contract_name(std::string_view circuit) {
  std::string name;
  bool begins_word = true;
  for (const char letter : circuit) {
    if (std::exchange(begins_word, letter == '_' || letter == '-') && !begins_word) {
      name += static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
    } else if (!begins_word) {
      name += letter;
    }
  }
  return name + "Verifier";
}

void read_circuit(const TomlTable& table, const Manifest& manifest, ProjectCircuit& circuit) {
  table.refuse_keys_other_than({"source", "template", "parameters", "public", "include",
                                "optimization", "prime", "key", "accepted", "tests", "contract",
                                "implements"});
  const fs::path& root = manifest.root;
  circuit.source = path_at(table, "source", root, "circuits/" + circuit.name + ".circom");
  circuit.main_component = read_main_component(table);
  read_compiler_settings(table, root, circuit);
  circuit.tests = path_at(table, "tests", root, "tests/" + circuit.name + ".toml");
  if (std::error_code missing; !table.has("tests") && !fs::exists(circuit.tests, missing))
    circuit.tests.clear();
  circuit.own_key = path_at(table, "key", root);
  circuit.accepted = path_at(table, "accepted", root);
  circuit.contract.name = table.text("contract", usual_contract_name(circuit.name));
  if (const auto named = circuit.contract.check(); !named.ok())
    table.fail("contract", named.error().message);
  circuit.built = BuiltFiles(manifest.output, circuit.name);
  // Foundry and Hardhat look for an import from the project's folder, unless it begins with a dot.
  std::string& parent = circuit.contract.implements = table.text("implements");
  if (parent.starts_with('.'))
    parent = (root / parent)
                 .lexically_normal()
                 .lexically_proximate(circuit.built.folder)
                 .generic_string();
  if (!circuit.contract.check().ok() || !(parent.empty() || parent.contains(':')))
    table.fail("implements",
               R"(want a file and a name, such as "contracts/IVerifier.sol:IVerifier")");
}

}  // namespace

BuiltFiles::BuiltFiles(const fs::path& output, const std::string& circuit)
    : folder(output / circuit),
      main(folder / "main.circom"),
      r1cs(folder / (circuit + ".r1cs")),
      sym(folder / (circuit + ".sym")),
      wasm(folder / (circuit + ".wasm")),
      development_key(folder / "development.zkey"),
      verification_key(folder / "verification_key.json"),
      contract(folder / "verifier.sol"),
      types(folder / "signals.ts") {}

ProjectCircuit ProjectCircuit::without_optimization() const {
  ProjectCircuit whole = *this;
  whole.name += " without optimization";
  whole.options[0] = "--O0";
  whole.built = BuiltFiles(built.folder, "unoptimized");
  return whole;
}

base::Result<std::optional<Manifest>> Manifest::find() {
  for (const fs::path& root : folders_from(".")) {
    const fs::path path = (root / kManifestFile).lexically_normal();
    if (std::error_code missing; !fs::exists(path, missing)) continue;
    ZKP_TRY(const auto document, TomlDocument::read(path));
    ZKP_TRY(Manifest manifest, from(document, root));
    return {std::move(manifest)};
  }
  return {std::nullopt};
}

base::Result<Manifest> Manifest::from(const TomlDocument& document, const fs::path& root) {
  base::Status status;
  const TomlTable top(document, status);
  top.refuse_keys_other_than({"circuits", "include", "optimization", "prime", "output"});
  Manifest manifest{
      .root = root, .output = path_at(top, "output", root, "zkp-build"), .circuits = {}};
  ProjectCircuit usual;
  usual.libraries = package_folders(root);
  usual.options = {"--O1", "--prime", "bn128"};
  read_compiler_settings(top, root, usual);

  const TomlTable circuits = top.table("circuits");
  std::set<std::string> folders;  // macOS and Windows ignore the case of their names.
  for (const std::string& name : circuits.keys()) {
    if (!is_circuit_name(name))
      circuits.fail(name, "want a name of a letter, and then up to 47 letters, digits, '_' or '-'");
    std::string folder = name;
    for (char& letter : folder)
      letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    if (!folders.insert(folder).second)
      circuits.fail(name, "another name differs from it only in case");
    ProjectCircuit& circuit = manifest.circuits.emplace_back(usual);
    circuit.name = name;
    read_circuit(circuits.table(name), manifest, circuit);
  }
  if (manifest.circuits.empty()) top.fail("circuits", "want at least one table [circuits.NAME]");
  ZKP_CHECK(status);
  return manifest;
}

base::Result<const ProjectCircuit*> Manifest::circuit_named(const std::string& name) const {
  std::vector<std::string_view> names;
  for (const ProjectCircuit& circuit : circuits) {
    if (circuit.name == name) return &circuit;
    names.push_back(circuit.name);
  }
  return base::Error{
      base::ErrorCode::not_found,
      fmt::format("{} has no circuit {}. It has {}",
                  (root / kManifestFile).lexically_normal().string(), name, fmt::join(names, ", ")),
      base::Reason::missing_file};
}

bool is_circuit_name(std::string_view name) {
  constexpr std::size_t kMaxSize = 48;
  return consists_of(name, "_-") && name.size() <= kMaxSize &&
         std::isalpha(static_cast<unsigned char>(name[0])) != 0;
}

std::vector<fs::path> package_folders(const fs::path& root) {
  std::vector<fs::path> found;
  for (const fs::path& folder : folders_from(root)) {
    const fs::path packages = (folder / "node_modules").lexically_normal();
    if (std::error_code missing; fs::is_directory(packages, missing)) found.push_back(packages);
  }
  return found;
}

}  // namespace zkp::project
