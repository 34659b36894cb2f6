#include "cluster/tracing/otlp/settings.h"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <limits>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/text/strings.h"
#include "cluster/tracing/otlp/key_values.h"
#include "io/curl/url.h"

namespace zkp::cluster::tracing::otlp {
namespace {

base::Error bad_endpoint(const char* text) { return {base::ErrorCode::invalid_argument, text}; }

base::Error misplaced_credentials() {
  return bad_endpoint("credentials belong in OTEL_EXPORTER_OTLP_HEADERS, not in the address");
}

base::Result<io::curl::Url> parse_url(std::string_view text) {
  auto url = io::curl::Url::parse(text);
  if (!url.ok() && text.contains('@')) return misplaced_credentials();
  return url;
}

constexpr std::int64_t kMaxInteger = std::numeric_limits<std::int32_t>::max();

// An empty value means the same as none.
struct Variable {
  std::string name, value;

  [[nodiscard]] bool is_set() const { return !value.empty(); }
  [[nodiscard]] base::Error error(std::string_view text) const {
    return {base::ErrorCode::invalid_argument, fmt::format("{}: {}", name, text)};
  }
};

class Variables {
 public:
  Variables(const Environment& environment, std::vector<std::string>& warnings)
      : environment_(environment), warnings_(warnings) {}

  [[nodiscard]] Variable get(const std::string& name) const {
    const char* const value = environment_(name.c_str());
    return {name, std::string(base::trimmed(value == nullptr ? "" : value))};
  }
  // The exporter's variable for traces takes precedence over the one for all signals.
  [[nodiscard]] Variable of_exporter(const std::string& suffix) const {
    const Variable own = get("OTEL_EXPORTER_OTLP_TRACES_" + suffix);
    return own.is_set() ? own : get("OTEL_EXPORTER_OTLP_" + suffix);
  }

  void warn(std::string text) { warnings_.push_back(std::move(text)); }
  void ignore(const Variable& variable, std::string_view expected) {
    warn(fmt::format("{} is ignored: expected {}, not '{}'", variable.name, expected,
                     variable.value));
  }

  // Returns one of the choices, of which the first is the default.
  std::string choice(const Variable& variable, const std::vector<std::string>& choices) {
    std::string value = base::lower_case(variable.value);
    if (std::ranges::count(choices, value) > 0) return value;
    if (variable.is_set()) ignore(variable, fmt::format("one of {}", fmt::join(choices, ", ")));
    return choices.front();
  }
  bool flag(const Variable& variable) { return choice(variable, {"false", "true"}) == "true"; }

  template <class Number>
  void read_number(const Variable& variable, std::int64_t min, Number& number) {
    if (!variable.is_set()) return;
    std::int64_t value = -1;
    const char* const end = variable.value.data() + variable.value.size();
    if (std::from_chars(variable.value.data(), end, value).ptr == end && value >= min &&
        value <= kMaxInteger) {
      number = static_cast<Number>(value);
    } else {
      ignore(variable, fmt::format("a whole number from {} to {}", min, kMaxInteger));
    }
  }
  // A timeout of 0 means no limit.
  void read_timeout(const Variable& variable, base::Duration& timeout) {
    read_number(variable, 0, timeout);
    if (timeout.count() == 0) timeout = base::Duration(kMaxInteger);
  }

