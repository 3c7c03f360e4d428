#include "cli/import/cell_values.hpp"

#include "cli/client/json_text.hpp"
#include "core/ascii.hpp"
#include "core/json/json_writer.hpp"
#include "core/text/text_decoder.hpp"
#include "core/text_encoding.hpp"

#include <algorithm>

namespace postrider::app {

namespace {

bool only_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit);
}

std::optional<bool> flag_in(std::string_view text) {
  const auto word = fold_case(text);
  for (const auto* yes : {"true", "t", "yes", "y", "on", "1", "1.0"})
    if (word == yes)
      return true;
  for (const auto* no : {"false", "f", "no", "n", "off", "0", "0.0"})
    if (word == no)
      return false;
  return std::nullopt;
}

bool required_flag(std::string_view text) {
  if (const auto flag = flag_in(text))
    return *flag;
  throw bad_cell{"must be true or false"};
}

std::string state_in(std::string_view text) {
  auto word = fold_case(text);
  if (word == "active" || flag_in(word) == true)
    return "enabled";
  if (word == "inactive" || flag_in(word) == false)
    return "disabled";
  return word;
}

/// Rejects what a spreadsheet or database has written in place of the text.
void require_intact(std::string_view text) {
  const auto word = fold_case(text);
  const auto exponent = word.find("e+");
  if (exponent != word.npos && is_digit(word[0])
      && word.find_first_not_of("0123456789.,") == exponent
      && only_digits(text.substr(exponent + 2)))
    throw bad_cell{"is in scientific notation and may have lost digits; "
                   "export the column as text"};
  for (const auto* error : {"#name?", "#value!", "#ref!", "#n/a", "#num!",
                            "#div/0!", "#null!", "#error!"})
    if (word == error)
      throw bad_cell{
          "is a spreadsheet's error value; export the column as text"};
  if (word.starts_with("\\x") && word.size() % 2 == 0
      && word.find_first_not_of("0123456789abcdef", 2) == word.npos)
    throw bad_cell{"is PostgreSQL's bytea; export it with "
                   "convert_from(column, 'UTF8')"};
}

/// Columns that cannot be null hold zero, or the zero time of Unix, Go or .NET.
bool is_zero_time(std::string_view text) {
  return flag_in(text) == false || text.starts_with("0000-00-00")
         || text.starts_with("0001-01-01") || text.starts_with("1970-01-01");
}

std::string_view id_in(std::string_view text) {
  require_intact(text);
  // Data frames write integers this way if their column has gaps.
  if (text.ends_with(".0") && only_digits(text.substr(0, text.size() - 2)))
    text.remove_suffix(2);
  return text;
}

std::string number_in(std::string text) {
  const auto mark = text.find_first_of(".,");
  if (mark == text.npos || !only_digits(text.substr(0, mark))
      || !only_digits(text.substr(mark + 1)))
    return text;
  if (text.size() - mark == 4 && mark <= 3 && text[0] != '0')
    throw bad_cell{"could have three decimals or a thousands separator; "
                   "remove the separator, or append a 0 to the decimals"};
  text[mark] = '.';
  return text.find_first_not_of('0', mark + 1) == text.npos
             ? text.substr(0, mark)
             : text;
}

/// The items are names, so they contain no separators or quotation marks.
std::string list_in(std::string_view text) {
  if (text.starts_with('[') && json_fault(text).empty())
    return std::string{text};
  if ((text.starts_with('{') && text.ends_with('}'))
      || (text.starts_with('[') && text.ends_with(']')))
    text = text.substr(1, text.size() - 2);
  api::json_writer out;
  out.begin_array();
  while (!text.empty()) {
    const auto item = text.substr(0, text.find_first_of(",;| \t\n\"'"));
    // array_agg over an outer join gives {NULL}.
    if (!item.empty() && item != "NULL")
      out.string(item);
    text.remove_prefix(std::min(item.size() + 1, text.size()));
  }
  return out.end_array().take();
}

std::string json_in(std::string_view text) {
  if (const auto fault = json_fault(text); !fault.empty())
    throw bad_cell{"is not JSON: " + fault};
  return std::string{text};
}

std::string header_lines_in(std::string_view text) {
  api::json_writer out;
  out.begin_object();
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    const auto colon = line.find(':');
    const auto name = trim(line.substr(0, colon));
    if (colon == line.npos || name.find_first_of(" =\"") != name.npos)
      throw bad_cell{"must be a JSON object, or lines of Name: value"};
    out.key(name).string(trim_whitespace(line.substr(colon + 1)));
    text = trim_whitespace(text.substr(line.size()));
  }
  return out.end_object().take();
}

} // namespace

std::string cell_json(const row_field& field, cell_type type) {
  const auto text = trim_pasted(field.value);
  if (field.kind == row_field::form::null
      || (type != cell_type::free_text && (text.empty() || text == "NULL")))
    return "null";
  const bool nested = text.starts_with('{') || text.starts_with('[');
  if (field.kind == row_field::form::json
      && (nested || text.starts_with('"') || type == cell_type::number))
    return field.value;
  switch (type) {
  case cell_type::free_text:
    break;
  case cell_type::text:
    require_intact(text);
    break;
  case cell_type::time_is_set:
    return is_zero_time(text) ? "null" : "true";
  case cell_type::text_or_json:
    return nested ? json_in(text) : json_quote(text);
  case cell_type::id:
    return json_quote(id_in(text));
  case cell_type::number:
    return json_quote(number_in(std::string{text}));
  case cell_type::flag:
    return required_flag(text) ? "true" : "false";
  case cell_type::list:
    return list_in(text);
  case cell_type::object:
    return json_in(text);
  case cell_type::headers:
    return nested ? json_in(text) : header_lines_in(text);
  case cell_type::state:
    return json_quote(state_in(text));
  case cell_type::disabled_flag:
    return json_quote(required_flag(text) ? "disabled" : "enabled");
  }
  return json_quote(field.value);
}

} // namespace postrider::app
