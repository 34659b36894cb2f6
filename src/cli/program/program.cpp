#include "cli/program/program.h"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <malloc.h>
#include <string_view>

#include <fmt/format.h>
#include <sys/resource.h>

#include "base/log/log.h"
#include "base/os/process.h"
#include "base/text/host.h"
#include "base/version/version.h"
#include "cli/program/command_line.h"
#include "cli/program/settings_file.h"

namespace zkp::cli {

void serve_until(const std::stop_token& stop, ReadyNotification ready) {
  ready.send();
  std::mutex mutex;
  std::condition_variable_any changed;
  std::unique_lock lock(mutex);
  changed.wait(lock, stop, [] { return false; });
}

// Pins the size from which malloc uses mmap(). glibc would otherwise raise it, up to 32 MiB.
void return_freed_memory(int kept_bytes) {
  constexpr int kLargeBlock = 512 << 10;
  mallopt(M_MMAP_THRESHOLD, kLargeBlock);
  mallopt(M_TRIM_THRESHOLD, kept_bytes);
}

void begin_service(bool core_dumps) {
  rlimit files{};
  if (getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }
  if (!core_dumps) base::forbid_core_dumps();
}

void add_core_dumps_switch(CLI::App& app, bool& core_dumps) {
  add_switch(app, "core-dumps", core_dumps,
             "Allow core dumps and debuggers. They expose private inputs and keys");
}

std::string environment_name(const std::string& name) {
  std::string variable = "ZKP_" + name;
  std::ranges::transform(variable, variable.begin(), [](unsigned char letter) {
    return letter == '-' ? '_' : static_cast<char>(std::toupper(letter));
  });
  return variable;
}

CLI::Option* add_switch(CLI::App& app, const std::string& name, bool& value,
                        const std::string& description) {
  return app.add_flag("--" + name, value, description)->envname(environment_name(name));
}

void add_log_settings(CLI::App& app, LogSettings& settings) {
  add_setting(app, "log-level", settings.log_level, "The least severe messages to log")
      ->check(CLI::IsMember({"debug", "info", "warning", "error"}));
  add_switch(app, "log-json", settings.log_json, "Write log lines as JSON");
}

base::Status start_logging(const LogSettings& settings, const std::string& component) {
  ZKP_TRY(const auto level, base::parse_log_level(settings.log_level));
  base::start_logging({.level = level, .json = settings.log_json, .component = component});
  return {};
}

bool is_loopback(std::string_view address) {
  const std::optional<base::HostPort> parsed = base::parse_host_port(address, 0);
  if (!parsed) return false;
  const bool is_ipv6 = parsed->host.contains(':');
  return base::is_loopback_host(is_ipv6 ? "[" + parsed->host + "]" : parsed->host);
}

base::Status check_api_exposure(const std::string& listen, const ApiSettings& api) {
  if (is_loopback(listen) || api.allows_http || api.insecure) return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("--listen {}: other machines could reach this address, and there is no TLS. Use "
                  "--allow-http if a proxy or the network encrypts the connections, or else a "
                  "gateway with --tls-certificate",
                  listen)};
}

void add_api_settings(CLI::App& app, ApiSettings& api) {
  add_switch(
      app, "allow-http", api.allows_http,
      "Serve the API without TLS on addresses that other machines can reach, because a proxy "
      "or the network encrypts the connections. Clients still need API keys");
  add_switch(
      app, "no-api-keys", api.no_api_keys,
      "Serve everybody as an admin of the project `default`. Whoever reaches the API can then "
      "read all its proofs, replace or delete its circuits, and see the usage of all projects");
  add_insecure_switch(app, api.insecure);
  add_setting(
      app, "public-url", api.public_urls,
      "URLs under which clients reach the API, such as https://proofs.example; separated by "
      "commas. localhost and IP addresses always work")
      ->delimiter(',');
  add_setting(app, "cors-origin", api.cors_origins,
              "Other websites whose pages may use the API with a token, such as "
              "https://shop.example; separated by commas")
      ->delimiter(',');
}

void add_insecure_switch(CLI::App& app, bool& insecure) {
  add_switch(
      app, "insecure", insecure,
      "Turn off all protections at once: API keys, and TLS on each connection. Each also has a "
      "switch of its own");
}

void add_retention_setting(CLI::App& app, unsigned& days) {
  add_setting(app, "retention-days", days, "Days until finished tasks are deleted")
      ->check(CLI::Range(1, 36'500));
}

void add_prepare_setting(CLI::App& app, unsigned& proofs) {
  add_setting(app, "prepare-after", proofs,
              "Number of proofs with a key after which it is prepared in idle time, for faster "
              "proofs; 0: use no prepared keys")
      ->check(CLI::Range(0, 1'000'000'000));
}

void add_protocol_to_version(CLI::App& app, std::uint32_t protocol) {
  app.set_version_flag(
      "-V,--version", fmt::format("{}\nprotocol {}", base::version_line(app.get_name()), protocol));
}

int run_service(int argc, char** argv, const std::string& name, const std::string& description,
                const std::function<void(CLI::App&)>& declare,
                const std::function<base::Status(SignalStop&)>& run,
                const std::function<base::Status()>& prepare) {
  return_freed_memory();
  CLI::App app(description, name);
  app.set_version_flag("-V,--version", base::version_line(name));
  app.formatter(help_format());
  // CLI11 2.1 loads the file before it reads any variable, so it would ignore ZKP_CONFIG.
  const char* const variable = std::getenv("ZKP_CONFIG");
  const std::string file = variable == nullptr ? "" : variable;
  app.set_config("--config", file, "File with settings, one `name = value` per line", !file.empty())
      ->envname(environment_name("config"));
  app.config_formatter(settings_file_format(app));
  bool core_dumps = false;
  add_core_dumps_switch(app, core_dumps);
  declare(app);
  read_numbers_as_decimal(app);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return end_parsing(app, argc, argv, error);
  }
  begin_service(core_dumps);
  const auto prepare_and_run = [&]() -> base::Status {
    ZKP_CHECK(prepare());
    SignalStop signals;
    return run(signals);
  };
  const base::Status status = prepare_and_run();
  if (status.ok()) return 0;
  const int failed = report_error(name, status.error());
  return status.error().code == base::ErrorCode::invalid_argument ? kWrongCommandLine : failed;
}

}  // namespace zkp::cli
