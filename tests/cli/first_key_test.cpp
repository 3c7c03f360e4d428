#include "node/process/exit_code.hpp"
#include "tests/e2e/platform.hpp"
#include "tests/support/program.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace postrider {
namespace {

using testing::postrider;

class FirstKey : public ::testing::Test {
protected:
  app::finished migrate(const std::filesystem::path& key_file) {
    return postrider({"migrate", "up", "--config", config_, "--admin-key-file",
                      key_file.string()});
  }
  static std::string content(const std::filesystem::path& file) {
    std::string line;
    std::getline(std::ifstream{file}, line);
    return line;
  }

  testing::temporary_folder here_;
  testing::platform platform_;
  const std::filesystem::path file_ = here_.path() / "admin.key";
  const std::string config_ =
      here_.write("postrider.toml",
                  fmt::format("[storage]\nurl = \"{}\"\n", platform_.url()));
};

TEST_F(FirstKey, OpensANodeThatHasNoneInItsConfiguration) {
  auto& node = platform_.start({{"API__KEY", ""}});
  const auto done = migrate(file_);
  ASSERT_EQ(done.status, app::exit_done) << done.output;
  EXPECT_NE(done.output.find(file_.string()), std::string::npos);
  const auto key = content(file_);
  EXPECT_EQ(done.output.find(key), std::string::npos) << "it is a secret";
  EXPECT_EQ(std::filesystem::status(file_).permissions(),
            std::filesystem::perms{0600});
  const auto as = [&](const std::string& with) {
    return testing::exchange(
               node.api_port(),
               fmt::format("GET /v1/api-keys HTTP/1.1\r\nHost: test\r\n"
                           "Connection: close\r\nAuthorization: Bearer {}\r\n"
                           "\r\n",
                           with))
        .value_or(testing::raw_answer{});
  };
  const auto answer = as(key);
  EXPECT_EQ(answer.status, 200) << answer.body;
  EXPECT_NE(answer.body.find(R"("scopes":["admin"])"), std::string::npos);
  EXPECT_EQ(as("").status, 401);
  EXPECT_EQ(as(platform_.key()).status, 401);
}

TEST_F(FirstKey, IsMadeOnce) {
  ASSERT_EQ(migrate(file_).status, app::exit_done);
  const auto other = here_.path() / "other.key";
  const auto again = migrate(other);
  EXPECT_EQ(again.status, app::exit_done) << again.output;
  EXPECT_NE(again.output.find("none was created"), std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(other));
  EXPECT_EQ(platform_.sql("select count(*) from postrider.api_key"), "1");
}

TEST_F(FirstKey, IsNotWrittenOverAFile) {
  here_.write("admin.key", "precious\n");
  const auto done = migrate(file_);
  EXPECT_EQ(done.status, app::exit_failed);
  EXPECT_NE(done.output.find("already exists"), std::string::npos)
      << done.output;
  EXPECT_EQ(content(file_), "precious");
  EXPECT_EQ(platform_.sql("select count(*) from postrider.api_key"), "0");
}

TEST_F(FirstKey, IsNotMadeWhereItCantBeWritten) {
  const auto done = migrate(here_.path() / "nowhere" / "admin.key");
  EXPECT_EQ(done.status, app::exit_failed);
  EXPECT_NE(done.output.find("No such file"), std::string::npos) << done.output;
  EXPECT_EQ(platform_.sql("select count(*) from postrider.api_key"), "0");
}

} // namespace
} // namespace postrider