 private:
  const Environment& environment_;
  std::vector<std::string>& warnings_;
};

bool is_enabled(Variables& variables) {
  if (variables.flag(variables.get("OTEL_SDK_DISABLED"))) return false;
  const Variable exporters = variables.get("OTEL_TRACES_EXPORTER");
  if (!exporters.is_set()) return variables.of_exporter("ENDPOINT").is_set();
  bool has_otlp = false;
  const std::string list = base::lower_case(exporters.value);
  for (const std::string_view part : base::split(list, ',')) {
    const std::string_view name = base::trimmed(part);
    if (name == "otlp") {
      has_otlp = true;
    } else if (name != "none" && !name.empty()) {
      variables.warn(fmt::format("{}: '{}' is not supported, only otlp is", exporters.name, name));
    }
  }
  return has_otlp;
}

Protocol read_protocol(Variables& variables) {
  const std::string name =
      variables.choice(variables.of_exporter("PROTOCOL"), {"http/protobuf", "http/json", "grpc"});
  if (name == "grpc") return Protocol::grpc;
  return name == "http/json" ? Protocol::http_json : Protocol::http_protobuf;
}

base::Result<CollectorUrl> read_endpoint(Variables& variables, Protocol protocol) {
  Variable variable = variables.of_exporter("ENDPOINT");
  const bool is_grpc = protocol == Protocol::grpc;
  const bool is_base = variable.name == "OTEL_EXPORTER_OTLP_ENDPOINT";
  const bool is_insecure = variables.flag(variables.of_exporter("INSECURE"));
  if (!variable.is_set())
    variable.value = is_grpc ? "http://localhost:4317" : "http://localhost:4318";
  auto endpoint = is_grpc ? parse_grpc_endpoint(variable.value, is_insecure)
                          : parse_http_endpoint(variable.value, is_base);
  if (!endpoint.ok()) return variable.error(endpoint.error().message);
  if (endpoint->target.ends_with("/v1/traces/v1/traces")) {
    variables.warn(variable.name + " should not end with /v1/traces, which is appended to it");
  }
  if (endpoint->origin.ends_with(is_grpc ? ":4318" : ":4317")) {
    variables.warn(fmt::format(
        "{} has the usual port of {}, but the protocol is {}; see OTEL_EXPORTER_OTLP_PROTOCOL",
        variable.name, is_grpc ? "http/protobuf" : "grpc", name_of(protocol)));
  }
  return endpoint;
}

base::Status read_headers(const Variables& variables, Settings& settings) {
  const Variable variable = variables.of_exporter("HEADERS");
  const auto headers = parse_headers(variable.value);
  if (!headers.ok()) return variable.error(headers.error().message);
  for (const auto& [name, value] : *headers) {
    settings.headers[name] = base::SecretBytes::copy_of(base::as_bytes(value));
  }
  return {};
}

// The errors do not quote the path, because it is a common mistake to put the key itself there.
base::Result<std::string> read_pem_path(const Variable& variable) {
  if (!variable.is_set()) return std::string();
  const auto content = base::read_file(variable.value);
  if (!content.ok()) return variable.error("expected the path of a file that can be read");
  if (content->find("-----BEGIN") == std::string::npos) {
    return variable.error("the file is not in the format PEM");
  }
  return variable.value;
}

base::Status read_tls_files(Variables& variables, Settings& settings) {
  const Variable ca = variables.of_exporter("CERTIFICATE");
  const Variable certificate = variables.of_exporter("CLIENT_CERTIFICATE");
  const Variable key = variables.of_exporter("CLIENT_KEY");
  if (!settings.endpoint.has_tls) {
    for (const Variable& variable : {ca, certificate, key}) {
      if (variable.is_set()) variables.warn(variable.name + " is ignored: the endpoint has no TLS");
    }
    return {};
  }
  if (certificate.is_set() != key.is_set()) {
    return (key.is_set() ? certificate : key).error("a client needs a certificate and its key");
  }
  ZKP_TRY(settings.ca_file, read_pem_path(ca));
  ZKP_TRY(settings.certificate_file, read_pem_path(certificate));
  ZKP_TRY(settings.key_file, read_pem_path(key));
  return {};
}

Sampler read_sampler(Variables& variables) {
  const std::string name =
      variables.choice(variables.get("OTEL_TRACES_SAMPLER"),
                       {"parentbased_always_on", "parentbased_always_off",
                        "parentbased_traceidratio", "always_on", "always_off", "traceidratio"});
  Sampler sampler{.follows_parent = name.starts_with("parentbased_"),
                  .ratio = name.ends_with("always_off") ? 0.0 : 1.0};
  const Variable argument = variables.get("OTEL_TRACES_SAMPLER_ARG");
  if (!name.ends_with("traceidratio") || !argument.is_set()) return sampler;
  char* end = nullptr;
  const double ratio = std::strtod(argument.value.c_str(), &end);
  if (*end == 0 && ratio >= 0 && ratio <= 1) {
    sampler.ratio = ratio;
  } else {
    variables.ignore(argument, "a number from 0 to 1");
  }
  return sampler;
}

Attributes read_resource(Variables& variables, const Service& service) {
  Attributes resource = {{"service.name", service.name},
                         {"service.version", service.version},
                         {"service.instance.id", service.instance}};
  const Variable attributes = variables.get("OTEL_RESOURCE_ATTRIBUTES");
  if (const auto list = parse_key_values(attributes.value); list.ok()) {
    for (const auto& [key, value] : *list) resource[key] = value;
  } else {
    variables.warn(fmt::format("{} is ignored: {}", attributes.name, list.error().message));
  }
  if (const Variable name = variables.get("OTEL_SERVICE_NAME"); !base::is_utf8(name.value)) {
    variables.warn(name.name + " is ignored: it is not UTF-8");
  } else if (name.is_set()) {
    resource["service.name"] = name.value;
  }
  return resource;
}

}  // namespace

base::Result<CollectorUrl> parse_http_endpoint(std::string_view text, bool is_base) {
  ZKP_TRY(io::curl::Url url, parse_url(text));
  if (is_base && !url.path.ends_with('/')) url.path += '/';
  if (is_base) url.path += "v1/traces";
  return CollectorUrl{.target = url.url(), .origin = url.origin(), .has_tls = url.https};
}

base::Result<CollectorUrl> parse_grpc_endpoint(std::string_view text, bool is_insecure) {
  if (const std::string lower = base::lower_case(text);
      lower.starts_with("http://") || lower.starts_with("https://")) {
    ZKP_TRY(const io::curl::Url url, parse_url(text));
    return CollectorUrl{
        .target = "dns:///" + url.host_and_port(), .origin = url.origin(), .has_tls = url.https};
  }
  if (!std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; })) {
    return bad_endpoint("expected an address of ASCII characters without spaces");
  }
  if (text.contains('@')) return misplaced_credentials();
  const std::string target(text);
  return CollectorUrl{
      .target = target, .origin = target.substr(0, target.find('?')), .has_tls = !is_insecure};
}

