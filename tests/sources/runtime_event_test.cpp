#include "sources/outbox/row_event.hpp"

#include "core/http/percent_encoding.hpp"
#include "core/json/json_writer.hpp"

#include <gtest/gtest.h>

#include <functional>
#include <random>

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

TEST(RowEvent, ConvertsClassNamesAndKeepsTheOriginal) {
  const std::pair<std::string, std::string> cases[]{
      {"com.acme.Order$Paid", "com.acme.Order_Paid"},
      {"Acme.Order+Paid", "Acme.Order_Paid"},
      {"Acme.Paid, Acme.Contracts, Version=1.0.0.0", "Acme.Paid"},
      {"Acme.Event`1[[Acme.Paid, Acme]], Acme", "Acme.Event_1__Acme.Paid"},
      {"urn:message:Acme:Paid;urn:message:Acme:I", "urn_message_Acme_Paid"},
      {"App\\Bestätigt", "App.Best_tigt"}};
  for (const auto& one : cases) {
    const auto event =
        std::get<new_event>(convert([&](auto& row) { row.type = one.first; }));
    EXPECT_EQ(event.type, one.second);
    EXPECT_EQ(percent_decode(event.headers.at(0).value), one.first);
  }
}

TEST(RowEvent, EncodesMetadataThatIsNoValidHeader) {
  const std::pair<std::string, header> cases[]{
      {R"({"a":false})", {"a", "false"}},
      {R"({"a":{"b":[1]}})", {"a", R"({"b":[1]})"}},
      {R"({"a":"5%"})", {"a", "5%"}},
      {R"({"a":"ü%\r\n"})", {"a", "%C3%BC%25%0D%0A"}},
      {R"({"a":"1","A":"2"})", {"a", "1, 2"}},
      {R"({"traceparent":""})", {"X-Original-traceparent", ""}},
      {R"({"X-Postrider-A":1})", {"X-Original-X-Postrider-A", "1"}},
      {R"({"App\\Stamp":1})", {"X-Original-App%5CStamp", "1"}}};
  for (const auto& one : cases)
    EXPECT_EQ(std::get<new_event>(convert([&](auto& row) {
                row.headers = one.first;
              })).headers,
              std::vector{one.second})
        << one.first;
}

TEST(RowEvent, AnyShortMetadataBecomesAValidHeader) {
  std::mt19937 random{1};
  const auto any_text = [&] {
    std::string text;
    for (auto left = random() % 8; left > 0; --left)
      append_utf8(text, static_cast<char32_t>(random() % 160));
    return text;
  };
  for (int i = 0; i < 2000; ++i) {
    const auto json = api::json_writer{}
                          .begin_object()
                          .key(any_text())
                          .string(any_text())
                          .end_object()
                          .take();
    const auto result = convert([&](auto& row) { row.headers = json; });
    ASSERT_TRUE(std::holds_alternative<new_event>(result)) << json;
    EXPECT_FALSE(refuse_header(std::get<new_event>(result).headers.at(0)));
  }
}

TEST(RowEvent, TakesTheContentTypeFromItsColumnOrElseItsHeaders) {
  for (const std::string column : {"", "text/plain"}) {
    const auto event = std::get<new_event>(convert([&](outbox_row& row) {
      row.content_type = column;
      row.headers = R"({"content-type":"application/avro"})";
      row.payload = "\xff";
    }));
    EXPECT_EQ(event.content_type, column.empty() ? "application/avro" : column);
    EXPECT_EQ(event.payload, "\xff");
  }
}

TEST(RowEvent, NamesWhatIsWrongWithARow) {
  using value = std::optional<std::string>;
  const std::tuple<value outbox_row::*, value, std::string_view> cases[]{
      {&outbox_row::type, std::nullopt, "the row has no type"},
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
      {&outbox_row::headers, R"({"a":")" + std::string(4097, 'x') + "\"}",
       "at most 4096"}};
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
