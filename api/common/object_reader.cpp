#include "api/common/object_reader.hpp"

#include "api/common/names.hpp"
#include "config/nearest.hpp"
#include "core/payload_lifetime.hpp"
#include "core/retry/retry.hpp"
#include "core/text_encoding.hpp"
#include "core/timestamp.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace postrider::api {

namespace {

constexpr std::size_t longest_name = 64;

std::string unknown_detail(const std::string& name,
                           std::span<const std::string> known) {
  std::string detail = "is an unknown field";
  if (name.size() <= longest_name)
    detail += config::did_you_mean(name, known);
  return detail;
}

/// The trimmed contents of a string, or any other value as written.
std::string unquoted_text(const json_value& value) {
  if (value.kind != json_kind::string)
    return std::string{value.text};
  return std::string{trim_pasted(unescape(value).value_or(""))};
}

/// Infinite if a `double` cannot hold the number.
std::optional<double> numeric_value(const json_value& value) {
  const auto text = unquoted_text(value);
  const auto* end = text.data() + text.size();
  double number = HUGE_VAL;
  if (text.empty() || std::from_chars(text.data(), end, number).ptr != end)
    return {};
  return number;
}

} // namespace

object_reader::object_reader(const json_value& object,
                             std::span<const std::string> known, faults& out,
                             std::string at)
    : members_{members_of(object)}, faults_{out}, at_{std::move(at)} {
  std::vector<bool> seen(known.size());
  for (const auto& [key, value] : members_) {
    auto found = std::find(known.begin(), known.end(), key);
    auto index = static_cast<std::size_t>(found - known.begin());
    if (found == known.end())
      // The rest is only counted: looking for near names costs.
      out.add(pointer_to(at_, key), "unknown_member",
              out.full() ? std::string{} : unknown_detail(key, known));
    else if (seen[index])
      out.add_duplicate(pointer_to(at_, key));
    else
      seen[index] = true;
  }
}

const json_value* object_reader::find(std::string_view name) const {
  for (const auto& member : members_)
    if (member.key == name)
      return &member.value;
  return nullptr;
}

bool object_reader::is_null(std::string_view name) const {
  auto* value = find(name);
  return value && value->kind == json_kind::null;
}

const json_value* object_reader::present(std::string_view name) const {
  const auto* value = find(name);
  return value && value->kind != json_kind::null ? value : nullptr;
}

std::string object_reader::at(std::string_view name) const {
  return pointer_to(at_, name);
}

void object_reader::fail(std::string_view name, std::string_view code,
                         std::string detail) {
  faults_.add(at(name), code, std::move(detail));
}

void object_reader::check_id(std::string_view name, std::string_view id) {
  if (!id.empty() && !is_id(id))
    fail(name, "bad_id", id_rule);
}

void object_reader::wrong_type(std::string_view name,
                               const std::string& wanted) {
  auto* value = find(name);
  fail(name, "wrong_type",
       "must be " + wanted + ", not "
           + std::string{describe(value ? value->kind : json_kind::null)});
}

std::optional<std::string> plain_text(const json_value& value,
                                      std::size_t longest,
                                      const std::string& pointer, faults& out) {
  if (value.kind != json_kind::string) {
    out.add(pointer, "wrong_type",
            "must be a string, not " + std::string{describe(value.kind)});
    return {};
  }
  auto text = unescape(value);
  if (!text || text->find('\0') != text->npos) {
    out.add(pointer, "bad_text",
            "contains an unpaired surrogate or a NUL character");
    return {};
  }
  if (text->size() > longest) {
    out.add(pointer, "too_long",
            "must be at most " + std::to_string(longest) + " bytes");
    return {};
  }
  return text;
}

bool is_integer_literal(const json_value& value) {
  return value.kind == json_kind::number
         && value.text.find_first_of(".eE") == std::string_view::npos;
}

std::optional<std::string> object_reader::free_text(std::string_view name,
                                                    std::size_t longest) {
  const auto* value = present(name);
  return value ? plain_text(*value, longest, at(name), faults_) : std::nullopt;
}

std::optional<std::string> object_reader::text(std::string_view name,
                                               std::size_t longest) {
  auto text = free_text(name, longest);
  if (text && text->empty()) {
    fail(name, "too_short", "must not be empty");
    return {};
  }
  return text;
}

std::string object_reader::required_text(std::string_view name,
                                         std::size_t longest) {
  require(name);
  return text(name, longest).value_or("");
}

std::optional<std::string> object_reader::token(std::string_view name,
                                                std::size_t longest) {
  auto out = text(name, longest);
  if (!out)
    return out;
  const auto trimmed = trim_pasted(*out);
  if (trimmed.empty()) {
    fail(name, "too_short", "must not be blank");
    out.reset();
  } else if (trimmed.size() != out->size()) {
    out = std::string{trimmed};
  }
  return out;
}

std::optional<std::string> object_reader::keyword(std::string_view name) {
  const auto word = token(name);
  return word ? std::optional{ascii_lower(*word)} : std::nullopt;
}

