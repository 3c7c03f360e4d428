#include "core/http/redirect.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

attempt_result response_with_location(int status, std::string location) {
  attempt_result out;
  out.status = status;
  out.headers = {{"LOCATION", std::move(location)}};
  out.body_excerpt = "moved\n";
  return out;
}

TEST(Redirect, ShowsTheLocationAsBoundedPrintableText) {
  const std::string longest(max_shown_location, 'a');
  const std::vector<std::pair<std::string, std::string>> cases{
      {"/a?b=%20#c", "/a?b=%20#c"},
      {"https://me:p@ss@host/a@b", "https://********@host/a@b"},
      {"//me@host", "//********@host"},
      {"/login?next=//me@host", "/login?next=//me@host"},
      {"/\xff\x1b \"\n\xe2\x80\xae", "/%FF%1B%20%22%0A%E2%80%AE"},
      {longest, longest},
      {longest + "b", longest + "..."},
  };
  for (const auto& [location, shown] : cases) {
    const auto result = response_with_location(308, location);
    const auto detail = "the redirect to \"" + shown + "\" was not followed";
    EXPECT_EQ(failure_detail(result), detail);
    const auto stored = stored_response(result);
    EXPECT_EQ(split_stored_response(308, stored).detail, detail);
    EXPECT_EQ(split_stored_response(308, stored).body, "moved\n");
  }
}

TEST(Redirect, NeedsA3xxStatusAndALocation) {
  for (const auto& result :
       {response_with_location(299, "/a"), response_with_location(400, "/a"),
        response_with_location(302, "")}) {
    EXPECT_EQ(failure_detail(result), "");
    EXPECT_EQ(stored_response(result), "moved\n");
    EXPECT_EQ(split_stored_response(result.status, "moved\n").body, "moved\n");
  }
}

} // namespace
} // namespace postrider
