#include "cluster/settings/storage/storage_settings.h"

#include <cstdlib>

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/os/secret_file.h"
#include "base/reloaded/reloaded.h"
#include "base/text/host.h"
#include "cli/program/program.h"
#include "files/text_encoding.h"
#include "io/s3/bucket.h"
#include "io/s3/provider.h"
#include "io/s3/renewed_credentials.h"

namespace zkp::cluster::settings {
namespace {

namespace s3 = io::s3;
using Source = std::shared_ptr<s3::CredentialSource>;

template <class T>
base::Result<T> with_setting_name(std::string_view setting, base::Result<T> result) {
  if (result.ok()) return result;
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("{}: {}", setting, result.error().message)};
}

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

// The warning names the server as `server`, such as "object storage".
base::Status check_encryption(const s3::Address& address, const char* server, bool allows_http) {
  if (address.https || base::is_loopback_host(address.host)) return {};
  if (!allows_http) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("{} is another machine. Want https://, or --s3-allow-http if "
                                   "something else protects this connection",
                                   address.host)};
  }
  base::log_warning("The connection to the {} {} is not encrypted", server, address.host);
  return {};
}

base::Result<Source> credentials_from_environment() {
  ZKP_TRY(s3::AccessKey credentials,
          with_setting_name(
              "--s3-credentials, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
              s3::AccessKey::make(variable("AWS_ACCESS_KEY_ID"), variable("AWS_SECRET_ACCESS_KEY"),
                                  variable("AWS_SESSION_TOKEN"))));
  return Source(std::make_shared<s3::GivenCredentials>(
      [kept = std::make_shared<const s3::AccessKey>(std::move(credentials))] { return kept; }));
}

base::Result<Source> credentials_from_file(const std::string& file) {
  const auto read = [file]() -> base::Result<s3::AccessKey> {
    ZKP_TRY(const base::SecretBytes content, base::read_secret_file(file));
    ZKP_TRY(const base::SecretBytes text, files::to_utf8(content.reveal()));
    return s3::AccessKey::parse(base::as_text(text.reveal()));
  };
  ZKP_TRY(const std::shared_ptr<base::Reloaded<s3::AccessKey>> reloaded,
          with_setting_name("--s3-credentials", base::Reloaded<s3::AccessKey>::open({file}, read)));
  return Source(std::make_shared<s3::GivenCredentials>([reloaded] { return reloaded->current(); }));
}

base::Result<Source> credentials_from_provider(s3::Provider provider, const s3::Endpoint& storage,
                                               bool allows_http) {
  if (provider.kind == s3::Provider::Kind::web_identity) {
    ZKP_CHECK(with_setting_name("AWS_ENDPOINT_URL_STS or AWS_ENDPOINT_URL",
                                check_encryption(provider.address, "STS", allows_http)));
  }
  ZKP_TRY(const auto endpoint,
          with_setting_name("--s3-ca",
                            s3::Endpoint::open(provider.endpoint_options(storage.options()))));
  base::log_info("The credentials for the object storage come from {} at {}", provider.name(),
                 provider.address.origin());
  return Source(std::make_shared<s3::RenewedCredentials>(
      [endpoint, kept = std::make_shared<const s3::Provider>(std::move(provider))](
          const std::stop_token& stop) { return kept->fetch(*endpoint, stop); }));
}

// An incomplete access key is an error, so that a mistake does not select another identity.
base::Result<Source> find_credentials(const StorageSettings& settings,
                                      const s3::Bucket::Options& bucket, bool insecure) {
  if (!settings.credentials_file.empty()) return credentials_from_file(settings.credentials_file);
  if (!variable("AWS_ACCESS_KEY_ID").empty() || !variable("AWS_SECRET_ACCESS_KEY").empty()) {
    return credentials_from_environment();
  }
  ZKP_TRY(auto provider, s3::Provider::find(variable, bucket.region));
  if (provider) {
    return credentials_from_provider(*std::move(provider), *bucket.endpoint,
                                     settings.allows_http || insecure);
  }
  return base::Error{
      base::ErrorCode::invalid_argument,
      "want credentials for the bucket: --s3-credentials, or AWS_ACCESS_KEY_ID and "
      "AWS_SECRET_ACCESS_KEY, or AWS_WEB_IDENTITY_TOKEN_FILE, or "
      "AWS_CONTAINER_CREDENTIALS_FULL_URI or AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"};
}

}  // namespace

