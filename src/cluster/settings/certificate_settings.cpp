#include "cluster/settings/certificate_settings.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cli/program/program.h"
#include "io/certificates/authority.h"

namespace zkp::cluster::settings {

using io::certificates::CredentialsFolder;

namespace {

base::Status check_plaintext(const std::string& risk, const CertificateSettings& settings) {
  if (!settings.folder.empty()) return {};
  if (!settings.allows_plaintext && !settings.insecure) {
    return base::Error{base::ErrorCode::invalid_argument,
                       risk +
                           ". Set --certificates (see `zkp certs --help`), use 127.0.0.1, or "
                           "--cluster-allow-plaintext if something else encrypts the "
                           "connections and keeps others out"};
  }
  base::log_warning("{}", risk);
  return {};
}

}  // namespace

void add_certificates_setting(CLI::App& app, std::string& folder) {
  cli::add_setting(
      app, "certificates", folder,
      "Folder with ca.crt, node.crt and node.key from `zkp certs`, to encrypt the "
      "connections of the cluster and to check who connects. Changed files are used without "
      "a restart");
}

void add_plaintext_switch(CLI::App& app, bool& allows_plaintext) {
  cli::add_switch(
      app, "cluster-allow-plaintext", allows_plaintext,
      "Allow connections with coordinators on other machines without --certificates. Whoever "
      "reaches them can then join as a worker, or take over the cluster");
}

void add_certificate_settings(CLI::App& app, CertificateSettings& settings) {
  add_certificates_setting(app, settings.folder);
  add_plaintext_switch(app, settings.allows_plaintext);
  cli::add_insecure_switch(app, settings.insecure);
}

base::Result<std::shared_ptr<CredentialsFolder>> open_certificates(const std::string& folder,
                                                                   io::certificates::Role role,
                                                                   const std::string& id) {
  if (folder.empty()) return std::shared_ptr<CredentialsFolder>();
  return CredentialsFolder::open(folder, role, id);
}

std::vector<std::filesystem::path> certificate_files(const std::string& folder) {
  using namespace io::certificates;
  if (folder.empty()) return {};
  const std::filesystem::path path = folder;
  return {path / kCertificateFile, path / kCaFile, path / kReceiptCertificateFile};
}

base::Status check_exposure(const std::string& setting, const std::string& address,
                            const CertificateSettings& settings) {
  if (cli::is_loopback(address)) return {};
  return check_plaintext(
      fmt::format("--{} {}: other machines could reach this address, and there are no certificates",
                  setting, address),
      settings);
}

base::Status check_coordinators(const std::vector<std::string>& addresses,
                                const CertificateSettings& settings) {
  const auto remote = std::ranges::find_if_not(addresses, cli::is_loopback);
  if (remote == addresses.end()) return {};
  return check_plaintext(
      fmt::format(
          "--coordinators {}: this is another machine, and without certificates others could "
          "read and change what is sent",
          *remote),
      settings);
}

}  // namespace zkp::cluster::settings
