#include "targets/stream_key.hpp"

#include <gtest/gtest.h>

#include <array>

namespace postrider::targets {
namespace {

TEST(StreamKey, ReadsJsonPointersAsPostgresDoes) {
  for (const auto& [pointer, payload, key] :
       std::initializer_list<std::array<std::string, 3>>{
           {"/a/b", R"({"a": {"b": "\u00e9"}})", "é"},
           {"/a", R"({"a": 1.50})", "1.50"},
           {"/a", R"({"a": [1, 2]})", "[1, 2]"},
           {"/a", R"({"a": 1, "a": 2})", "2"},
           {"/a~1b/~01", R"({"a/b": {"~1": true}})", "true"},
           {"/", R"({"": 1})", "1"},
           {"/1", "[5, 6]", "6"},
           {"/-2", "[5, 6]", "5"},
           {"/a", "\xef\xbb\xbf{\"a\": 1}", "1"},
           {"/2", "[5, 6]", ""},
           {"/-3", "[5, 6]", ""},
           {"/0x", "[5, 6]", ""},
           {"/a/b", R"({"a": 1})", ""},
           {"/a", R"({"a": null})", ""},
           {"/a", R"({"a": 1)", ""},
           {"/a", "", ""}}) {
    endpoint to;
    to.order = ordering::none;
    to.broker = std::make_shared<const broker_settings>(
        broker_settings{{}, {}, {}, "json:" + pointer});
    event_content event;
    event.payload = std::make_shared<const std::string>(payload);
    EXPECT_EQ(stream_key(to, event), key) << pointer << " in " << payload;
  }
}

} // namespace
} // namespace postrider::targets