void add_endpoint_settings(CLI::App& app, StorageSettings& settings) {
  cli::add_setting(app, "s3-url", settings.url,
                   "Object storage for the files of circuits and for large witnesses: "
                   "https://HOST[:PORT]/BUCKET[/PREFIX] or https://BUCKET.HOST[/PREFIX]");
  cli::add_setting(app, "s3-ca", settings.ca_file,
                   "PEM file with the CAs for --s3-url and for a provider of credentials (default: "
                   "those that this machine trusts)");
  cli::add_setting(app, "s3-timeout-s", settings.timeout_s,
                   "Seconds that object storage may take for an answer, and for each MiB")
      ->check(CLI::Range(1, 3600));
  cli::add_switch(
      app, "s3-allow-http", settings.allows_http,
      "Allow http:// in --s3-url for another machine. Whoever is on the way can then read the "
      "files of circuits. Witnesses stay encrypted, and changed bytes are noticed. Also allow it "
      "for an STS, whose tokens and credentials can then be read");
}

void add_bucket_settings(CLI::App& app, StorageSettings& settings) {
  add_endpoint_settings(app, settings);
  cli::add_setting(
      app, "s3-credentials", settings.credentials_file,
      "File like ~/.aws/credentials, mode 0600; a changed one is used without a restart "
      "(default: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN; then web "
      "identity or the container provider, if their variables AWS_* are set)");
  cli::add_setting(app, "s3-region", settings.region,
                   "Region of the bucket (default: the one in Amazon's host name, or us-east-1)");
  cli::add_setting(
      app, "s3-style", settings.style,
      "Whether --s3-url has the bucket in its path or in its host. auto: the way in which the "
      "server lists objects")
      ->check(CLI::IsMember({"auto", "path", "virtual-host"}));
}

base::Result<std::shared_ptr<s3::Endpoint>> open_endpoint(const StorageSettings& settings,
                                                          bool insecure) {
  if (settings.url.empty()) return std::shared_ptr<s3::Endpoint>();
  ZKP_TRY(const s3::Address address,
          with_setting_name("--s3-url", s3::Address::parse(settings.url)));
  ZKP_CHECK(with_setting_name(
      "--s3-url", check_encryption(address, "object storage", settings.allows_http || insecure)));
  return with_setting_name(
      address.https ? "--s3-url and --s3-ca" : "--s3-url",
      s3::Endpoint::open({.address = address,
                          .ca_file = settings.ca_file,
                          .timeout = std::chrono::seconds(settings.timeout_s)}));
}

base::Result<std::shared_ptr<s3::Bucket>> open_bucket(const StorageSettings& settings,
                                                      bool insecure) {
  ZKP_TRY(const auto endpoint, open_endpoint(settings, insecure));
  if (endpoint == nullptr) return std::shared_ptr<s3::Bucket>();
  const s3::Address& address = endpoint->address();
  s3::Bucket::Options options{
      .endpoint = endpoint,
      .is_virtual_host =
          settings.style == "auto" ? address.seems_virtual_host() : settings.style != "path",
      .is_style_guessed = settings.style == "auto",
      .region = settings.region.empty() ? address.likely_region() : settings.region,
      .credentials = {}};
  if (!options.is_virtual_host && address.path.empty()) {
    return base::Error{base::ErrorCode::invalid_argument, "--s3-url: want a bucket in its path"};
  }
  if (!s3::is_plain_name(options.region)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "--s3-region: want a name such as eu-west-1"};
  }
  ZKP_TRY(options.credentials, find_credentials(settings, options, insecure));
  return std::make_shared<s3::Bucket>(std::move(options));
}

}  // namespace zkp::cluster::settings
