// Formats circuits and lists of circuits (views.h).
#include <fmt/format.h>

#include "cluster/client/views/views.h"
#include "statement/public_names.h"

namespace zkp::cluster::client {
namespace {

std::string count_at(const Json& object, const char* name) {
  const auto count = number_at(object, name);
  return count ? count_text(*count) : "";
}

// Explains who could forge proofs with a key. api/openapi.yaml lists the values of `setup`.
std::string meaning_of(const std::string& setup) {
  if (setup == "development") return "development: at least whoever made the key can forge proofs";
  if (setup == "insecure") return "insecure: everybody can forge proofs";
  if (setup == "contributed")
    return "contributed: from a ceremony, which this network did not verify";
  if (setup == "verified") return "verified: from a ceremony that was verified";
  return setup;
}

// Returns a text such as "[20][2]" for a list of 20 lists of 2 values.
std::string dimensions_of(const Json& schema) {
  const auto size = number_at(schema, "maxItems");
  return size ? fmt::format("[{:.0f}]", *size) + dimensions_of(member_at(schema, "items")) : "";
}

void add_inputs(const Json& circuit, Table& table) {
  std::string title = "Inputs";  // Only the first row has the title.
  for (const Json& input : list_at(circuit, "inputs")) {
    table.add({std::exchange(title, ""), fmt::format("{}{}: {}", text_at(input, "name"),
                                                     flag_at(input, "private") ? " (private)" : "",
                                                     text_at(input, "description"))});
  }
  const Json& schema = member_at(circuit, "input_schema");
  const Json& properties = member_at(schema, "properties");
  for (const auto& [name, input] : properties.items()) {
    const std::string description = text_at(input, "description");
    table.add({std::exchange(title, ""),
               name + dimensions_of(input) + (description.empty() ? "" : ": " + description)});
  }
  if (properties.empty()) table.add_value(title, text_at(schema, "description"));
}

// Adds the rows for a family of built-in circuits, such as merkle_tree.
void add_family(const Json& family, Table& table) {
  table.add_value("Circuit", text_at(family, "circuit_type") + ", built-in");
  table.add_value("Proves", text_at(family, "statement"));
  table.add_value("Public signals", joined(list_at(family, "public_signals")));
  add_inputs(family, table);
  std::string title = "Keys";
  for (const Json& circuit : list_at(family, "circuits")) {
    table.add({std::exchange(title, ""), fmt::format("{}: {}", text_at(circuit, "circuit"),
                                                     meaning_of(text_at(circuit, "setup")))});
  }
}

}  // namespace

std::string describe_circuit(const Json& circuit, std::size_t width) {
  Table table;
  if (circuit.contains("statement")) {
    add_family(circuit, table);
    return table.text(width);
  }
  const std::string name = text_at(circuit, "circuit"), type = text_at(circuit, "circuit_type");
  table.add_value("Circuit", name);
  table.add_value("State", text_at(circuit, "status"));
  table.add_value("Why", text_at(circuit, "failure"));
  if (!type.empty()) {
    const bool current = flag_at(circuit, "current");
    table.add_value("Name",
                    fmt::format("`{}` {} to it", type, current ? "refers" : "does not refer"));
  }
  table.add_value("Versions", joined(list_at(circuit, "versions")));
  table.add_value("Proof system", text_at(circuit, "proof_system"));
  table.add_value("Curve", text_at(circuit, "curve"));
  table.add_value("Key", meaning_of(text_at(circuit, "setup")));
  for (const Json& warning : list_at(circuit, "key_warnings")) {
    if (warning.is_string()) table.add_value("Warning", warning.get<std::string>());
  }
  table.add_value("Key's SHA-256", text_at(circuit, "key_digest"));
  table.add_value("Constraints", count_at(circuit, "constraint_count"));
  table.add_value("Timing", text_at(circuit, "timing"));
  // A built-in circuit has no such member.
  const bool has_none = circuit.contains("has_references") && !flag_at(circuit, "has_references");
  table.add_value("References", has_none ? "none" : text_at(circuit, "references_digest"));
  table.add_value("Not checked", text_at(circuit, "not_checked"));
  const auto names = statement::parse_public_names(list_at(circuit, "public_signals").dump());
  if (names.ok()) table.add_value("Public signals", statement::list_public_names(*names));
  add_inputs(circuit, table);
  table.add_value("Trial task", text_at(circuit, "trial_task"));
  table.add_value("Trial", text_at(circuit, "trial_problem"));
  table.add_value("Failed task", text_at(member_at(circuit, "failed_task"), "task_id"));
  table.add_value("Notice", text_at(circuit, "notice"));
  return table.text(width);
}

std::string describe_circuits(const Json& list, std::size_t width) {
  Table table({"CIRCUIT", "STATE", "SYSTEM", "KEY", "CONSTRAINTS", "DESCRIPTION"});
  for (const Json& circuit : list_at(list, "circuits")) {
    if (circuit.contains("statement")) {
      const Json& example = member_at(circuit, "example");
      table.add({text_at(circuit, "circuit_type"), "built-in", "groth16", "development",
                 count_at(example, "constraint_count"), text_at(circuit, "statement")});
    } else {
      std::string system = text_at(circuit, "proof_system");
      const std::string curve = text_at(circuit, "curve");
      if (!curve.empty() && curve != "bn128") system += "/" + curve;
      if (text_at(circuit, "timing") == "fastest") system += "+fastest";
      table.add({text_at(circuit, "circuit"), text_at(circuit, "status"), system,
                 text_at(circuit, "setup"), count_at(circuit, "constraint_count"),
                 text_at(circuit, "failure")});
    }
  }
  return table.text(width);
}

}  // namespace zkp::cluster::client
