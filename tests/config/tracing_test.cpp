#include "config/tracing.hpp"

#include <gtest/gtest.h>

namespace postrider::config {
namespace {

using namespace std::chrono_literals;

class OtelVariables : public ::testing::Test {
protected:
  /// Names lack `OTEL_`. There is an endpoint unless it is given as empty.
  std::optional<tracing_settings> with(environment given) {
    given.emplace("EXPORTER_OTLP_ENDPOINT", "http://collector:4318");
    environment all;
    for (const auto& [name, value] : given)
      all["OTEL_" + name] = value;
    warnings_.clear();
    return read_tracing(all, warnings_);
  }

  std::vector<fault> warnings_;
};

TEST_F(OtelVariables, AnEndpointOrTheExporterTurnsTracingOn) {
  EXPECT_TRUE(with({}));
  EXPECT_TRUE(with({{"SDK_DISABLED", "False"}, {"TRACES_EXPORTER", ""}}));
  EXPECT_FALSE(with({{"SDK_DISABLED", "TRUE"}}));
  EXPECT_FALSE(with({{"TRACES_EXPORTER", "None"}}));
  EXPECT_EQ(with({{"EXPORTER_OTLP_ENDPOINT", ""}, {"TRACES_EXPORTER", "OTLP"}})
                .value()
                .endpoint.authority(),
            "localhost:4318");
  EXPECT_FALSE(with(
      {{"EXPORTER_OTLP_ENDPOINT", " "}, {"EXPORTER_OTLP_PROTOCOL", "grpc"}}));
  EXPECT_TRUE(warnings_.empty());
}

TEST_F(OtelVariables, AppendsThePathOnlyToTheGeneralEndpoint) {
  for (const auto& [text, target] :
       {std::pair{"http://otel_collector:4318", "/v1/traces"},
        {" HTTP://a.monitoring:4318/\r\n", "/v1/traces"},
        {"\"https://[::1]/otlp/\"", "/otlp/v1/traces"},
        {"http://a/b?c=d/", "/b/v1/traces?c=d/"},
        {"http://a/v1/traces", "/v1/traces"}})
    EXPECT_EQ(with({{"EXPORTER_OTLP_ENDPOINT", text}}).value().endpoint.target,
              target);
  EXPECT_EQ(with({{"EXPORTER_OTLP_TRACES_ENDPOINT", "http://a"}})
                .value()
                .endpoint.target,
            "/");
}

TEST_F(OtelVariables, ReadsListsAsPeopleWriteThem) {
  const auto read = with(
      {{"EXPORTER_OTLP_HEADERS", "replaced=1"},
       {"EXPORTER_OTLP_TRACES_HEADERS",
        "Authorization=Bearer a+b==, x = \"1%2C2\" ,Content-Type=text/plain,"},
       {"RESOURCE_ATTRIBUTES", "service.name=a, team=%C3%A4 b"},
       {"SERVICE_NAME", "'my service'"}});
  EXPECT_EQ(
      read.value().headers,
      (std::vector<header>{{"authorization", "Bearer a+b=="}, {"x", "1,2"}}));
  EXPECT_EQ(read.value().resource,
            (std::map<std::string, std::string>{{"service.name", "my service"},
                                                {"team", "ä b"}}));
  EXPECT_TRUE(warnings_.empty());
}

TEST_F(OtelVariables, ReadsEverySampler) {
  for (const bool parent_based : {false, true})
    for (const auto& [name, ratio] : {std::pair{"always_on", 1.0},
                                      {"ALWAYS_OFF", 0.0},
                                      {"TraceIdRatio", 0.25}}) {
      const std::string prefix = parent_based ? "parentbased_" : "";
      const auto read = with(
          {{"TRACES_SAMPLER", prefix + name}, {"TRACES_SAMPLER_ARG", ".25 "}});
      EXPECT_EQ(read.value().sampler.ratio, ratio) << name;
      EXPECT_EQ(read.value().sampler.parent_based, parent_based) << name;
    }
}

TEST_F(OtelVariables, ReadsARatioAsPeopleWriteIt) {
  for (const auto* ratio : {"0.015", "0,015", "1.5%", "1,5 %", "1.5e-2"}) {
    const auto read = with(
        {{"TRACES_SAMPLER", "traceidratio"}, {"TRACES_SAMPLER_ARG", ratio}});
    EXPECT_DOUBLE_EQ(read.value().sampler.ratio, 0.015) << ratio;
    EXPECT_TRUE(warnings_.empty()) << ratio;
  }
}

TEST_F(OtelVariables, BoundsEveryLimit) {
  const auto read = with({{"BSP_MAX_QUEUE_SIZE", "100"},
                          {"BSP_MAX_EXPORT_BATCH_SIZE", "101"},
                          {"BSP_SCHEDULE_DELAY", "0"},
                          {"BSP_EXPORT_TIMEOUT", std::string(30, '9')},
                          {"EXPORTER_OTLP_TIMEOUT", "0"}})
                        .value();
  EXPECT_EQ(read.batching.batch_size, 100u);
  EXPECT_EQ(read.batching.delay, 1ms);
  EXPECT_EQ(read.export_timeout, 10min);
  EXPECT_EQ(read.request_timeout, 10min);
}

TEST_F(OtelVariables, WarnsOfABadValueWithoutRepeatingIt) {
  struct bad_value {
    std::string name;
    std::string value;
    bool is_on = true;
  };
  for (const auto& [name, value, is_on] : std::vector<bad_value>{
           {"EXPORTER_OTLP_ENDPOINT", "hidden:4318", false},
           {"EXPORTER_OTLP_ENDPOINT", "http://user:hidden@a", false},
           {"EXPORTER_OTLP_ENDPOINT", "http://a:4317"},
           {"EXPORTER_OTLP_TRACES_PROTOCOL", "gRPC", false},
           {"EXPORTER_OTLP_PROTOCOL", "hidden"},
           {"EXPORTER_OTLP_HEADERS", "Authorization: hidden"},
           {"EXPORTER_OTLP_HEADERS", "a=hidden%0D%0Ab,Host=hidden,c=%"},
           {"EXPORTER_OTLP_COMPRESSION", "hidden"},
           {"EXPORTER_OTLP_TIMEOUT", "10s"},
           {"SDK_DISABLED", "1"},
           {"TRACES_EXPORTER", "jaeger", false},
           {"TRACES_EXPORTER", "console, otlp"},
           {"TRACES_SAMPLER", "xray"},
           {"TRACES_SAMPLER_ARG", "0.1"},
           {"SERVICE_NAME", "hidden\xff"},
           {"RESOURCE_ATTRIBUTES", "a=" + std::string(20'000, 'b')},
           {"BSP_MAX_QUEUE_SIZE", "0"},
           {"BSP_SCHEDULE_DELAY", "-1"}}) {
    EXPECT_EQ(with({{name, value}}).has_value(), is_on) << name;
    ASSERT_EQ(warnings_.size(), 1u) << name;
    EXPECT_EQ(warnings_[0].where, "OTEL_" + name);
    EXPECT_EQ(warnings_[0].what.find("hidden"), std::string::npos) << name;
  }
  for (const auto* ratio : {"101%", "%", "0,5,1", "2", "-0.1", "nan"}) {
    const auto read = with(
        {{"TRACES_SAMPLER", "traceidratio"}, {"TRACES_SAMPLER_ARG", ratio}});
    EXPECT_EQ(read.value().sampler.ratio, 1) << ratio;
    EXPECT_EQ(warnings_.size(), 1u) << ratio;
  }
}

} // namespace
} // namespace postrider::config
