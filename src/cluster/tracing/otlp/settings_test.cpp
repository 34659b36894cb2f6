#include "cluster/tracing/otlp/settings.h"

#include <fstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/hex.h"
#include "base/os/test_files.h"
#include "cluster/tracing/otlp/key_values.h"

namespace zkp::cluster::tracing::otlp::settings_test {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

const std::string kOtlp = "OTEL_EXPORTER_OTLP_";

class OtelSettings : public testing::Test {
 protected:
  base::Result<std::optional<Settings>> read(const KeyValues& variables) {
    warnings_.clear();
    return read_settings(
        [&](const char* name) {
          return variables.contains(name) ? variables.at(name).c_str() : nullptr;
        },
        {.version = "1.2.3", .instance = "coordinator-1"}, warnings_);
  }
  bool is_on(const KeyValues& variables) { return read(variables).value().has_value(); }
  Settings with(KeyValues variables) {
    variables["OTEL_TRACES_EXPORTER"] = "otlp";
    return *read(variables).value();
  }
  std::string error_of(KeyValues variables) {
    variables["OTEL_TRACES_EXPORTER"] = "otlp";
    const auto result = read(variables);
    return result.ok() ? "no error" : result.error().message;
  }

  std::vector<std::string> warnings_;
};

TEST_F(OtelSettings, AreOffWithoutAnEndpointOrTheExporter) {
  const std::string url = "http://collector:4318";
  EXPECT_FALSE(is_on({}));
  EXPECT_FALSE(is_on({{"OTEL_SERVICE_NAME", "a"}, {kOtlp + "METRICS_ENDPOINT", url}}));
  EXPECT_FALSE(is_on({{kOtlp + "ENDPOINT", ""}, {"OTEL_TRACES_EXPORTER", ""}}));
  EXPECT_TRUE(is_on({{kOtlp + "ENDPOINT", url}}));
  EXPECT_TRUE(is_on({{kOtlp + "TRACES_ENDPOINT", url}}));
  EXPECT_FALSE(is_on({{kOtlp + "ENDPOINT", url}, {"OTEL_SDK_DISABLED", "TRUE"}}));
  EXPECT_FALSE(is_on({{kOtlp + "ENDPOINT", url}, {"OTEL_TRACES_EXPORTER", "none"}}));
  EXPECT_THAT(warnings_, testing::IsEmpty());
  EXPECT_TRUE(is_on({{kOtlp + "ENDPOINT", url}, {"OTEL_SDK_DISABLED", "1"}}));
  EXPECT_THAT(warnings_, ElementsAre(HasSubstr("OTEL_SDK_DISABLED")));
  EXPECT_FALSE(is_on({{kOtlp + "ENDPOINT", url}, {"OTEL_TRACES_EXPORTER", "zipkin"}}));
  EXPECT_TRUE(is_on({{"OTEL_TRACES_EXPORTER", "console, OTLP"}}));
  EXPECT_THAT(warnings_, ElementsAre(HasSubstr("'console' is not supported")));
}

TEST_F(OtelSettings, HaveTheDefaultsOfTheSpecification) {
  const Settings settings = with({});
  EXPECT_EQ(settings.protocol, Protocol::http_protobuf);
  EXPECT_EQ(settings.endpoint.target, "http://localhost:4318/v1/traces");
  EXPECT_EQ(settings.request_timeout, 10s);
  EXPECT_EQ(settings.batch_delay, 5s);
  EXPECT_FALSE(settings.uses_gzip);
  EXPECT_EQ(with({{kOtlp + "PROTOCOL", "grpc"}}).endpoint.target, "dns:///localhost:4317");
  EXPECT_THAT(warnings_, testing::IsEmpty());
}

TEST_F(OtelSettings, AppendThePathOnlyToTheEndpointForAllSignals) {
  for (const auto& [given, url] : KeyValues{{"http://c", "http://c/v1/traces"},
                                            {"http://c:1/", "http://c:1/v1/traces"},
                                            {" HTTPS://c/Otlp\n", "https://c/Otlp/v1/traces"},
                                            {"http://[::1]/a/?k=v", "http://[::1]/a/v1/traces?k=v"},
                                            {"http://[::1]:9", "http://[::1]:9/v1/traces"}}) {
    EXPECT_EQ(with({{kOtlp + "ENDPOINT", given}}).endpoint.target, url);
  }
  for (const auto& [given, url] :
       KeyValues{{"http://c:1", "http://c:1/"}, {"https://c/spans/", "https://c/spans/"}}) {
    const KeyValues both = {{kOtlp + "ENDPOINT", "http://b"}, {kOtlp + "TRACES_ENDPOINT", given}};
    EXPECT_EQ(with(both).endpoint.target, url);
  }
  EXPECT_EQ(with({{kOtlp + "ENDPOINT", "https://c/SECRET?SECRET"}}).endpoint.origin, "https://c");
}

TEST_F(OtelSettings, LetTheSchemeOverrideInsecure) {
  const auto endpoint = [&](const char* given, const char* insecure) {
    const CollectorUrl found = with({{kOtlp + "PROTOCOL", "GRPC"},
                                     {kOtlp + "ENDPOINT", given},
                                     {kOtlp + "INSECURE", insecure}})
                                   .endpoint;
    return found.target + (found.has_tls ? " TLS" : "");
  };
  EXPECT_EQ(endpoint("c:4317", ""), "c:4317 TLS");
  EXPECT_EQ(endpoint("c:4317", "true"), "c:4317");
  EXPECT_EQ(endpoint("https://c", "true"), "dns:///c:443 TLS");
  EXPECT_EQ(endpoint("http://c:4317/", "false"), "dns:///c:4317");
}

TEST_F(OtelSettings, WarnOfCommonMistakesInTheEndpoint) {
  with({{kOtlp + "ENDPOINT", "http://c/v1/traces"}});
  EXPECT_THAT(warnings_, ElementsAre(HasSubstr("should not end with /v1/traces")));
  with({{kOtlp + "ENDPOINT", "http://c:4317"}});
  EXPECT_THAT(warnings_, ElementsAre(HasSubstr("the usual port of grpc")));
  with({{kOtlp + "CERTIFICATE", "ca.pem"}});
  EXPECT_THAT(warnings_, ElementsAre(HasSubstr("the endpoint has no TLS")));
}

TEST_F(OtelSettings, RefuseMalformedEndpointsWithoutQuotingThem) {
  for (const char* url : {"SECRET:4318", "ftp://SECRET", "http://", "http://:1", "http://SECRET:",
                          "http://SECRET:0", "http://SECRET:65536", "http://a:SECRET@c",
                          "http://c/a SECRET", "\"http://SECRET\"", "http://::1"}) {
    EXPECT_THAT(error_of({{kOtlp + "ENDPOINT", url}}),
                AllOf(HasSubstr(kOtlp + "ENDPOINT: "), Not(HasSubstr("SECRET"))))
        << url;
  }
}

TEST(KeyValueLists, TakeTheHeadersThatVendorsDocument) {
  EXPECT_EQ(parse_headers(" Authorization = Basic dXNlcjpwYXNz== ,,x-a=Bearer%20a+b%2C;c,"
                          "x-sentry-auth=sentry sentry_key=1,empty=,X-B=1,x-b=2,")
                .value(),
            (KeyValues{{"authorization", "Basic dXNlcjpwYXNz=="},
                       {"x-a", "Bearer a+b,;c"},
                       {"x-sentry-auth", "sentry sentry_key=1"},
                       {"empty", ""},
                       {"x-b", "2"}}));
}

TEST_F(OtelSettings, RefuseMalformedHeadersWithoutQuotingThem) {
  for (const std::string entry : {"SECRET", "=SECRET", "Authorization: Basic SECRET==", "a=SECRET%",
                                  "a=SECRET%4", "a=SECRET%zz", "a=SECRET%0D%0Ab:c",
                                  "a=SECRET%C3%BC", "Content-Type=SECRET", "grpc-timeout=SECRET"}) {
    EXPECT_THAT(error_of({{kOtlp + "TRACES_HEADERS", "good=SECRET," + entry}}),
                AllOf(HasSubstr(kOtlp + "TRACES_HEADERS: entry 2 "), Not(HasSubstr("SECRET"))))
        << entry;
  }
}

TEST_F(OtelSettings, CheckTheFilesForTls) {
  const base::TemporaryFolder folder;
  const std::string pem = folder.path() / "a.pem", other = folder.path() / "a.der";
  std::ofstream(pem) << "-----BEGIN CERTIFICATE-----\n";
  std::ofstream(other) << "0";
  const KeyValues::value_type https = {kOtlp + "ENDPOINT", "https://c"};
  EXPECT_EQ(with({https, {kOtlp + "CERTIFICATE", pem}}).ca_file, pem);
  EXPECT_THAT(error_of({https, {kOtlp + "CERTIFICATE", other}}),
              HasSubstr("not in the format PEM"));
  EXPECT_THAT(error_of({https, {kOtlp + "CLIENT_CERTIFICATE", pem}}), HasSubstr("CLIENT_KEY: "));
  EXPECT_THAT(error_of({https,
                        {kOtlp + "CLIENT_CERTIFICATE", pem},
                        {kOtlp + "CLIENT_KEY", "-----BEGIN SECRET"}}),
              AllOf(HasSubstr("CLIENT_KEY: expected the path"), Not(HasSubstr("SECRET"))));
}

TEST_F(OtelSettings, ReadNumbersAndIgnoreWrongValuesWithAWarning) {
  const Settings settings = with({{kOtlp + "TIMEOUT", "250"},
                                  {kOtlp + "COMPRESSION", "gzip"},
                                  {"OTEL_BSP_EXPORT_TIMEOUT", "0"},
                                  {"OTEL_BSP_SCHEDULE_DELAY", "0"},
                                  {"OTEL_BSP_MAX_QUEUE_SIZE", "100"}});
  EXPECT_EQ(settings.request_timeout, 250ms);
  EXPECT_TRUE(settings.uses_gzip);
  EXPECT_GT(settings.batch_timeout, 24h);
  EXPECT_EQ(settings.batch_delay, 0ms);
  EXPECT_EQ(settings.max_batch_spans, 100U);
  for (const char* wrong : {"10s", "-1", "1.5", "2147483648", "99999999999999999999"}) {
    EXPECT_EQ(with({{kOtlp + "TIMEOUT", wrong}}).request_timeout, 10s);
    EXPECT_THAT(warnings_, ElementsAre(HasSubstr(kOtlp + "TIMEOUT is ignored")));
  }
  for (const std::string& name :
       {kOtlp + "PROTOCOL", kOtlp + "COMPRESSION", std::string("OTEL_TRACES_SAMPLER"),
        std::string("OTEL_BSP_MAX_QUEUE_SIZE")}) {
    with({{name, "0"}});
    EXPECT_THAT(warnings_, ElementsAre(HasSubstr(name + " is ignored: expected")));
  }
}

TEST_F(OtelSettings, DescribeTheService) {
  const std::string list = "OTEL_RESOURCE_ATTRIBUTES";
  EXPECT_EQ(
      with({{list, "service.name=a,Stage=pr%C3%BCfung"}, {"OTEL_SERVICE_NAME", "b"}}).resource,
      (Attributes{{"service.name", "b"},
                  {"service.version", "1.2.3"},
                  {"service.instance.id", "coordinator-1"},
                  {"Stage", "prüfung"}}));
  EXPECT_EQ(std::get<std::string>(with({{list, "service.name=a"}}).resource["service.name"]), "a");
  const Attributes defaults = with({}).resource;
  EXPECT_EQ(with({{list, "a=1,b=%FF"}}).resource, defaults);
  EXPECT_THAT(warnings_, ElementsAre(list + " is ignored: entry 2 is not UTF-8"));
}

TEST_F(OtelSettings, SelectEachSampler) {
  // Returns how many of 1,000 traces are exported with a sampled, an unsampled and no parent.
  const auto counts = [&](const char* name, const char* argument = "") {
    const Sampler sampler =
        with({{"OTEL_TRACES_SAMPLER", name}, {"OTEL_TRACES_SAMPLER_ARG", argument}}).sampler;
    base::SeededRandom random(1);
    std::vector<int> sampled(3);
    for (int i = 0; i < 1000; ++i) {
      // Ids that were converted from 64 bits begin with zeros.
      const std::string id = std::string(16, '0') + base::random_id(random).substr(16);
      sampled[0] += sampler.samples(id, true) ? 1 : 0;
      sampled[1] += sampler.samples(id, false) ? 1 : 0;
      sampled[2] += sampler.samples(id, std::nullopt) ? 1 : 0;
    }
    return sampled;
  };
  const auto quarter = AllOf(testing::Gt(200), testing::Lt(300));
  EXPECT_THAT(counts(""), ElementsAre(1000, 0, 1000));
  EXPECT_THAT(counts("always_on", "0.25"), ElementsAre(1000, 1000, 1000));
  EXPECT_THAT(counts("always_off"), ElementsAre(0, 0, 0));
  EXPECT_THAT(counts("parentbased_always_off"), ElementsAre(1000, 0, 0));
  EXPECT_THAT(counts("traceidratio", "0.25"), ElementsAre(quarter, quarter, quarter));
  EXPECT_THAT(counts("parentbased_traceidratio", "0.25"), ElementsAre(1000, 0, quarter));
  for (const char* wrong : {"25%", "1.5", "-0.1", "nan"}) {
    EXPECT_THAT(counts("traceidratio", wrong), ElementsAre(1000, 1000, 1000));
    EXPECT_THAT(warnings_, ElementsAre(HasSubstr("OTEL_TRACES_SAMPLER_ARG is ignored")));
  }
}

}  // namespace
}  // namespace zkp::cluster::tracing::otlp::settings_test
