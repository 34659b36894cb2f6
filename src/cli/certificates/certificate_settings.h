#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "base/result.h"
#include "network/certificates/credentials.h"

// The settings for mutual TLS, of each program that is a coordinator or connects to one.
namespace zkp::apps {

struct CertificateSettings {
  std::string folder;  // empty: connections are not encrypted
  bool allows_plaintext = false;
  bool insecure = false;  // allows that too, and more
};

void add_certificates_setting(CLI::App& app, std::string& folder);
void add_plaintext_switch(CLI::App& app, bool& allows_plaintext);
void add_certificate_settings(CLI::App& app, CertificateSettings& settings);

// Reads the certificate in the folder. Null if `folder` is empty. invalid_argument if it is for
// another role, or for another id unless `id` is empty.
base::Result<std::shared_ptr<network::certificates::CredentialsFolder>> open_certificates(
    const std::string& folder, network::certificates::Role role, const std::string& id = "");

// The certificates in the folder, of which a node need not have all. Empty without a folder.
std::vector<std::filesystem::path> certificate_files(const std::string& folder);

// invalid_argument if other machines could reach the service at this address, and there is no
// certificate. If the settings allow that, it is only a warning in the log. `setting` is the name of the address.
base::Status check_exposure(const std::string& setting, const std::string& address,
                            const CertificateSettings& settings);

// The same for the coordinators to which a program connects.
base::Status check_coordinators(const std::vector<std::string>& addresses,
                                const CertificateSettings& settings);

}  // namespace zkp::apps
