// The layer that Svix's clients call. What those make of it is proved by
// `tests/clients/svix.test.js`; here stands what they never send.
#include "store/maintenance/tallies.hpp"
#include "tests/api/keyed_catalog.hpp"

namespace postrider {
namespace {

class api_svix : public keyed_catalog {
protected:
  std::string make_endpoint(const std::string& app,
                            const std::string& more = "") {
    return json_of(post("/api/v1/app/" + app + "/endpoint",
                        R"({"url":"https://h.example/")" + more + "}"),
                   201)
        .at("id");
  }
  std::string make_message(const std::string& app) {
    return json_of(post("/api/v1/app/" + app + "/msg",
                        R"({"eventType":"a.b","payload":{"n":1}})"),
                   202)
        .at("id");
  }
};

TEST_F(api_svix, IsTheSameStoreAsTheOwnApi) {
  const auto endpoint = make_endpoint("acme", R"(,"uid":"hook")");
  const auto message = make_message("acme");
  EXPECT_EQ(json_of(get("/v1/endpoints/" + endpoint)).at("types"),
            nlohmann::json::parse(R"(["*"])"));
  EXPECT_EQ(json_of(get("/v1/events/" + message)).at("deliveries"), 1);
  EXPECT_EQ(get("/v1/events/" + message + "/payload").body, R"({"n":1})");
  EXPECT_EQ(json_of(get("/api/v1/app/acme/endpoint/hook")).at("id"), endpoint);
  const auto own = add_event("[1]", R"(,"id":"own")");
  EXPECT_EQ(json_of(get("/api/v1/app/acme/msg/own")).at("payload"),
            nlohmann::json::parse("[1]"));
}

TEST_F(api_svix, ShowsAPayloadThatIsNoJsonAsAText) {
  const auto id = json_of(post("/v1/events", R"({"tenant":"acme","type":"a.b",)"
                                             R"("payload_base64":"AP9hIg=="})"),
                          201)
                      .at("id")
                      .get<std::string>();
  const auto shown = json_of(get("/api/v1/app/acme/msg/" + id));
  EXPECT_TRUE(shown.at("payload").is_string());
}

TEST_F(api_svix, FindsNothingUnderAnotherApplication) {
  EXPECT_EQ(put("/v1/tenants/other", "{}").status, 201);
  const auto endpoint = make_endpoint("acme", R"(,"uid":"hook")");
  const auto message = make_message("acme");
  const std::string other = "/api/v1/app/other";
  for (const auto& path :
       {"/endpoint/" + endpoint, std::string{"/endpoint/hook"},
        "/endpoint/" + endpoint + "/secret", "/msg/" + message,
        "/attempt/msg/" + message, "/attempt/endpoint/" + endpoint})
    EXPECT_EQ(get(other + path).status, 404) << path;
  const auto mine = make_endpoint("other");
  EXPECT_EQ(
      post(other + "/msg/" + message + "/endpoint/" + mine + "/resend").status,
      404);
  EXPECT_EQ(call("DELETE", other + "/endpoint/" + endpoint).status, 404);
  EXPECT_EQ(get("/api/v1/app/nobody/endpoint").status, 404);
  EXPECT_EQ(get("/api/v1/app/nobody/msg").status, 404);
}

TEST_F(api_svix, WalksItsListsPageByPage) {
  std::set<std::string> made;
  for (int i = 0; i < 5; ++i)
    made.insert(make_message("acme"));
  std::set<std::string> seen;
  std::string more;
  for (bool done = false; !done;) {
    const auto page = json_of(get("/api/v1/app/acme/msg?limit=2" + more));
    for (const auto& row : page.at("data"))
      EXPECT_TRUE(seen.insert(row.at("id")).second);
    done = page.at("done");
    if (!done)
      more = "&iterator=" + page.at("iterator").get<std::string>();
  }
  EXPECT_EQ(seen, made);
  // A cursor of one list is none of another.
  EXPECT_EQ(get("/api/v1/app?limit=2" + more).status, 400);
  EXPECT_EQ(get("/v1/events?cursor=" + more.substr(10)).status, 400);
}

TEST_F(api_svix, NamesWhatIsWrong) {
  const auto app = [&](std::string_view body) {
    return post("/api/v1/app", body);
  };
  expect_fault(app("{}"), 422, "/name", "required");
  expect_fault(app(R"({"name":"A","uid":"a b"})"), 422, "/uid", "bad_id");
  expect_fault(app(R"({"name":"A","metadata":{"a":[]}})"), 422, "/metadata/a",
               "wrong_type");
  EXPECT_EQ(app(R"({"name":"A","uid":"a","metadata":{}})").status, 201);
  EXPECT_EQ(app("[]").status, 422);
  EXPECT_EQ(post("/api/v1/app?get_if_exists=2", R"({"name":"A"})").status, 400);
  const auto endpoint = [&](std::string_view body) {
    return post("/api/v1/app/acme/endpoint", body);
  };
  expect_fault(endpoint("{}"), 422, "/url", "required");
  expect_fault(endpoint(R"({"url":"https://10.0.0.1/"})"), 422, "/url",
               "address_blocked");
  expect_fault(
      endpoint(R"({"url":"https://h.example/","filterTypes":["a b"]})"), 422,
      "/filterTypes/0", "bad_type");
  expect_fault(endpoint(R"({"url":"https://h.example/","disabled":"no"})"), 422,
               "/disabled", "wrong_type");
  expect_fault(endpoint(R"({"url":"https://h.example/","filterType":["a"]})"),
               422, "/filterType", "unknown_member");
  const auto message = [&](std::string_view body) {
    return post("/api/v1/app/acme/msg", body);
  };
  expect_fault(message(R"({"eventType":"a.b"})"), 422, "/payload", "required");
  expect_fault(message(R"({"eventType":"a b","payload":{}})"), 422,
               "/eventType", "bad_type");
  EXPECT_EQ(get("/api/v1/app/acme/attempt/endpoint/nobody").status, 404);
  const auto path =
      "/api/v1/app/acme/attempt/endpoint/" + make_endpoint("acme");
  EXPECT_EQ(get(path + "?status=5").status, 400);
  EXPECT_EQ(get(path + "?after=soon").status, 400);
}

TEST_F(api_svix, SendsAgainWhateverHasEnded) {
  const auto endpoint = make_endpoint("acme");
  const auto message = make_message("acme");
  const auto again =
      "/api/v1/app/acme/msg/" + message + "/endpoint/" + endpoint + "/resend";
  testing::sql db{url_};
  const auto arrive = [&] {
    db("with gone as (delete from postrider.delivery returning *) "
       "insert into postrider.attempt (delivery, endpoint, event, duration_ms, "
       "partition, number, status, sent, final, outcome, started_at) "
       "select id, endpoint, event, 5, partition, attempts, 200, true, true, "
       "'succeeded', now() from gone");
  };
  arrive();
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(post(again).status, 202);
    const auto listed =
        json_of(get("/v1/deliveries?event=" + message)).at("data");
    ASSERT_EQ(listed.size(), 1u) << "the same delivery";
    EXPECT_EQ(listed[0].at("state"), "retrying");
    arrive();
  }
  const auto own =
      json_of(get("/v1/deliveries?event=" + message)).at("data")[0].at("id");
  EXPECT_EQ(post("/v1/deliveries/" + own.get<std::string>() + "/retry").status,
            409);
}

TEST_F(api_svix, TellsWhatBecameOfARecovery) {
  const auto endpoint = make_endpoint("acme");
  make_message("acme");
  fail_deliveries();
  const auto path = "/api/v1/app/acme/endpoint/" + endpoint + "/recover";
  const auto task =
      json_of(post(path, R"({"since":"2020-01-01T00:00:00Z"})"), 202);
  EXPECT_EQ(task.at("status"), "finished");
  const auto id = task.at("id").get<std::string>();
  const auto found = json_of(get("/api/v1/background-task/" + id));
  EXPECT_EQ(found.at("task"), "endpoint.recover");
  EXPECT_EQ(found.at("data").at("done"), 1);
  EXPECT_EQ(get("/api/v1/background-task/op_1").status, 404);
}

TEST_F(api_svix, CountsWhatBecameOfMessages) {
  const auto endpoint = make_endpoint("acme");
  const auto path = "/api/v1/app/acme/endpoint/" + endpoint + "/stats";
  make_message("acme");
  tally some;
  some.add(tally::succeeded);
  some.add(tally::succeeded);
  some.add(tally::failed);
  testing::sql db{url_};
  store::tallies{url_}.add(
      {{std::stoll(db.one("select max(id) from postrider.endpoint")), some}});
  EXPECT_EQ(json_of(get(path)),
            nlohmann::json::parse(R"({"success":2,"fail":1,"canceled":0,)"
                                  R"("pending":1,"sending":0})"));
  EXPECT_EQ(json_of(get(path + "?until=2020-01-01T00:00:00Z")).at("success"),
            0);
  EXPECT_EQ(get(path + "?since=soon").status, 400);
}

TEST_F(api_svix, IsGoodForAKeyOfOneTenantAlone) {
  const auto key = make_key(R"("ingest","manage")", R"("tenant":"acme")")
                       .at("key")
                       .get<std::string>();
  EXPECT_EQ(put("/v1/tenants/other", "{}").status, 201);
  make_endpoint("other");
  EXPECT_EQ(with(key, "GET", "/api/v1/app/acme").status, 200);
  EXPECT_EQ(with(key, "GET", "/api/v1/app/other").status, 404);
  EXPECT_EQ(with(key, "GET", "/api/v1/app/other/endpoint").status, 404);
  EXPECT_EQ(with(key, "GET", "/api/v1/app").status, 403);
  EXPECT_EQ(with(key, "POST", "/api/v1/app/other/msg",
                 R"({"eventType":"a.b","payload":{}})")
                .status,
            404);
}

} // namespace
} // namespace postrider
