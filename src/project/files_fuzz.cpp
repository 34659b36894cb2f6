#include "base/assert.h"
#include "base/bytes.h"
#include "project/circuit_tests.h"
#include "project/lock_file.h"
#include "project/sources.h"

// Reads any text as a circom source, a zkp.toml, a file of tests and a zkp.lock.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace project = zkp::project;
  const std::string_view text = zkp::base::as_text({data, size});
  for (const auto& include : project::includes_in(text)) ZKP_ASSERT(text.contains(include.name));
  const auto document = project::TomlDocument::parse(text, "file");
  if (!document.ok()) return 0;
  if (const auto manifest = project::Manifest::from(*document, "root"); manifest.ok()) {
    for (const project::ProjectCircuit& circuit : manifest->circuits) {
      ZKP_ASSERT(circuit.built.folder.parent_path() / "" == manifest->output / "");
      ZKP_ASSERT(std::ranges::count(circuit.main_component, ';') <= 1);
    }
  }
  const bool names_a_file = document->root.dump().contains(R"("inputs":")");
  if (!names_a_file) (void)project::read_tests(*document, "");
  (void)project::read_lock(*document);
  return 0;
}
