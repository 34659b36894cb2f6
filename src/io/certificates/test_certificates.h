#pragma once

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "io/certificates/authority.h"

// Test support that makes certificates for clusters, including expired ones.
namespace zkp::io::certificates {

inline const Identity kCoordinator{.role = Role::coordinator, .id = "coordinator-1"};
inline const Identity kGateway{.role = Role::gateway, .id = "gateway-1"};
inline const Identity kWorker{.role = Role::worker, .id = "worker-1"};
inline const Identity kOperator{.role = Role::operator_, .id = "ann"};

// Runs a command. Returns its output and errors, and its exit status as the last line.
inline std::string run(const std::string& command) {
  std::FILE* const output = ::popen(("{ " + command + "; } 2>&1").c_str(), "r");
  std::string text;
  std::array<char, 4096> piece;
  while (const std::size_t size = std::fread(piece.data(), 1, piece.size(), output)) {
    text.append(piece.data(), size);
  }
  const int status = ::pclose(output);
  while (text.ends_with('\n')) text.pop_back();
  return text + "\nstatus " + std::to_string(WEXITSTATUS(status));
}

// Runs OpenSSL's command line program, which checks our files independently.
inline std::string openssl(const std::string& arguments) { return run("openssl " + arguments); }

class Cluster {
 public:
  explicit Cluster(std::filesystem::path folder)
      : folder_(std::move(folder)), authority_(Authority::create(folder_).value()) {}

  // Returns the folder of a new node whose certificate expires `lifetime` from now. A negative
  // lifetime gives an expired certificate.
  std::filesystem::path issue(const Identity& identity,
                              std::chrono::days lifetime = kNodeLifetime) {
    Validity validity = valid_for(lifetime);
    validity.begin = std::min(validity.begin, validity.end - std::chrono::days(1));
    const std::filesystem::path node = folder_ / (identity.id + "-" + std::to_string(++nodes_));
    const base::Status status = authority_.issue(identity, node, validity);
    EXPECT_TRUE(status.ok()) << status.error().message;
    return node;
  }
  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] const Authority& authority() const { return authority_; }

 private:
  std::filesystem::path folder_;
  Authority authority_;
  int nodes_ = 0;
};

}  // namespace zkp::io::certificates