std::optional<std::string> object_reader::id(std::string_view name,
                                             std::size_t longest) {
  const auto* value = present(name);
  if (!value)
    return {};
  if (value->kind != json_kind::number)
    return token(name, longest);
  if (!is_integer_literal(*value))
    fail(name, "wrong_type",
         "must be a string, or an integer without a fraction or exponent");
  else if (value->text.size() > longest)
    fail(name, "too_long",
         "must be at most " + std::to_string(longest) + " digits");
  else
    return std::string{value->text};
  return {};
}

std::string object_reader::tenant(std::string_view fallback) {
  if (!fallback.empty() && !present("tenant"))
    return std::string{fallback};
  require("tenant");
  auto given = id("tenant").value_or("");
  check_id("tenant", given);
  return given;
}

std::string object_reader::label(std::string_view name) {
  const auto* value = present(name);
  if (!value)
    return {};
  return (value->kind == json_kind::number ? id(name) : free_text(name))
      .value_or("");
}

std::optional<time_ms> object_reader::time(std::string_view name) {
  const auto* value = present(name);
  if (!value)
    return {};
  const auto given =
      value->kind == json_kind::number ? std::string{value->text} : text(name);
  if (!given)
    return {};
  const auto parsed = parse_time(*given);
  if (!parsed)
    fail(name, "bad_time", std::string{timestamp_error(*given)});
  return parsed;
}

void object_reader::require(std::string_view name) {
  if (!present(name))
    fail(name, "required", "is missing");
}

void object_reader::require_unchanged(std::string_view name,
                                      std::string_view current) {
  if (const auto given = id(name); given && *given != current)
    fail(name, "immutable", "can't be changed");
}

std::optional<bool> object_reader::flag(std::string_view name) {
  auto* value = present(name);
  if (!value)
    return {};
  if (const auto parsed = parse_boolean(unquoted_text(*value)))
    return parsed;
  wrong_type(name, "true or false");
  return {};
}

template <class Int>
std::optional<Int> object_reader::whole_from(std::string_view name, Int lowest,
                                             Int highest) {
  auto* value = present(name);
  if (!value)
    return {};
  const auto text = unquoted_text(*value);
  std::string_view digits = text;
  // Not "1.000", whose dot may separate thousands.
  if (digits.ends_with(".0"))
    digits.remove_suffix(2);
  Int number = 0;
  const auto* end = digits.data() + digits.size();
  auto [stop, error] = std::from_chars(digits.data(), end, number);
  if (error == std::errc{} && stop == end && number >= lowest
      && number <= highest)
    return number;
  if (!numeric_value(*value))
    wrong_type(name, "an integer");
  else
    fail(name, "out_of_range",
         "must be an integer from " + std::to_string(lowest) + " to "
             + std::to_string(highest));
  return {};
}

std::optional<int> object_reader::whole(std::string_view name, int lowest,
                                        int highest) {
  return whole_from(name, lowest, highest);
}

std::optional<std::int64_t> object_reader::count(std::string_view name,
                                                 std::int64_t highest) {
  return whole_from(name, std::int64_t{0}, highest);
}

std::optional<std::int64_t> object_reader::bytes(std::string_view name,
                                                 std::int64_t highest) {
  return whole_from(name, std::int64_t{1}, highest);
}

std::optional<double> object_reader::number(std::string_view name,
                                            double lowest, double highest) {
  return number(name, lowest, highest, "");
}

std::optional<std::int64_t>
object_reader::seconds(std::string_view name, double lowest, double highest) {
  const auto value = number(name, lowest, highest, "seconds");
  if (!value)
    return {};
  return std::llround(*value * 1000);
}

std::optional<std::chrono::seconds>
object_reader::lifetime(std::string_view name) {
  const auto* value = present(name);
  if (!value)
    return {};
  const auto out = parse_payload_lifetime(unquoted_text(*value));
  if (!out)
    fail(name, "bad_duration", payload_lifetime_rule);
  return out;
}

std::optional<double> object_reader::number(std::string_view name,
                                            double lowest, double highest,
                                            std::string_view unit) {
  auto* value = present(name);
  if (!value)
    return {};
  auto number = numeric_value(*value);
  if (!number && unit == "seconds")
    if (const auto span = parse_duration(unquoted_text(*value),
                                         std::chrono::milliseconds::max()))
      number = std::chrono::duration<double>{*span}.count();
  if (!number) {
    wrong_type(name,
               unit.empty() ? "a number" : "a number of " + std::string{unit});
    return {};
  }
  if (*number >= lowest && *number <= highest)
    return number;
  auto shown = [](double bound) {
    auto text = std::to_string(bound);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.')
      text.pop_back();
    return text;
  };
  fail(name, "out_of_range",
       "must be from " + shown(lowest) + " to " + shown(highest)
           + (unit.empty() ? "" : " " + std::string{unit}));
  return {};
}

std::optional<int> object_reader::whole_seconds(std::string_view name,
                                                int highest) {
  const auto millis = seconds(name, 0, highest);
  if (!millis)
    return {};
  if (*millis % 1000 == 0)
    return static_cast<int>(*millis / 1000);
  fail(name, "out_of_range", "must be a whole number of seconds");
  return {};
}

bool require_object(const json_value& body, faults& found) {
  if (body.kind == json_kind::object)
    return true;
  found.add("", "wrong_type",
            "must be an object, not " + std::string{describe(body.kind)});
  return false;
}

} // namespace postrider::api