const char* name_of(Protocol protocol) {
  if (protocol == Protocol::grpc) return "grpc";
  return protocol == Protocol::http_json ? "http/json" : "http/protobuf";
}

base::Result<std::optional<Settings>> read_settings(const Environment& environment,
                                                    const Service& service,
                                                    std::vector<std::string>& warnings) {
  Variables variables(environment, warnings);
  if (!is_enabled(variables)) return std::optional<Settings>();
  Settings settings{.protocol = read_protocol(variables), .service = service};
  ZKP_TRY(settings.endpoint, read_endpoint(variables, settings.protocol));
  ZKP_CHECK(read_headers(variables, settings));
  ZKP_CHECK(read_tls_files(variables, settings));
  settings.uses_gzip =
      variables.choice(variables.of_exporter("COMPRESSION"), {"none", "gzip"}) == "gzip";
  variables.read_timeout(variables.of_exporter("TIMEOUT"), settings.request_timeout);
  variables.read_timeout(variables.get("OTEL_BSP_EXPORT_TIMEOUT"), settings.batch_timeout);
  variables.read_number(variables.get("OTEL_BSP_SCHEDULE_DELAY"), 0, settings.batch_delay);
  variables.read_number(variables.get("OTEL_BSP_MAX_QUEUE_SIZE"), 1, settings.max_queued_spans);
  variables.read_number(variables.get("OTEL_BSP_MAX_EXPORT_BATCH_SIZE"), 1,
                        settings.max_batch_spans);
  settings.max_batch_spans = std::min(settings.max_batch_spans, settings.max_queued_spans);
  settings.sampler = read_sampler(variables);
  settings.resource = read_resource(variables, service);
  return std::optional(std::move(settings));
}

}  // namespace zkp::cluster::tracing::otlp
