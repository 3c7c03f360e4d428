// L-03: what is shown and changed when the first wall between tenants has
// failed: a question that has forgotten its tenant, or a call that nobody has
// looked at.
#include "api/common/list.hpp"
#include "api/common/response_share.hpp"
#include "api/routes.hpp"
#include "net/server/body_budget.hpp"
#include "tests/api/two_tenants.hpp"

#include <algorithm>

namespace postrider {
namespace {

class api_second_wall : public two_tenants {
protected:
  void SetUp() override {
    two_tenants::SetUp();
    foreign_.operation = make_operation("other");
    db_.emplace(url_);
    db_->use_secret_key(std::string(32, 'k'));
    on_->responses = std::make_shared<net::server::body_budget>();
    on_->responses->set_limit(api::response_buffer_limit);
    on_->engine.query =
        [&](const asker&, const std::function<void(store::catalog&)>& job,
            const std::function<void(const store::error&)>&) { job(*db_); };
    on_->engine.changed = [] {};
    on_->engine.send_sample = [&](const auto&...) {
      ++samples_;
      return false;
    };
  }

  /// A call with a key of this tenant, or of all; `into` is its answer.
  api::call_ptr call_of(const std::optional<std::string>& tenant,
                        const api::route& what, net::server_response& into) {
    auto out = std::make_shared<api::call>();
    out->on = on_;
    out->chosen = &what;
    out->who.tenant = tenant;
    out->request.headers = {{"Content-Type", "application/json"}};
    out->respond = [&](net::server_response got) { into = std::move(got); };
    return out;
  }

  /// Asks for the endpoints of all tenants, whoever asks.
  nlohmann::json careless_list(const std::optional<std::string>& tenant) {
    net::server_response shown;
    api::answer_list(
        call_of(tenant,
                *std::ranges::find(api::routes(), "list_endpoints",
                                   [](const auto& one) { return one.spec.id; }),
                shown),
        {"endpoints", 1},
        [](const api::query_values&) -> std::variant<int, api::problem> {
          return 0;
        },
        [](store::catalog& all, int, const api::list_place& place) {
          auto found =
              store::list_endpoints(all, std::nullopt, api::page_at(place));
          return api::list_page<store::endpoint_row>{std::move(found.rows), {}};
        },
        [](api::json_writer& out, const store::endpoint_row& row) {
          api::write_endpoint(out, row);
        });
    return nlohmann::json::parse(shown.body).at("data");
  }

  /// What a route does with this key once it is let in.
  net::server_response let_in(const std::optional<std::string>& tenant,
                              const api::route& what,
                              const std::array<std::string, 3>& ids) {
    net::server_response out;
    auto made = call_of(tenant, what, out);
    api::set_parameters(*made, {ids[0], ids[1], ids[2]});
    if (what.method != "GET")
      made->request.body =
          what.method == "PATCH" ? R"({"description":"mine now"})" : "{}";
    what.handle(std::move(made));
    return out;
  }

  std::string all_of_foreign() {
    std::string out;
    for (const auto* table : {"endpoint", "endpoint_secret", "endpoint_health",
                              "delivery", "event", "operation", "audit_log"})
      out += testing::sql{url_}.one(
          std::string{"select string_agg(t::text, ' ' order by t::text) "
                      "from postrider."}
          + table + " t");
    return out;
  }

  std::optional<store::catalog> db_;
  std::shared_ptr<api::service> on_ = std::make_shared<api::service>();
  int samples_ = 0;
};

TEST_F(api_second_wall, NoForeignRowIsShownWhateverWasAsked) {
  EXPECT_EQ(careless_list(std::nullopt).size(), 2u);
  const auto own = careless_list("acme");
  ASSERT_EQ(own.size(), 1u);
  EXPECT_EQ(own[0].at("id"), own_.endpoint);
}

TEST_F(api_second_wall, NothingForeignIsShownOrChangedByItsId) {
  const auto before = all_of_foreign();
  int cells = 0;
  for (const auto& one : api::routes()) {
    if (one.path.find('{') == one.path.npos
        || one.whose == api::belongs::to_platform
        || one.path.starts_with("/v1/event-types"))
      continue;
    SCOPED_TRACE(fmt::format("{} {}", one.method, one.path));
    ++cells;
    const auto got = let_in("acme", one, ids_for(one.path, foreign_));
    // Numbers alone, and a list without a row.
    const bool says_nothing = one.spec.id == "get_endpoint_stats"
                              || one.spec.id == "list_attempts_of_delivery";
    EXPECT_TRUE(got.status >= 400 || says_nothing) << got.body;
    for (const auto& id : {foreign_.endpoint, foreign_.event, foreign_.delivery,
                           foreign_.attempt, foreign_.operation})
      EXPECT_EQ(got.body.find(id), std::string::npos) << got.body;
    EXPECT_EQ(got.body.find("whsec_"), std::string::npos);
  }
  EXPECT_GE(cells, 20);
  EXPECT_EQ(all_of_foreign(), before);
  EXPECT_EQ(samples_, 0);
  // The platform's own key is shown all of it.
  for (const auto& one : api::routes()) {
    if (one.spec.id != "get_endpoint" && one.spec.id != "get_delivery")
      continue;
    const auto ids = ids_for(one.path, foreign_);
    EXPECT_EQ(let_in(std::nullopt, one, ids).status, 200) << one.path;
  }
}

} // namespace
} // namespace postrider
