#include "targets/sqs/response.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/redaction.hpp"
#include "core/json/json_text.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

namespace postrider::targets::sqs {

namespace {

using api::json_kind;
using api::json_value;

struct known_code {
  std::string_view part;
  attempt_error error;
};

/// By a part of the code, since each has several spellings. The first wins.
constexpr auto known_codes = std::to_array<known_code>({
    {"Throttl", attempt_error::broker_unavailable},
    {"OverLimit", attempt_error::broker_unavailable},
    {"QueueDoesNotExist", attempt_error::broker_unavailable},
    {"NonExistentQueue", attempt_error::broker_unavailable},
    {"InvalidAddress", attempt_error::broker_unavailable},
    {"AccessDenied", attempt_error::broker_auth},
    {"Kms", attempt_error::broker_unavailable},
    {"KMS", attempt_error::broker_unavailable},
    {"Signature", attempt_error::broker_auth},
    {"Token", attempt_error::broker_auth},
    {"UnrecognizedClient", attempt_error::broker_auth},
    {"InvalidSecurity", attempt_error::broker_auth},
    {"NotAuthorized", attempt_error::broker_auth},
    {"RequestExpired", attempt_error::broker_auth},
    {"InvalidMessageContents", attempt_error::broker_rejected},
    {"InvalidParameterValue", attempt_error::broker_rejected},
    {"BatchRequestTooLong", attempt_error::broker_rejected},
});

json_value field_of(const json_value& object, std::string_view name) {
  if (object.kind == json_kind::object)
    for (const auto& member : api::members_of(object))
      if (member.key == name)
        return member.value;
  return {};
}

std::string text_field(const json_value& object, std::string_view name) {
  const auto value = field_of(object, name);
  return value.kind == json_kind::string ? api::unescape(value).value_or("")
                                         : "";
}

std::vector<json_value> list_field(const json_value& object,
                                   std::string_view name) {
  const auto value = field_of(object, name);
  return value.kind == json_kind::array ? api::elements_of(value)
                                        : std::vector<json_value>{};
}

entry_result describe_failure(const std::string& code, const json_value& from,
                              attempt_error fallback,
                              const auth_members& auth) {
  constexpr std::size_t max_detail = 300;
  const auto* known = std::ranges::find_if(known_codes, [&](const auto& each) {
    return code.find(each.part) != std::string::npos;
  });
  entry_result out{known == known_codes.end() ? fallback : known->error, code};
  // A signature error quotes the request, session token included.
  if (out.error != attempt_error::broker_auth)
    for (const auto* name : {"Message", "message"})
      if (const auto text = text_field(from, name);
          !text.empty() && !out.detail.ends_with(text))
        out.detail += ": " + text;
  for (const auto& [name, value] : auth)
    if (hides_value(name))
      redact(out.detail, value);
  out.detail.resize(first_code_points(out.detail, max_detail).size());
  std::ranges::replace_if(
      out.detail, [](unsigned char c) { return c < ' '; }, ' ');
  return out;
}

entry_result request_failure(int status, const json_value& body,
                             const auth_members& auth) {
  auto code = text_field(body, "__type");
  code.erase(0, code.find('#') + 1);
  const auto fallback = status == 401 || status == 403
                            ? attempt_error::broker_auth
                        : status == 413 ? attempt_error::broker_rejected
                                        : attempt_error::broker_unavailable;
  return describe_failure(code.empty() ? "HTTP " + std::to_string(status)
                                       : code,
                          body, fallback, auth);
}

json_value successful_body(const attempt_result& response,
                           const auth_members& auth) {
  if (!response.status)
    throw consumer_error{response.error, response.detail};
  const auto parsed = api::read_json(response.body_excerpt);
  const auto* json = std::get_if<json_value>(&parsed);
  if (response.status != 200) {
    const auto [error, detail] =
        request_failure(*response.status, json ? *json : json_value{}, auth);
    throw consumer_error{error, detail};
  }
  if (!json)
    throw consumer_error{attempt_error::malformed_response,
                         "the response is incomplete or not JSON"};
  return *json;
}

queue_message read_message(const json_value& listed) {
  queue_message out;
  out.body = text_field(listed, "Body");
  out.ticket.handle = text_field(listed, "ReceiptHandle");
  const auto system = field_of(listed, "Attributes");
  out.properties = {
      {"message_id", text_field(listed, "MessageId")},
      {"group_id", text_field(system, "MessageGroupId")},
      {"deduplication_id", text_field(system, "MessageDeduplicationId")}};
  const auto sent = text_field(system, "SentTimestamp");
  if (std::int64_t time = 0;
      std::from_chars(sent.data(), sent.data() + sent.size(), time).ec
      == std::errc{})
    out.sent_at.emplace(std::chrono::milliseconds{time});
  const auto attributes = field_of(listed, "MessageAttributes");
  if (attributes.kind == json_kind::object)
    for (const auto& [name, value] : api::members_of(attributes))
      out.headers.push_back(
          {name,
           text_field(value, "StringValue")
               + decode_base64(text_field(value, "BinaryValue")).value_or("")});
  // A redelivery may list them in another order.
  std::ranges::sort(out.headers, {}, &header::name);
  return out;
}

} // namespace

std::optional<std::chrono::seconds>
read_retention(const attempt_result& response, const auth_members& auth) {
  const auto text =
      text_field(field_of(successful_body(response, auth), "Attributes"),
                 "MessageRetentionPeriod");
  std::int32_t seconds = 0;
  std::from_chars(text.data(), text.data() + text.size(), seconds);
  if (seconds <= 0)
    return std::nullopt;
  return std::chrono::seconds{seconds};
}

std::vector<queue_message> read_messages(const attempt_result& response,
                                         const auth_members& auth) {
  std::vector<queue_message> out;
  for (const auto& one :
       list_field(successful_body(response, auth), "Messages"))
    out.push_back(read_message(one));
  return out;
}

batch_result read_response(const attempt_result& response,
                           const std::vector<std::string>& ids,
                           const auth_members& auth) {
  const auto for_all = [&ids](const entry_result& each) {
    return batch_result{std::vector(ids.size(), each),
                        each.error == attempt_error::broker_rejected};
  };
  if (!response.status)
    return for_all({response.error == attempt_error::none
                        ? attempt_error::internal
                        : response.error,
                    response.detail});
  const auto parsed = api::read_json(response.body_excerpt);
  const auto* json = std::get_if<json_value>(&parsed);
  const auto body = json ? *json : json_value{};
  if (response.status != 200)
    return for_all(request_failure(*response.status, body, auth));

  auto out = for_all({attempt_error::malformed_response,
                      "the response has no result for this message"});
  const auto record = [&](const json_value& listed, entry_result result) {
    const auto id = std::ranges::find(ids, text_field(listed, "Id"));
    if (id != ids.end())
      out.entries[static_cast<std::size_t>(id - ids.begin())] =
          std::move(result);
  };
  for (const auto& each : list_field(body, "Successful"))
    record(each, {});
  for (const auto& each : list_field(body, "Failed")) {
    const bool senders_fault = field_of(each, "SenderFault").text == "true";
    auto failure = describe_failure(text_field(each, "Code"), each,
                                    attempt_error::broker_rejected, auth);
    if (failure.error == attempt_error::broker_rejected && !senders_fault)
      failure.error = attempt_error::broker_nack;
    record(each, std::move(failure));
  }
  return out;
}

} // namespace postrider::targets::sqs
