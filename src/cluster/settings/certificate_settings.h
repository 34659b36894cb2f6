#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "base/result.h"
#include "io/certificates/credentials.h"

// Defines the settings for mutual TLS, for coordinators and the programs that connect to them.
namespace zkp::cluster::settings {

struct CertificateSettings {
  std::string folder;  // If it is empty, connections are not encrypted.
  bool allows_plaintext = false;
  bool insecure = false;  // The flag allows plaintext too, and turns off other protections.
};

void add_certificates_setting(CLI::App& app, std::string& folder);
void add_plaintext_switch(CLI::App& app, bool& allows_plaintext);
void add_certificate_settings(CLI::App& app, CertificateSettings& settings);

// Reads the certificate in the folder, or returns null if `folder` is empty. Fails with
// invalid_argument if the certificate is for another role, or differs from a non-empty `id`.
base::Result<std::shared_ptr<io::certificates::CredentialsFolder>> open_certificates(
    const std::string& folder, io::certificates::Role role, const std::string& id = "");

// Returns the paths of the certificates that a node may have in `folder`, or none without a folder.
std::vector<std::filesystem::path> certificate_files(const std::string& folder);

// Fails with invalid_argument if other machines could reach `address` and there is no certificate,
// or only logs a warning if the settings allow that. `setting` names the address in messages.
base::Status check_exposure(const std::string& setting, const std::string& address,
                            const CertificateSettings& settings);

// Makes the same check for the coordinators to which a program connects.
base::Status check_coordinators(const std::vector<std::string>& addresses,
                                const CertificateSettings& settings);

}  // namespace zkp::cluster::settings
