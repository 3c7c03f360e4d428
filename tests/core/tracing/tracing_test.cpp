#include "core/names.hpp"
#include "core/tracing/otlp.hpp"
#include "core/tracing/tracer.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <random>

namespace postrider::tracing {
namespace {

trace_context any_trace_context() {
  const auto id = [] {
    return *rc::gen::resize(100, rc::gen::nonZero<std::uint64_t>());
  };
  return {{id(), id()}, id(), *rc::gen::arbitrary<std::uint8_t>()};
}

double any_sampling_ratio() {
  return *rc::gen::resize(100, rc::gen::inRange(0, 1001)) / 1000.0;
}

TEST(TraceContext, ReadsOnlyValidHeaders) {
  const std::string good =
      "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-03";
  const trace_context expected{
      {0x4bf92f3577b34da6, 0xa3ce929d0e0e4736}, 0x00f067aa0ba902b7, 3};
  const auto with = [&](std::size_t at, const std::string& text) {
    return parse_traceparent(std::string{good}.replace(at, text.size(), text));
  };
  EXPECT_EQ(parse_traceparent(good), expected);
  EXPECT_EQ(with(0, "01"), expected);
  EXPECT_FALSE(with(0, "ff"));
  EXPECT_FALSE(with(3, std::string(32, '0')));
  EXPECT_FALSE(with(36, std::string(16, '0')));
  EXPECT_FALSE(with(4, "B"));
  EXPECT_FALSE(with(35, "0"));
  EXPECT_FALSE(with(54, "10"));
}

RC_GTEST_PROP(TraceContext, WritesWhatItReadsAndTheApiAccepts, ()) {
  const auto context = any_trace_context();
  RC_ASSERT(is_traceparent(to_traceparent(context)));
  RC_ASSERT(parse_traceparent(to_traceparent(context)) == context);
}

RC_GTEST_PROP(TraceSampler, ZeroIsNeverAndOneIsAlways, ()) {
  auto context = any_trace_context();
  context.trace.low = *rc::gen::element(context.trace.low, 0ul, ~0ul);
  RC_ASSERT(!(sampler{0, false}.samples(context)));
  RC_ASSERT((sampler{1, false}.samples(context)));
}

RC_GTEST_PROP(TraceSampler, ParentBasedFollowsTheFlag, ()) {
  const auto parent = any_trace_context();
  const sampler rule{any_sampling_ratio(), true};
  RC_ASSERT(rule.samples(parent) == (parent.flags % 2 == 1));
}

RC_GTEST_PROP(TraceSampler, AHigherRatioKeepsEveryTraceOfALowerOne, ()) {
  const trace_context root{any_trace_context().trace};
  const sampler one{any_sampling_ratio()};
  const sampler other{any_sampling_ratio()};
  if (one.samples(root) && other.ratio >= one.ratio)
    RC_ASSERT(other.samples(root));
}

RC_GTEST_PROP(TraceSampler, AttemptsOfASampledIngestAreSampled,
              (bool parent_based, bool has_parent)) {
  auto parent = any_trace_context();
  parent.span = has_parent ? parent.span : 0;
  const sampler rule{any_sampling_ratio(), parent_based};
  if (rule.samples(parent))
    RC_ASSERT(rule.samples(child_of(parent, 7)));
}

TEST(TraceSampler, KeepsItsShareOfEventIds) {
  std::mt19937_64 random{1};
  int kept = 0;
  // The first bits of this half of a UUID are constant.
  for (int i = 0; i < 100'000; ++i)
    kept += sampler{0.01}.samples({{1, random() >> 4 | 1ul << 63}});
  EXPECT_NEAR(kept, 1000, 100);
}

TEST(Tracer, DropsTheNewestSpansAndHandsOutTheRestInOrder) {
  tracer spans{{}, {3, 2, std::chrono::hours{1}}};
  for (std::uint64_t id = 1; id <= 5; ++id)
    spans.record({.name = "ingest", .context = {{}, id}});
  EXPECT_EQ(spans.dropped(), 2u);
  EXPECT_EQ(spans.take_batch().size(), 2u);
  spans.close();
  EXPECT_EQ(spans.take_batch().at(0).context.span, 3u);
  EXPECT_TRUE(spans.take_batch().empty());
}

TEST(Otlp, ReadsPartialSuccess) {
  EXPECT_EQ(rejected_spans("\x0a\x03\x08\xac\x02"), 300u);
  EXPECT_EQ(rejected_spans(R"({"partialSuccess":{"rejectedSpans":"7"}})"), 7u);
  EXPECT_EQ(rejected_spans(R"({"partialSuccess":{"rejectedSpans" : 8}})"), 8u);
  for (const auto* none : {"", "OK", R"({"partialSuccess":{}})",
                           "\x0a\x03\x12\x01!", "\x0a\x03\x08\xac"})
    EXPECT_EQ(rejected_spans(none), 0u) << none;
}

} // namespace
} // namespace postrider::tracing
