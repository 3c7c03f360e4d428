#include "api/endpoints/retry_body.hpp"

#include "api/common/names.hpp"
#include "core/retry/retry.hpp"
#include "core/text_encoding.hpp"

namespace postrider::api {

namespace {

constexpr std::size_t longest_part = 32;

const std::vector<std::string> members{"waits", "max_attempts", "jitter",
                                       "max_age", "on"};

/// In the text form, "1h 30m" would be two delays.
std::string as_one_word(std::string_view duration) {
  std::string out{trim_pasted(duration)};
  std::erase(out, ' ');
  return out;
}

std::optional<std::string> join_waits(const json_value& list,
                                      const std::string& at, faults& found) {
  std::string joined;
  std::size_t index = 0;
  for (const auto& element : elements_of(list)) {
    const auto pointer = pointer_to(at, std::to_string(index++));
    const auto wait = plain_text(element, longest_part, pointer, found);
    if (!wait)
      return {};
    if (!parse_duration(*wait)) {
      found.add(pointer, "bad_wait", "must be a delay such as 30s, 5m or 2h");
      return {};
    }
    joined += joined.empty() ? "" : " ";
    joined += as_one_word(*wait);
  }
  return joined;
}

/// Adds ` option=…`; a text that would be more than one word is refused.
void add_option(object_reader& from, const std::string& name,
                std::string& into) {
  auto text = from.token(name, longest_part);
  if (!text)
    return;
  if (parse_duration(*text, std::chrono::milliseconds::max()))
    text = as_one_word(*text);
  if (text->find_first_of(" =,\t\r\n") != text->npos)
    return from.fail(
        name, "bad_retry",
        name == "jitter"
            ? "must be a percentage or range such as 20% or 50-150%"
            : "must be a duration such as 24h");
  into += (into.empty() ? "" : " ") + name + "=" + *text;
}

/// Adds ` on=429 1m 10m` for `"on": {"429": ["1m", "10m"]}`.
void add_error_classes(object_reader& from, std::string& into, faults& found) {
  const auto* classes = from.present("on");
  if (!classes)
    return;
  if (classes->kind != json_kind::object)
    return from.wrong_type("on", "an object");
  for (const auto& [name, waits] : members_of(*classes)) {
    const auto at = pointer_to(from.at("on"), name);
    if (waits.kind != json_kind::array
        || name.find_first_of(" ,\t\r\n") != name.npos)
      found.add(at, "bad_retry",
                "must be one error class with an array of delays");
    else
      into += " on=" + name + ' ' + join_waits(waits, at, found).value_or("");
  }
}

/// The text of an object; nothing when it is no policy.
std::optional<std::string> read_object(const json_value& value,
                                       const std::string& at, faults& found) {
  const auto before = found.count();
  object_reader from{value, members, found, at};
  std::string text;
  if (const auto* waits = from.find("waits");
      waits && waits->kind == json_kind::array)
    text = join_waits(*waits, from.at("waits"), found).value_or("");
  else if (waits && waits->kind != json_kind::null)
    from.wrong_type("waits", "an array of delays");
  if (const auto* limit = from.present("max_attempts");
      limit && ascii_lower(limit->text) == R"("unlimited")")
    text += " attempts=unlimited";
  else if (const auto attempts = from.whole("max_attempts", 1, 100))
    text +=
        (text.empty() ? "attempts=" : " attempts=") + std::to_string(*attempts);
  add_option(from, "jitter", text);
  add_option(from, "max_age", text);
  add_error_classes(from, text, found);
  if (found.count() != before)
    return {};
  const auto read = read_retry_policy(text);
  if (const auto* fault = std::get_if<retry_fault>(&read)) {
    from.fail(fault->field == "attempts" ? "max_attempts" : fault->field,
              "bad_retry", fault->what);
    return {};
  }
  return canonical_retry_text(text);
}

} // namespace

std::optional<std::string> read_retry(object_reader& body,
                                      std::size_t max_length, faults& found) {
  const auto* value = body.find("retry");
  if (value && value->kind == json_kind::object)
    return read_object(*value, body.at("retry"), found);
  auto text = value && value->kind == json_kind::array
                  ? join_waits(*value, body.at("retry"), found)
                  : body.token("retry", max_length);
  if (!text)
    return {};
  const auto read = read_retry_policy(*text);
  if (const auto* fault = std::get_if<retry_fault>(&read)) {
    body.fail("retry", "bad_retry", fault->what);
    return {};
  }
  return canonical_retry_text(*text);
}

} // namespace postrider::api
