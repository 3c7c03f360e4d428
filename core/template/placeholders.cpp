#include "core/template/placeholders.hpp"

#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"
#include "core/template/values.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace postrider::templates {

namespace {

struct named_modifier {
  std::string_view name;
  std::variant<conversion, notation> effect;
};

constexpr auto modifier_table = std::to_array<named_modifier>({
    {"string", conversion{}},
    {"json", conversion{.as_json = true}},
    {"url", conversion{escaping::url}},
    {"html", conversion{escaping::xml}},
    {"slack", conversion{escaping::slack}},
    {"markdown", conversion{escaping::markdown}},
    {"uuid", notation::uuid},
    {"hex", notation::hex},
    {"unix", notation::seconds},
    {"unix_ms", notation::milliseconds},
});

std::string listed_names(const auto& table) {
  std::string out;
  for (const auto& row : table)
    out.append(out.empty() ? "" : ", ").append(row.name);
  return out;
}

/// Keeps the first error and skips the rest of the text.
class pattern_parser {
public:
  explicit pattern_parser(std::string_view text) : text_{text} {}

  std::variant<text_pattern, std::string> whole_text() {
    text_pattern out;
    while (at_ < text_.size()) {
      if (take("${$}"))
        out.tail += '$';
      else if (take("${"))
        out.parts.emplace_back(std::exchange(out.tail, {}), read_placeholder());
      else
        out.tail += text_[at_++];
    }
    if (!error_.empty())
      return error_;
    return out;
  }

  std::variant<field_path, std::string> whole_path() {
    field_path out;
    if (text_.starts_with('/'))
      fail(0, "separate field names with dots, as in order.id");
    if (!text_.starts_with('['))
      out.push_back(read_field());
    read_steps(out);
    if (at_ < text_.size())
      fail(at_, "write a name with such a character as ['name']");
    if (!error_.empty())
      return error_;
    return out;
  }

private:
  void fail(std::size_t at, const std::string& what) {
    if (error_.empty())
      error_ = "at character "
               + std::to_string(count_code_points(text_.substr(0, at)) + 1)
               + ": " + what;
    at_ = text_.size();
  }

  bool take(std::string_view token) {
    const bool found = text_.substr(at_).starts_with(token);
    at_ += found ? token.size() : 0;
    return found;
  }

  std::string_view take_until(std::string_view stops) {
    const auto start = at_;
    at_ = std::min(text_.find_first_of(stops, at_), text_.size());
    return text_.substr(start, at_ - start);
  }

  void skip_spaces() {
    at_ = std::min(text_.find_first_not_of(' ', at_), text_.size());
  }

  std::string_view read_name() { return take_until(" \t\r\n.[]|{}:'\""); }

  std::string read_field() {
    const auto name = read_name();
    if (name.empty())
      fail(at_, "expected a field name");
    return std::string{name};
  }

  std::optional<std::string> read_quoted() {
    const auto start = at_;
    if (!take("'") && !take("\""))
      return std::nullopt;
    const auto quote = text_.substr(start, 1);
    std::string out{take_until(quote)};
    if (!take(quote))
      fail(start, "the quote is not closed");
    return out;
  }

  std::size_t read_number(std::size_t min, const char* expected) {
    const auto start = at_;
    const auto digits = read_name();
    const auto* end = digits.data() + digits.size();
    std::size_t out = 0;
    const auto [stop, error] = std::from_chars(digits.data(), end, out);
    if (error != std::errc{} || stop != end || out < min)
      fail(start, expected);
    return out;
  }

  void read_steps(field_path& path) {
    while (path.size() <= max_path_steps) {
      if (take(".")) {
        path.push_back(read_field());
      } else if (take("[")) {
        const auto name = read_quoted();
        path.push_back(name ? *name
                            : std::to_string(read_number(
                                0, "expected an index or a quoted name")));
        if (!take("]"))
          fail(at_, "expected ]");
      } else {
        return;
      }
    }
    fail(at_, "a path can have at most 16 steps");
  }

  std::string read_default() {
    const auto start = at_;
    if (const auto text = read_quoted())
      return api::json_writer{}.string(*text).take();
    const auto json =
        take("{}") ? std::string_view{"{}"} : take_until(" \t\r\n|}");
    if (std::holds_alternative<api::json_fault>(api::read_json(json)))
      fail(start, "default needs quoted text, a number, true, false, null, [] "
                  "or {}, as in default:'none'");
    return std::string{json};
  }

  void read_modifier(placeholder& out) {
    skip_spaces();
    const auto start = at_;
    const std::string name{read_name()};
    if (name == "default" || name == "truncate" || name == "or") {
      skip_spaces();
      take(":");
      skip_spaces();
    }
    const auto* known =
        std::ranges::find(modifier_table, name, &named_modifier::name);
    if (name == "optional") {
      out.optional = true;
    } else if (name == "or") {
      read_reference(out.alternatives.emplace_back());
    } else if (name == "per_endpoint") {
      out.per_endpoint = true;
    } else if (name == "default") {
      out.fallback = read_default();
    } else if (name == "truncate") {
      if (std::ranges::any_of(out.conversions, [](const conversion& earlier) {
            return earlier.syntax != escaping::none;
          }))
        fail(start, "put truncate first, or it could cut an escape sequence");
      out.conversions.push_back(
          {.max_length =
               read_number(1, "expected a length, as in truncate:100")});
    } else if (known == modifier_table.end()) {
      fail(start, "unknown modifier; use default, optional, or, per_endpoint, "
                  "truncate, "
                      + listed_names(modifier_table));
    } else if (const auto* step = std::get_if<conversion>(&known->effect)) {
      out.conversions.push_back(*step);
    } else {
      value_reference& last =
          out.alternatives.empty() ? out : out.alternatives.back();
      last.written = std::get<notation>(known->effect);
      const bool for_id = last.written <= notation::hex;
      if (for_id && !last.value->is<id_source>())
        fail(start,
             name + " is for event_id, delivery_id, replay_id and endpoint_id");
      if (!for_id && !last.value->is<time_source>())
        fail(start, name + " is for occurred_at, accepted_at and sent_at");
    }
    skip_spaces();
  }

  void read_reference(value_reference& out) {
    const auto start = at_;
    const auto values = named_values();
    const auto known =
        std::ranges::find(values, read_name(), &named_value::name);
    if (known == values.end())
      return fail(start, "unknown value; use one of " + listed_names(values));
    out.value = &*known;
    read_steps(out.path);
    out.name = text_.substr(start, at_ - start);
    if (known->is<header_source>()) {
      if (out.path.size() != 1)
        fail(start, "name one header, as in headers.X-Shop");
    } else if (!known->is<payload_source>() && !out.path.empty()) {
      fail(start, std::string{known->name} + " has no fields");
    }
  }

  placeholder read_placeholder() {
    const auto opening = at_ - 2;
    skip_spaces();
    placeholder out;
    read_reference(out);
    skip_spaces();
    for (std::size_t count = 0; take("|"); ++count) {
      if (count == max_modifiers)
        fail(at_, "a placeholder can have at most 8 modifiers");
      read_modifier(out);
    }
    if (text_.find('}', at_) == std::string_view::npos)
      fail(opening, "the placeholder is not closed with }");
    else if (!take("}"))
      fail(at_,
           "expected | or }; write a name with such a character as ['name']");
    return out;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::string error_;
};

} // namespace

std::variant<text_pattern, std::string> parse_text(std::string_view text) {
  return pattern_parser{text}.whole_text();
}

std::variant<field_path, std::string> parse_path(std::string_view text) {
  return pattern_parser{text}.whole_path();
}

} // namespace postrider::templates
