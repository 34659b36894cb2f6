#pragma once

#include <string>
#include <vector>

#include "base/os/file.h"
#include "base/test_source_path.h"
#include "prover/circom/witness/inputs/test_module.h"

// The circuit files and multipart bodies that the gateway's tests send.
namespace zkp::cluster::gateway {

inline std::string test_file(const std::string& path) {
  return base::read_file(base::source_path("test/data/" + path)).value();
}

// Returns a witness program that claims to have this number of wires.
inline std::string program_of_wires(std::uint32_t count) {
  prover::circom::witness::TestModule module;
  auto& code = module.function("getWitnessSize").code;
  code = {prover::circom::witness::TestModule::kConst};
  for (; count >= 0x40; count >>= 7) code.push_back(static_cast<std::uint8_t>(count | 0x80));
  code.push_back(static_cast<std::uint8_t>(count));
  return base::to_string(module.assemble());
}

struct Part {
  std::string name, content;
};
inline std::string multipart(const std::vector<Part>& parts) {
  std::string body;
  for (const auto& [name, content] : parts) {
    body += "--limit\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + content +
            "\r\n";
  }
  return body + "--limit--\r\n";
}

}  // namespace zkp::cluster::gateway
