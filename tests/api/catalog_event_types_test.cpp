#include "ingest/schema/schema_rules.hpp"
#include "store/catalog/events/event_types.hpp"
#include "tests/api/keyed_catalog.hpp"
#include "tests/support/eventually.hpp"

#include <atomic>
#include <thread>

namespace postrider {
namespace {

constexpr std::string_view order_schema =
    R"({"type":"object","required":["order"],)"
    R"("properties":{"order":{"type":"integer"},"total":{"type":"string"}}})";

class api_event_types : public keyed_catalog {
protected:
  testing::raw_answer put_type(std::string_view validate,
                               std::string_view schema = order_schema,
                               std::string_view more = "") {
    return put("/v1/event-types/order.created",
               R"({"validate":")" + std::string{validate} + R"(","schema":)"
                   + std::string{schema} + std::string{more} + "}");
  }

  testing::raw_answer send_order(std::string_view payload,
                                 std::string_view more = "") {
    return post("/v1/events", R"({"tenant":"acme","type":"order.created",)"
                              R"("payload":)"
                                  + std::string{payload} + std::string{more}
                                  + "}");
  }

  std::string stored() {
    testing::sql db{url_};
    return db.one("select count(*) from postrider.event");
  }
};

TEST_F(api_event_types, AreNotAppliedByTheQueryThatReadsThem) {
  ASSERT_EQ(put_type("reject").status, 201);
  store::catalog db{url_};
  const auto validated = api::with_judged_events(
      [](const auto&, const auto&) { ADD_FAILURE() << "it was committed"; },
      [&](const asker&, const auto& job, const auto&) { job(db); });
  new_event event;
  event.tenant = "acme";
  event.type = "order.created";
  event.payload = "{}";
  std::vector<ingest_result> results;
  std::function<void()> rest;
  validated.submit(
      {event}, [&](const ingest_answer& said) { results = said.results; },
      [&](const std::string& tenant, std::function<void()> job) {
        EXPECT_EQ(tenant, "acme");
        rest = std::move(job);
      });
  EXPECT_TRUE(results.empty());
  ASSERT_TRUE(rest);
  rest();
  ASSERT_EQ(results.size(), 1U);
  EXPECT_EQ(results[0].what, ingest_result::status::schema_mismatch);
}

TEST_F(api_event_types, AreMadeReadListedAndDeleted) {
  const auto made = put_type("reject", order_schema,
                             R"(,"description":"An order is there",)"
                             R"("sample":{"order":  17})");
  const auto body = json_of(made, 201);
  EXPECT_EQ(made.find("location"), "/v1/event-types/order.created");
  EXPECT_EQ(body.at("name"), "order.created");
  EXPECT_EQ(body.at("validate"), "reject");
  EXPECT_EQ(body.at("schema"), nlohmann::json::parse(order_schema));
  EXPECT_EQ(body.at("sample").at("order"), 17);
  const auto read = get("/v1/event-types/order.created");
  EXPECT_EQ(read.body, made.body);
  EXPECT_EQ(read.find("etag"), made.find("etag"));

  EXPECT_EQ(put("/v1/event-types/a", "{}").status, 201);
  EXPECT_EQ(put("/v1/event-types/b", "{}").status, 201);
  const auto first = json_of(get("/v1/event-types?limit=2"));
  EXPECT_EQ(first.at("data")[0].at("name"), "a");
  EXPECT_EQ(first.at("data")[1].at("name"), "b");
  const auto next = json_of(get("/v1/event-types?limit=2&cursor="
                                + first.at("next_cursor").get<std::string>()));
  EXPECT_EQ(next.at("data")[0].at("name"), "order.created");
  EXPECT_FALSE(next.at("data")[0].contains("schema"));

  EXPECT_EQ(call("DELETE", "/v1/event-types/a").status, 204);
  EXPECT_EQ(call("DELETE", "/v1/event-types/a").status, 404);
  EXPECT_EQ(get("/v1/event-types/a").status, 404);
  EXPECT_EQ(get("/v1/event-types/a%20b").status, 404);
}

TEST_F(api_event_types, AreChangedOnlyAsTheyWereRead) {
  const auto first = put_type("warn");
  const auto tag = "If-Match: " + first.find("etag") + "\r\n";
  const std::string headers = std::string{as_json} + tag;
  const auto target = "/v1/event-types/order.created";
  EXPECT_EQ(call("PUT", target, "{}", headers).status, 200);
  EXPECT_EQ(call("PUT", target, "{}", headers).status, 412);
  EXPECT_EQ(call("DELETE", target, "", tag).status, 412);
  EXPECT_EQ(call("PUT", "/v1/event-types/new", "{}", headers).status, 412);
}

TEST_F(api_event_types, AreRefusedWithWhatIsWrong) {
  const auto type = [&](std::string_view body) {
    return put("/v1/event-types/a.b", body);
  };
  expect_fault(type(R"({"validate":"rejekt"})"), 422, "/validate",
               "unknown_value");
  expect_fault(type(R"({"validate":"warn"})"), 422, "/validate",
               "needs_a_schema");
  expect_fault(type(R"({"schema":{"typ":"object"}})"), 422, "/schema/typ",
               "unknown_keyword");
  expect_fault(type(R"({"schema":{"type":"object"},"sample":[1]})"), 422,
               "/sample", "schema_mismatch");
  expect_fault(type(R"({"schema":{},"unchecked":["a b"]})"), 422,
               "/unchecked/0", "bad_keyword");
  expect_fault(type("[]"), 422, "", "wrong_type");
  expect_fault(put("/v1/event-types/a..b", "{}"), 422, "", "bad_type");
  EXPECT_EQ(code_of(type("{")), "malformed_json");
}

TEST_F(api_event_types, RejectWhatTheirSchemaDoesNotAllow) {
  put_type("reject");
  EXPECT_EQ(send_order(R"({"order":1})").status, 201);
  const auto refused = send_order(R"({"order":1,"total":10.5})");
  EXPECT_EQ(refused.status, 422);
  const auto problem = problem_of(refused);
  EXPECT_EQ(problem.at("code"), "schema_mismatch");
  const auto& error = problem.at("errors")[0];
  EXPECT_EQ(error.at("pointer"), "/payload/total");
  EXPECT_EQ(error.at("schema_pointer"), "/properties/total/type");
  EXPECT_EQ(error.at("detail"), "must be a string");
  EXPECT_EQ(code_of(send_order("1", R"(,"content_type":"text/plain")")),
            "schema_mismatch");
  const auto bytes =
      post("/v1/events", R"({"tenant":"acme","type":"order.created",)"
                         R"("payload_base64":"AAEC"})");
  EXPECT_EQ(code_of(bytes), "schema_mismatch");
  EXPECT_EQ(stored(), "1");
  // Of another type they are no business of the schema.
  EXPECT_EQ(post("/v1/events", R"({"tenant":"acme","type":"order.paid",)"
                               R"("payload":1})")
                .status,
            201);
  EXPECT_EQ(options_.meters->warned.value(), 0u);
}

TEST_F(api_event_types, WarnAndTakeTheEventAllTheSame) {
  put_type("warn");
  const auto taken = json_of(send_order(R"({"order":"17"})"), 201);
  EXPECT_EQ(taken.at("warnings")[0].at("pointer"), "/payload/order");
  EXPECT_FALSE(
      json_of(send_order(R"({"order":17})"), 201).contains("warnings"));
  EXPECT_EQ(options_.meters->warned.value(), 1u);
  EXPECT_EQ(stored(), "2");
}

TEST_F(api_event_types, JudgeEachEventOfABatchByItself) {
  put_type("reject");
  put("/v1/event-types/b", R"({"schema":{"type":"string"}})");
  const auto event = [](const std::string& type, const std::string& payload) {
    return R"({"tenant":"acme","type":")" + type + R"(","payload":)" + payload
           + "}";
  };
  const auto answer = json_of(post(
      "/v1/events/batch",
      '[' + event("order.created", "1") + ','
          + event("order.created", R"({"order":1})") + ',' + event("b", "1")
          + ',' + event("order.created", "{}") + ',' + event("c", "1") + ']'));
  EXPECT_EQ(answer.at("accepted"), 3);
  EXPECT_EQ(answer.at("rejected"), 2);
  const auto& results = answer.at("results");
  EXPECT_EQ(results[0].at("problem").at("code"), "schema_mismatch");
  EXPECT_EQ(results[1].at("status"), 201);
  EXPECT_EQ(results[2].at("warnings").size(), 1u);
  EXPECT_EQ(results[3].at("problem").at("errors")[0].at("schema_pointer"),
            "/required/0");
  EXPECT_FALSE(results[4].contains("warnings"));
  EXPECT_EQ(stored(), "3");
  const auto none = json_of(
      post("/v1/events/batch", '[' + event("order.created", "1") + ']'));
  EXPECT_EQ(none.at("rejected"), 1);
}

// Another node hears of it within `type_directory::most_age`.
TEST_F(api_event_types, HoldWhereTheyWereNotPut) {
  EXPECT_EQ(send_order("1").status, 201);
  testing::sql db{url_};
  db("insert into postrider.event_type (name, validate, schema, rules, version)"
     " values ('order.created', 'reject', 'false', "
     "'[[\"never\", null, \"\", \"must not be\"]]', 0)");
  EXPECT_TRUE(
      testing::eventually([&] { return send_order("1").status == 422; }));
  db("delete from postrider.event_type");
  EXPECT_TRUE(
      testing::eventually([&] { return send_order("1").status == 201; }));
}

// H-07's kind: two members change together, and an event that fits neither the
// one schema nor the other, but a half of each, never passes.
TEST_F(api_event_types, JudgeEachEventByOneVersion) {
  const auto version = [](int n) {
    const auto value = std::to_string(n);
    return R"({"properties":{"a":{"const":)" + value + R"(},"b":{"const":)"
           + value + "}}}";
  };
  put_type("reject", version(0));
  std::atomic<bool> done{false};
  std::atomic<int> changes{0};
  std::thread changer{[&] {
    store::catalog db{url_};
    while (!done) {
      const auto n = ++changes % 2;
      store::event_type_fields fields;
      fields.validate = store::validation::reject;
      fields.schema = version(n);
      api::faults found;
      fields.rules = api::rules_of(fields.schema, {}, "", found);
      store::put_event_type(db, "order.created", fields);
    }
  }};
  int passed = 0;
  for (int i = 0; i < 300; ++i) {
    // Makes this node read them anew, as a change through it would.
    if (i % 10 == 0)
      put("/v1/event-types/other", "{}");
    EXPECT_EQ(send_order(R"({"a":0,"b":1})").status, 422);
    passed += send_order(R"({"a":0,"b":0})").status == 201 ? 1 : 0;
  }
  done = true;
  changer.join();
  EXPECT_GT(passed, 0);
  EXPECT_LT(passed, 300);
  EXPECT_GT(changes, 2);
}

TEST_F(api_event_types, CanBeReadByATenant) {
  put_type("warn");
  const auto key = make_key(R"("manage")", R"("tenant":"acme")")
                       .at("key")
                       .get<std::string>();
  EXPECT_EQ(with(key, "GET", "/v1/event-types/order.created").status, 200);
  EXPECT_EQ(with(key, "GET", "/v1/event-types").status, 200);
  EXPECT_EQ(with(key, "PUT", "/v1/event-types/order.created", "{}").status,
            403);
  EXPECT_EQ(with(key, "DELETE", "/v1/event-types/order.created").status, 403);
}

} // namespace
} // namespace postrider
