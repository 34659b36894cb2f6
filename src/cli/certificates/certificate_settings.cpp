#include "cli/certificates/certificate_settings.h"

#include <fmt/format.h>

#include "cli/program/program.h"
#include "network/certificates/authority.h"

namespace zkp::apps {

using network::certificates::CredentialsFolder;

void add_certificates_setting(CLI::App& app, std::string& folder) {
  add_setting(
      app, "certificates", folder,
      "Folder with ca.crt, node.crt and node.key from `zkp certs`, to encrypt the "
      "connections of the cluster and to check who connects. Changed files are used without "
      "a restart");
}

void add_certificate_settings(CLI::App& app, CertificateSettings& settings) {
  add_certificates_setting(app, settings.folder);
  add_insecure_switch(app, settings.insecure);
}

base::Result<std::shared_ptr<CredentialsFolder>> open_certificates(const std::string& folder,
                                                                   network::certificates::Role role,
                                                                   const std::string& id) {
  if (folder.empty()) return std::shared_ptr<CredentialsFolder>();
  return CredentialsFolder::open(folder, role, id);
}

std::vector<std::filesystem::path> certificate_files(const std::string& folder) {
  using namespace network::certificates;
  if (folder.empty()) return {};
  const std::filesystem::path path = folder;
  return {path / kCertificateFile, path / kCaFile, path / kReceiptCertificateFile};
}

base::Status check_exposure(const std::string& setting, const std::string& address,
                            const CertificateSettings& settings) {
  if (is_loopback(address) || !settings.folder.empty() || settings.insecure) return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("--{} {}: other machines could reach this address, and there are no "
                  "certificates. Set --certificates (see `zkp certs --help`), use 127.0.0.1, or "
                  "--insecure if nobody else can reach this network",
                  setting, address)};
}

base::Status check_coordinators(const std::vector<std::string>& addresses,
                                const CertificateSettings& settings) {
  if (!settings.folder.empty() || settings.insecure) return {};
  for (const std::string& address : addresses) {
    if (is_loopback(address)) continue;
    return base::Error{
        base::ErrorCode::invalid_argument,
        fmt::format("--coordinators {}: this is another machine, and without certificates others "
                    "could read and change what is sent. Set --certificates (see `zkp certs "
                    "--help`), or --insecure if nobody else can reach this network",
                    address)};
  }
  return {};
}

}  // namespace zkp::apps
