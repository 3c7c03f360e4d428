// L-16: what the product is made of is written down, whole.
#include <gtest/gtest.h>

#include <fstream>
#include <regex>
#include <set>
#include <string>

namespace postrider::testing {
namespace {

/// What `line` finds in the lines of a file.
std::set<std::string> listed_in(const std::string& name, const char* line) {
  std::ifstream in{POSTRIDER_SOURCE "/" + name};
  std::set<std::string> out;
  std::smatch found;
  for (std::string text; std::getline(in, text);)
    if (std::regex_match(text, found, std::regex{line}))
      out.insert(found[1]);
  return out;
}

TEST(Packages, AreAllInTheListOfDependencies) {
  const auto needed =
      listed_in("deploy/packages.txt", "([a-z0-9][a-z0-9.+-]+)( .*)?");
  EXPECT_GE(needed.size(), 40U);
  EXPECT_EQ(listed_in("docs/dependencies.md",
                      R"(\| `([a-z0-9.+-]+)` \| [0-9][^ ]* \|)"),
            needed)
      << "make it anew: deploy/list-dependencies >docs/dependencies.md";
}

} // namespace
} // namespace postrider::testing
