#include "core/json/json_scan.hpp"

#include "core/json/json_parts.hpp"

#include <gtest/gtest.h>

namespace postrider::api {
namespace {

bool is_read_as_json(std::string_view text) {
  return std::holds_alternative<json_value>(read_json(text));
}

const std::string scanned_sample =
    R"( [{"k\u00eF":[-10.5e+3,0,true,false,null],"a \"]\\":{}},[],"x"] )";

TEST(JsonScan, AgreesWithSimdjsonAfterAnyChangeOfOneByte) {
  for (std::size_t at = 0; at < scanned_sample.size(); ++at)
    for (int byte = 0; byte < 128; ++byte) {
      auto text = scanned_sample;
      text[at] = static_cast<char>(byte);
      ASSERT_EQ(!scan_json(text), is_read_as_json(text)) << text;
    }
}

TEST(JsonScan, HasTheDepthLimitOfSimdjson) {
  for (std::size_t depth = 1022; depth < 1027; ++depth)
    for (const auto* inner : {"", "1"}) {
      const auto text =
          std::string(depth, '[') + inner + std::string(depth, ']');
      EXPECT_EQ(!scan_json(text), is_read_as_json(text)) << depth << inner;
    }
}

TEST(JsonScan, ChecksTheLargestTexts) {
  const std::string padding(std::size_t{5} << 20, ' ');
  EXPECT_TRUE(is_read_as_json(padding + scanned_sample));
  EXPECT_FALSE(is_read_as_json(padding + "\"\xff\""));
  const auto fault = std::get<json_fault>(read_json(padding + "[1,]"));
  EXPECT_EQ(fault.offset, padding.size() + 3);
  EXPECT_EQ(fault.what, "JSON does not allow a trailing comma");
}

TEST(JsonCursor, StaysWithinATruncatedText) {
  for (std::size_t size = 1; size < scanned_sample.size() - 1; ++size) {
    const std::vector<char> exact(scanned_sample.data() + 1,
                                  scanned_sample.data() + 1 + size);
    const auto elements = first_elements({exact.data(), size}, 10);
    EXPECT_LE(elements.size(), 3U);
    for (const auto& one : elements)
      EXPECT_LE(one.text.data() + one.text.size(), exact.data() + size);
  }
  EXPECT_EQ(first_elements("[1,[2,3],4]", 2).back().text, "[2,3]");
}

} // namespace
} // namespace postrider::api
