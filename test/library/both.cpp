// A C++ program that uses both libraries, and templates and exceptions that they use too.
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include <rapidsnark/prover.h>

#include "circuit.h"

int main() {
  const auto message = std::make_shared<std::vector<char>>(100);
  void* prover = nullptr;
  try {
    if (groth16_prover_create_zkey_file(&prover, "input.json", message->data(), message->size())) {
      throw std::runtime_error(message->data());
    }
  } catch (const std::exception& error) {
    CHECK(std::string(error.what()).find("input.json") != std::string::npos);
  }
  CHECK(prover == nullptr);

  Circuit circuit;
  CHECK(!open_circuit(nullptr, &circuit) && !prove(circuit, read_file("input.json"), nullptr));
  close_circuit(circuit);
}
