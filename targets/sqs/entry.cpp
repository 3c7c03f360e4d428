#include "targets/sqs/entry.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/http/header_names.hpp"
#include "core/json/json_writer.hpp"
#include "core/utf8.hpp"
#include "targets/http/wire.hpp"
#include "targets/sqs/queue.hpp"

#include <algorithm>

namespace postrider::targets::sqs {

namespace {

constexpr std::size_t max_attributes = 10;
constexpr std::string_view encoding_attribute = "postrider-encoding";
constexpr std::string_view overflow_attribute = "postrider-headers";

/// Not empty, and only characters that XML 1.0 allows.
bool is_sqs_text(std::string_view text) {
  const auto is_control = [](unsigned char c) {
    return c < ' ' && c != '\t' && c != '\n' && c != '\r';
  };
  return !text.empty() && std::ranges::none_of(text, is_control)
         && find_invalid_utf8(text) == std::string_view::npos
         && text.find("\xef\xbf\xbe") == std::string_view::npos
         && text.find("\xef\xbf\xbf") == std::string_view::npos;
}

bool is_attribute_name(std::string_view name) {
  constexpr std::size_t max_length = 256;
  return name.size() <= max_length
         && std::ranges::all_of(name, is_name_character)
         && !name.starts_with('.') && !name.ends_with('.')
         && name.find("..") == std::string_view::npos
         && !has_header_prefix(name, "aws.")
         && !has_header_prefix(name, "amazon.") && name != encoding_attribute
         && name != overflow_attribute;
}

/// Keeps the first headers that fit in `room` attributes, and returns the
/// others as JSON, for which it leaves one. Empty if there are none.
std::string take_overflow(std::vector<header_view>& headers, std::size_t room) {
  std::vector<header_view> kept;
  std::vector<header_view> others;
  std::size_t before_last_kept = 0;
  for (const auto& each : headers) {
    if (kept.size() < room && is_attribute_name(each.name)
        && is_sqs_text(each.value)
        && std::ranges::count(kept, each.name, &header_view::name) == 0) {
      kept.push_back(each);
      before_last_kept = others.size();
    } else {
      others.push_back(each);
    }
  }
  if (others.empty())
    return {};
  if (kept.size() == room) {
    others.insert(others.begin()
                      + static_cast<std::ptrdiff_t>(before_last_kept),
                  kept.back());
    kept.pop_back();
  }
  headers = std::move(kept);
  api::json_writer out;
  out.begin_array();
  for (const auto& [name, value] : others)
    out.begin_array().string(name).string(value).end_array();
  auto json = out.end_array().take();
  // JSON may leave these two characters unescaped, but SQS refuses them.
  for (const auto& [raw, escaped] : {std::pair{"\xef\xbf\xbe", "\\ufffe"},
                                     std::pair{"\xef\xbf\xbf", "\\uffff"}})
    for (auto at = json.find(raw); at != std::string::npos;
         at = json.find(raw, at))
      json.replace(at, 3, escaped);
  return json;
}

} // namespace

entry encode_entry(const message& of) {
  std::string_view body = *of.body;
  std::string_view encoding;
  std::string encoded;
  if (!is_sqs_text(body)) {
    encoding = body.empty() ? "empty" : "base64";
    encoded = body.empty() ? "-" : encode_base64(body);
    body = encoded;
  }
  auto attributes = broker_headers(of);
  const auto overflow =
      take_overflow(attributes, max_attributes - (encoding.empty() ? 0 : 1));
  if (!overflow.empty())
    attributes.push_back({overflow_attribute, overflow});
  if (!encoding.empty())
    attributes.push_back({encoding_attribute, encoding});

  constexpr std::string_view type = "String";
  const auto id = of.headers.find("webhook-id");
  auto size = body.size();
  api::json_writer out;
  out.begin_object().key("Id").string(id).key("MessageBody").string(body);
  if (!of.route.empty()) {
    const auto space = of.route.find(' ');
    out.key("MessageGroupId").string(of.route.substr(0, space));
    out.key("MessageDeduplicationId").string(of.route.substr(space + 1));
  }
  out.key("MessageAttributes").begin_object();
  for (const auto& [name, value] : attributes) {
    out.key(name).begin_object().key("DataType").string(type);
    out.key("StringValue").string(value).end_object();
    size += name.size() + type.size() + value.size();
  }
  return {out.end_object().end_object().take(), size};
}

std::string fifo_route(const std::string& stream, const delivery& row) {
  constexpr std::size_t max_group_length = 128;
  const auto is_allowed = [](char c) { return c >= '!' && c <= '~'; };
  const auto id = webhook_id(row);
  auto route = stream.empty() ? id : stream;
  if (route.size() > max_group_length
      || !std::ranges::all_of(route, is_allowed))
    route = encode_hex(sha256(route));
  route += ' ' + id;
  // Otherwise SQS would confirm a resend within 5 minutes, and discard it.
  if (row.max_attempts != 0)
    route += '.' + std::to_string(row.max_attempts);
  return route;
}

} // namespace postrider::targets::sqs
