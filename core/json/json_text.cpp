#include "core/json/json_text.hpp"

#include "core/json/json_place.hpp"
#include "core/json/json_scan.hpp"
#include "core/json/json_tame.hpp"
#include "core/large_payload.hpp"
#include "core/text_encoding.hpp"
#include "core/utf8.hpp"

#include <simdjson.h>

#include <algorithm>

namespace postrider::api {

namespace {

using simdjson::error_code;

constexpr std::string_view space = " \t\r\n";

/// Newer versions of simdjson have a code of its own for an integer beyond 64
/// bits, which older ones report like any other number they cannot hold.
template <class Code>
Code as_number_error(Code error) {
  if constexpr (requires { Code::BIGINT_ERROR; })
    return error == Code::BIGINT_ERROR ? Code::NUMBER_ERROR : error;
  else
    return error;
}

error_code judge(std::string_view text, bool padded) {
  // Newer versions of simdjson would skip it.
  if (without_bom(text).size() != text.size())
    return error_code::TAPE_ERROR;
  const auto parse = [&](simdjson::dom::parser& parser) {
    return as_number_error(
        parser.parse(text.data(), text.size(), !padded).error());
  };
  // A parser keeps its memory, up to 15 times the largest text.
  if (is_large_payload(text.size())) {
    simdjson::dom::parser own;
    return parse(own);
  }
  thread_local simdjson::dom::parser shared;
  return parse(shared);
}

std::string_view describe(error_code error) {
  switch (error) {
  case error_code::CAPACITY:
  case error_code::MEMALLOC:
    return "the JSON is too large";
  case error_code::DEPTH_ERROR:
    return "arrays and objects are nested too deeply";
  case error_code::STRING_ERROR:
    return "a string contains an invalid escape sequence";
  case error_code::T_ATOM_ERROR:
  case error_code::F_ATOM_ERROR:
  case error_code::N_ATOM_ERROR:
    return "invalid literal: expected true, false or null";
  case error_code::NUMBER_ERROR:
    return "invalid JSON number";
  case error_code::UTF8_ERROR:
    return "the text is not UTF-8";
  case error_code::EMPTY:
    return "there is no JSON value";
  case error_code::UNESCAPED_CHARS:
    return "a control character in a string must be escaped";
  case error_code::UNCLOSED_STRING:
    return "unterminated string";
  default:
    return "a value, comma, colon or bracket is missing or misplaced";
  }
}

/// Recognizes JavaScript or Python syntax at the position of an error.
std::string_view dialect_error(std::string_view text, std::size_t place) {
  const auto rest = text.substr(place);
  const auto last = text.substr(0, place).find_last_not_of(space);
  if (rest.starts_with("//") || rest.starts_with("/*") || rest.starts_with('#'))
    return "JSON does not allow comments";
  if (rest.starts_with("```"))
    return "remove the Markdown code fence around the JSON";
  if (rest.starts_with('\'') || rest.starts_with("“"))
    return "JSON strings need straight double quotes";
  if ((rest.starts_with('}') || rest.starts_with(']')) && last != text.npos
      && text[last] == ',')
    return "JSON does not allow a trailing comma";
  for (const auto* word : {"NaN", "Infinity", "-Infinity"})
    if (rest.starts_with(word))
      return "JSON does not allow NaN or Infinity";
  for (const auto* word : {"True", "False", "None"})
    if (rest.starts_with(word))
      return describe(error_code::T_ATOM_ERROR);
  return {};
}

json_fault explain(error_code error, std::string_view text) {
  if (const auto what = encoding_error(text); !what.empty())
    return {0, what};
  switch (error) {
  case error_code::UTF8_ERROR:
    return {std::min(find_invalid_utf8(text), text.size()), describe(error)};
  case error_code::DEPTH_ERROR:
  case error_code::CAPACITY:
  case error_code::MEMALLOC:
    return {0, describe(error)};
  default:
    break;
  }
  auto place = find_json_fault(text);
  // Newer versions of simdjson take a misplaced comma for a bad number.
  if (error == error_code::NUMBER_ERROR
      && text.find_first_of("-0123456789", place) != place)
    error = error_code::TAPE_ERROR;
  if (place == text.size() && error == error_code::TAPE_ERROR)
    return {place, "unexpected end of JSON input"};
  // The parser stops either at the offending token or just after it.
  const auto before = text.substr(0, place).find_last_not_of(space);
  for (const auto at : {std::min(before, place), place})
    if (const auto what = dialect_error(text, at); !what.empty())
      return {at, what};
  return {place, describe(error)};
}

/// For a text whose DOM could take hundreds of megabytes.
std::optional<json_fault> find_fault_by_scan(std::string_view text) {
  if (!simdjson::validate_utf8(text.data(), text.size()))
    return explain(error_code::UTF8_ERROR, text);
  const auto error = scan_json(std::string{text});
  if (!error)
    return std::nullopt;
  if (error->is_too_deep || !encoding_error(text).empty())
    return explain(error_code::DEPTH_ERROR, text);
  const auto what = dialect_error(text, error->offset);
  return json_fault{error->offset, what.empty() ? "invalid JSON syntax" : what};
}

std::optional<json_fault> find_fault(std::string_view text, std::size_t slack) {
  if (text.size() > std::size_t{4} << 20)
    return find_fault_by_scan(text);
  auto error = judge(text, slack >= simdjson::SIMDJSON_PADDING);
  if (error == error_code::NUMBER_ERROR || error == error_code::STRING_ERROR) {
    const auto tame = tame_json(text);
    error = judge(tame, false);
    if (error)
      return explain(error, tame);
  }
  return error ? std::optional{explain(error, text)} : std::nullopt;
}

} // namespace

std::string_view encoding_error(std::string_view text) {
  using namespace std::string_view_literals;
  if (without_bom(text).size() != text.size())
    return "the text starts with a byte order mark";
  if (is_wide_text(text))
    return "the text is not UTF-8: it starts like UTF-16 or UTF-32";
  for (const auto magic :
       {"\x1f\x8b"sv, "\x78\x9c"sv, "\x28\xb5\x2f\xfd"sv, "PK\x03\x04"sv})
    if (text.starts_with(magic))
      return "the data is compressed; decompress it first";
  return {};
}

std::variant<json_value, json_fault> read_json(std::string_view text,
                                               std::size_t slack) {
  if (const auto fault = find_fault(text, slack))
    return *fault;
  text.remove_prefix(text.find_first_not_of(space));
  text.remove_suffix(text.size() - 1 - text.find_last_not_of(space));
  return json_value{json_kind_of(text.front()), text};
}

std::string_view describe(json_kind kind) {
  switch (kind) {
  case json_kind::null:
    return "null";
  case json_kind::boolean:
    return "a boolean";
  case json_kind::number:
    return "a number";
  case json_kind::string:
    return "a string";
  case json_kind::object:
    return "an object";
  case json_kind::array:
    return "an array";
  }
  return "";
}

} // namespace postrider::api
