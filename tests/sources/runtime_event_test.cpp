#include "sources/outbox/row_event.hpp"

#include <gtest/gtest.h>

#include <functional>

namespace postrider::sources {
namespace {

using store::outbox_row;

std::variant<new_event, std::string>
convert(const std::function<void(outbox_row&)>& change) {
  outbox_row row;
  row.id = "17";
  row.type = "order.paid";
  row.payload = "{}";
  change(row);
  source_settings source;
  source.name = "shop";
  source.tenant = "acme";
  return to_event(row, source, {.max_payload = 16});
}

TEST(RowEvent, PrefixesIdsThatAnotherTableCouldHave) {
  const auto key_of = [](const std::string& id) {
    return std::get<new_event>(convert([&](auto& row) { row.id = id; })).key;
  };
  for (const std::string id :
       {"0199AAAA-0000-7000-8000-000000000001",
        "0199aaaa000070008000000000000001", "01ARZ3NDEKTSV4RRFFQ69G5FAV"})
    EXPECT_EQ(key_of(id), id);
  for (const std::string id : {"17", "order:17", "00000000000000000000000017",
                               "ORDER000000000000000000017"})
    EXPECT_EQ(key_of(id), "outbox:shop:" + id);
}

TEST(RowEvent, AcceptsWhatOutboxLibrariesStore) {
  const auto event = std::get<new_event>(convert([](outbox_row& row) {
    row.type = R"(\App\Order\Ship)";
    row.kind = "COMMAND   ";
    row.tenant = "other  ";
    row.headers = R"({"Content-Type":"application/json","X-A":1,"X-B":null,)"
                  R"("traceparent":"00-0af7651916cd43dd8448eb211c80319c-)"
                  R"(b7ad6b7169203331-01"})";
  }));
  EXPECT_EQ(event.type, "App.Order.Ship");
  EXPECT_EQ(event.kind, event_kind::command);
  EXPECT_EQ(event.tenant, "other");
  EXPECT_EQ(event.traceparent.size(), 55u);
  ASSERT_EQ(event.headers.size(), 2u);
  EXPECT_EQ(event.headers[0].value, "1");
  EXPECT_EQ(event.headers[1].value, R"(\App\Order\Ship)");
}

TEST(RowEvent, NamesWhatIsWrongWithARow) {
  using value = std::optional<std::string>;
  const std::tuple<value outbox_row::*, value, std::string_view> cases[]{
      {&outbox_row::type, std::nullopt, "the type \"\" must"},
      {&outbox_row::type, "a..b", "the type \"a..b\" must"},
      {&outbox_row::payload, std::nullopt, "is null"},
      {&outbox_row::payload, "", "not valid JSON"},
      {&outbox_row::payload, "\"\xff\"", "not valid JSON"},
      {&outbox_row::payload, std::string(17, '1'), "exceeds 16 bytes"},
      {&outbox_row::tenant, "a b", "the tenant \"a b\" must"},
      {&outbox_row::kind, "query", "event or command"},
      {&outbox_row::ordering_key, std::string(256, 'k'), "ordering key"},
      {&outbox_row::ordering_key, std::string(1, '\0'), "ordering key"},
      {&outbox_row::headers, "[1]", "JSON object"},
      {&outbox_row::headers, R"({"a":{}})", "string or a number"},
      {&outbox_row::headers, R"({"a":"1","A":"2"})", "twice"},
      {&outbox_row::headers, R"({"a":"1\r\nb: 2"})", "header \"a\""},
      {&outbox_row::headers, R"({"X-Postrider-A":"1"})", "X-Postrider-A"}};
  for (const auto& one : cases) {
    const auto expected = std::get<2>(one);
    const auto result = convert(
        [&](outbox_row& row) { row.*std::get<0>(one) = std::get<1>(one); });
    const auto* reason = std::get_if<std::string>(&result);
    ASSERT_TRUE(reason) << expected;
    EXPECT_NE(reason->find(expected), std::string::npos) << *reason;
  }
}

} // namespace
} // namespace postrider::sources
