#include "config/secret.hpp"
#include "core/crypto/base64.hpp"
#include "node/process/exit_code.hpp"
#include "store/bench/bench_rows.hpp"
#include "store/queue/reader.hpp"
#include "tests/e2e/platform.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/key_file.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/program.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <atomic>
#include <csignal>
#include <fstream>
#include <thread>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

/// A platform whose nodes read their master keys from one file.
class KeyRotation : public ::testing::Test {
protected:
  static std::string made_of(char letter) {
    return encode_base64(std::string(32, letter));
  }
  void write(const std::string& keys) const {
    std::ofstream{file_.path()} << keys;
  }
  /// The lowest status that a node answered with.
  int reload() {
    int worst = 0;
    for (const auto& node : here_.nodes())
      worst = std::max(worst,
                       here_.call(*node, "POST", "/v1/config/reload").status);
    return worst;
  }
  node_process& start(const std::string& role = "all") {
    return here_.start(
        {{"STORAGE__SECRET_KEY_FILE", file_.path()}, {"NODE__ROLE", role}});
  }
  std::vector<std::string> command(const std::string& verb) const {
    return {"secrets", verb, "--config", settings_};
  }

  const std::string older_ = made_of('o');
  const std::string newer_ = made_of('n');
  key_file file_{older_};
  platform here_;
  temporary_folder folder_;
  std::string settings_ = folder_.write(
      "postrider.toml",
      fmt::format("[storage]\nurl_file = \"{}\"\nsecret_key_file = \"{}\"\n",
                  folder_.write("url", here_.url()), file_.path()));
};

// L-07: ten thousand secrets, two nodes at work, and a kill in the middle.
TEST_F(KeyRotation, WhileNodesRunLeavesEverythingReadableAndRetiresTheOldKey) {
  std::atomic<int> badly_signed{0};
  std::string secret;
  receiver shop{[&](const arrival& got) {
    badly_signed += !verify_signature(
        *signing_key::parse(secret), got.find("webhook-id"),
        got.find("webhook-timestamp"), got.find("webhook-signature"), got.body,
        std::chrono::floor<std::chrono::seconds>(
            std::chrono::system_clock::now()),
        60s);
    return answer(204);
  }};
  start();
  start();
  here_.tenant();
  here_.endpoint(shop.url()); // while its tenant has room for one
  secret = here_.secret();
  constexpr int many = 10'000;
  store::bench_rows{here_.url()}.make_idle(
      {"acme", "https://receiver.example/", many, std::string(32, 'o')});
  std::atomic<int> sent{0};
  std::jthread producer{[&](const std::stop_token& end) {
    for (; !end.stop_requested(); ++sent)
      here_.send("order.paid", std::to_string(sent));
  }};
  write(newer_);
  EXPECT_EQ(reload(), 422) << "the old key is still needed";
  write(older_ + "\n" + newer_);
  EXPECT_EQ(reload(), 200);
  write(newer_ + "\n" + older_);
  EXPECT_EQ(reload(), 200);
  const auto left = [&] {
    return std::stoi(here_.sql(
        "select count(*) from postrider.endpoint_secret s where "
        "substring(s.sealed for 5) = (select substring(sealed for 5) from "
        "postrider.endpoint_secret order by id limit 1 offset 9999)"));
  };
  {
    auto arguments = command("reseal");
    arguments.insert(arguments.begin(), testing::postrider_binary());
    arguments.insert(arguments.end(), {"--batch", "20"});
    app::child reseal{{.arguments = std::move(arguments)}};
    ASSERT_TRUE(eventually([&] { return left() < many - 500; }));
    reseal.signal(SIGKILL);
    reseal.wait();
  }
  EXPECT_GT(left(), 1) << "it was to be killed in the middle";
  auto shown = postrider(command("status"));
  EXPECT_EQ(shown.status, app::exit_done) << shown.output;
  EXPECT_NE(shown.output.find("postrider secrets reseal"), std::string::npos);
  const auto finished = postrider(command("reseal"));
  EXPECT_EQ(finished.status, app::exit_done) << finished.output;
  shown = postrider(command("status"));
  EXPECT_NE(shown.output.find("no longer needed"), std::string::npos)
      << shown.output;
  write(newer_);
  EXPECT_EQ(reload(), 200);
  // Read anew, so that the retired key could not help.
  here_.sql("update postrider.endpoint set description = 'x' "
            "where uid is null returning 1");
  const auto seen = shop.arrivals().size();
  EXPECT_TRUE(shop.wait_for(seen + 50));
  producer.request_stop();
  producer.join();
  ASSERT_TRUE(here_.settled());
  EXPECT_EQ(shop.arrivals().size(), static_cast<std::size_t>(sent));
  EXPECT_EQ(badly_signed, 0);
  EXPECT_EQ(here_.sql("select count(*) from postrider.any_attempt "
                      "where outcome <> 'succeeded'"),
            "0");
  store::reader in{here_.url()};
  in.use_secret_key(std::string(32, 'n'));
  const auto all = in.endpoints_since(0, 2 * many);
  EXPECT_EQ(
      std::ranges::count_if(
          all, [](const endpoint_ptr& one) { return one->keys.size() == 1; }),
      many + 1);
}

// A node that was forgotten loses no delivery: it waits for the key.
TEST_F(KeyRotation, ANodeWithoutTheKeyKeepsWhatItCantSign) {
  receiver shop{[](const arrival&) { return answer(204); }};
  auto& worker = start("worker");
  const key_file other{newer_ + "\n" + older_};
  here_.start(
      {{"STORAGE__SECRET_KEY_FILE", other.path()}, {"NODE__ROLE", "api"}});
  auto& front = *here_.nodes().back();
  const auto call = [&](const char* path, const std::string& body,
                        const char* verb = "POST") {
    return here_.call(front, verb, path, body);
  };
  ASSERT_EQ(call("/v1/tenants/acme", "{}", "PUT").status, 201);
  ASSERT_EQ(call("/v1/endpoints", R"({"tenant":"acme","types":["*"],"url":")"
                                      + shop.url() + "\"}")
                .status,
            201);
  ASSERT_EQ(call("/v1/events", R"({"tenant":"acme","type":"a.b","payload":1})")
                .status,
            201);
  EXPECT_TRUE(eventually([&] {
    return here_.call(worker, "READY", "/readyz")
               .body.find("waiting for a master key")
           != std::string::npos;
  })) << here_.call(worker, "READY", "/readyz").body;
  EXPECT_NE(here_.call(worker, "READY", "/metrics")
                .body.find("\npostrider_endpoints_locked 1\n"),
            std::string::npos);
  EXPECT_EQ(postrider(command("status")).status, app::exit_not_met);
  const auto found = postrider({"doctor", "--config", settings_}).output;
  EXPECT_NE(found.find("FAIL  master keys"), std::string::npos) << found;
  EXPECT_TRUE(shop.arrivals().empty());
  EXPECT_EQ(here_.sql("select count(*) from postrider.any_attempt"), "0");
  write(older_ + "\n" + newer_);
  worker.signal(SIGHUP);
  EXPECT_TRUE(shop.wait_for(1));
  EXPECT_TRUE(here_.settled());
  EXPECT_EQ(shop.arrivals().at(0).find("X-Postrider-Attempt"), "0");
}

} // namespace
} // namespace postrider::testing
