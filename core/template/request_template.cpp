#include "core/template/request_template.hpp"

#include "core/ascii.hpp"
#include "core/cloud_event.hpp"
#include "core/http/header.hpp"
#include "core/template/header_values.hpp"

#include <simdjson.h>

#include <algorithm>
#include <set>
#include <span>

namespace postrider::templates {

namespace {

using api::json_kind;
using api::json_value;
using api::pointer_to;

std::string without_spacing(std::string_view json) {
  std::string out(json.size() + simdjson::SIMDJSON_PADDING, ' ');
  std::size_t size = 0;
  if (simdjson::minify(json.data(), json.size(), out.data(), size)
      != simdjson::SUCCESS)
    return std::string{json};
  out.resize(size);
  return out;
}

std::optional<escaping> body_syntax(std::string type) {
  if (is_json_media_type(type))
    return escaping::json;
  type.erase(std::min(type.find_first_of("; "), type.size()));
  std::ranges::transform(type, type.begin(), postrider::ascii_lower);
  if (type == "application/x-www-form-urlencoded")
    return escaping::url;
  if (type.ends_with("/xml") || type.ends_with("+xml") || type == "text/html")
    return escaping::xml;
  return type == "text/plain" ? std::optional{escaping::none} : std::nullopt;
}

bool names_other_charset(std::string type) {
  std::ranges::transform(type, type.begin(), postrider::ascii_lower);
  std::erase_if(type, [](char c) { return c == ' ' || c == '"' || c == '-'; });
  return type.find(";charset=") != std::string::npos
         && (type + ';').find(";charset=utf8;") == std::string::npos;
}

/// Receivers deduplicate by `webhook-id`, so only its notation may change.
bool is_delivery_id_header(const element& field) {
  const auto* lone = field.text.lone();
  return same_header_name(field.name, "webhook-id") && lone
         && lone->name == "delivery_id" && lone->conversions.empty()
         && !lone->per_endpoint;
}

/// Frees what rendering never reads. An element takes about 200 bytes, so a run
/// of constants becomes one element, whose JSON includes the later names.
void compact(element& json) {
  if (!json.constant.empty()) {
    json.text = {};
    json.items = std::vector<element>{};
    return;
  }
  std::vector<element> kept;
  for (auto& item : json.items) {
    compact(item);
    if (item.constant.empty() || kept.empty() || kept.back().constant.empty()) {
      kept.push_back(std::move(item));
      continue;
    }
    auto& run = kept.back().constant;
    run += ',';
    if (json.kind == json_kind::object) {
      run += '"';
      append_escaped(run, item.name, escaping::json);
      run += "\":";
    }
    run += item.constant;
  }
  json.items = std::move(kept);
}

void compact(std::vector<assignment>& fields) {
  for (auto& field : fields) {
    if (field.value)
      compact(*field.value);
    compact(field.fields);
  }
}

void compact(request_template& whole) {
  compact(whole.set);
  if (!whole.body)
    return;
  if (whole.syntax == escaping::json)
    return compact(*whole.body);
  // A form reads the text of each string field.
  for (auto& field : whole.body->items)
    if (field.kind != json_kind::string)
      compact(field);
}

class template_reader {
public:
  explicit template_reader(api::faults& found) : found_{found} {}

  request_template read(const json_value& given, const std::string& at) {
    for (const auto& [name, value] : fields_of(given, at)) {
      const auto pointer = pointer_to(at, name);
      if (value.kind == json_kind::null)
        continue;
      if (name == "headers")
        read_headers(value, pointer);
      else if (name == "body")
        out_.body = read_element(value, pointer, 0);
      else if (name == "set")
        read_set(value, pointer);
      else if (name == "content_type")
        read_content_type(value, pointer);
      else
        fail(pointer, "is not part of a template, which has headers, body, set "
                      "and content_type");
    }
    if (placeholders_ > max_placeholders)
      fail(at, "must have at most 256 placeholders");
    if (out_.body && !failed_)
      check_body(*out_.body, at);
    return std::move(out_);
  }

private:
  void fail(const std::string& at, std::string what,
            std::string_view code = "bad_template") {
    failed_ = true;
    found_.add(at, code, std::move(what));
  }

  std::vector<api::json_member> fields_of(const json_value& value,
                                          const std::string& at) {
    if (value.kind != json_kind::object) {
      if (value.text != "[]") // an empty map from PHP
        fail(at, "must be an object, not " + std::string{describe(value.kind)},
             "wrong_type");
      return {};
    }
    auto out = members_of(value);
    std::set<std::string_view> seen;
    for (const auto& field : out)
      if (!seen.insert(field.key).second)
        found_.add_duplicate(pointer_to(at, field.key));
    return out;
  }

  text_pattern read_string(const json_value& value, const std::string& at) {
    const auto text = unescape(value);
    if (!text)
      fail(at, "contains an unpaired surrogate");
    auto parsed = parse_text(text.value_or(""));
    if (const auto* error = std::get_if<std::string>(&parsed)) {
      fail(at, "is invalid " + *error);
      return {};
    }
    placeholders_ += std::get<text_pattern>(parsed).parts.size();
    return std::get<text_pattern>(std::move(parsed));
  }

  element read_element(const json_value& value, const std::string& at,
                       std::size_t depth) {
    element out;
    out.kind = value.kind;
    if (depth > max_template_depth) {
      fail(at, "is nested more than 32 levels deep");
    } else if (value.kind == json_kind::object) {
      for (const auto& [name, field] : fields_of(value, at)) {
        const auto pointer = pointer_to(at, name);
        if (name.find("${") != std::string::npos)
          fail(pointer, "cannot have a placeholder in its name");
        out.items.push_back(read_element(field, pointer, depth + 1));
        out.items.back().name = name;
      }
    } else if (value.kind == json_kind::array) {
      for (const auto& item : elements_of(value))
        out.items.push_back(read_element(
            item, pointer_to(at, std::to_string(out.items.size())), depth + 1));
    } else if (value.kind == json_kind::string) {
      out.text = read_string(value, at);
    } else {
      out.text.tail = value.text;
    }
    // A `$` may have been written as `${$}`.
    if (out.text.parts.empty() && out.text.tail.find('$') == std::string::npos
        && std::ranges::none_of(out.items, [](const element& item) {
             return item.constant.empty();
           }))
      out.constant = value.text;
    return out;
  }

  void read_headers(const json_value& given, const std::string& at) {
    const auto fields = fields_of(given, at);
    if (fields.size() > most_headers)
      return fail(at, "must contain at most 50 headers", "too_many");
    for (const auto& field : fields) {
      const auto pointer = pointer_to(at, field.key);
      if (field.value.kind == json_kind::null)
        continue;
      if (field.value.kind != json_kind::string
          && field.value.kind != json_kind::number) {
        fail(pointer, "must be a string", "wrong_type");
        continue;
      }
      if (std::ranges::any_of(out_.headers, [&](const element& other) {
            return same_header_name(other.name, field.key);
          }))
        found_.add_duplicate(pointer);
      out_.headers.push_back(read_element(field.value, pointer, 0));
      out_.headers.back().name = field.key;
      check_header(out_.headers.back(), pointer);
    }
  }

  void check_header(const element& given, const std::string& at) {
    if (is_delivery_id_header(given))
      return;
    header literal{given.name, given.text.tail};
    for (const auto& part : given.text.parts)
      literal.value += part.first;
    if (same_header_name(given.name, "content-type"))
      fail(at, "is set by the template's content_type", "bad_header");
    else if (const auto why = same_header_name(given.name, "user-agent")
                                  ? refuse_header_value(literal)
                                  : refuse_header(literal))
      fail(at, *why, "bad_header");
  }

  void read_content_type(const json_value& given, const std::string& at) {
    auto& type = out_.content_type;
    if (given.kind == json_kind::string)
      type = unescape(given).value_or("");
    if (type.find('/') == std::string::npos || type.size() > 255
        || type.find("${") != std::string::npos
        || refuse_header_value({"content-type", type}))
      fail(at, "must be a media type, such as application/json");
  }

  void read_set(const json_value& given, const std::string& at) {
    const auto fields = fields_of(given, at);
    if (fields.size() > 50)
      return fail(at, "must contain at most 50 fields", "too_many");
    for (const auto& [name, value] : fields) {
      const auto pointer = pointer_to(at, name);
      const auto path = parse_path(name);
      if (const auto* error = std::get_if<std::string>(&path))
        fail(pointer, "has an invalid path " + *error);
      else if (!assign(out_.set, std::get<field_path>(path),
                       read_element(value, pointer, 0)))
        fail(pointer, "overlaps another field in set");
    }
  }

  static bool assign(std::vector<assignment>& fields,
                     std::span<const std::string> path, element value) {
    auto field = std::ranges::find(fields, path.front(), &assignment::name);
    if (field == fields.end())
      field = fields.insert(field, assignment{path.front()});
    else if (field->value || path.size() == 1)
      return false;
    if (path.size() > 1)
      return assign(field->fields, path.subspan(1), std::move(value));
    field->value = std::move(value);
    return true;
  }

  void check_body(const element& body, const std::string& at) {
    if (!out_.set.empty())
      fail(at + "/set", "cannot be combined with body");
    if (out_.content_type.empty())
      out_.content_type = "application/json";
    const auto syntax = body_syntax(out_.content_type);
    if (!syntax)
      return fail(at + "/content_type",
                  "must be JSON, XML, text/html, text/plain or "
                  "application/x-www-form-urlencoded to be used with body");
    if (names_other_charset(out_.content_type))
      fail(at + "/content_type", "must have the charset utf-8, as body does");
    out_.syntax = *syntax;
    const bool is_text = body.kind == json_kind::string;
    const bool is_form =
        syntax == escaping::url && body.kind == json_kind::object;
    const auto* lone = body.text.lone();
    if (syntax == escaping::json && is_text && (!lone || lone->optional))
      fail(at + "/body",
           "must be an object, an array or one required placeholder; to send "
           "text, set content_type, such as text/plain");
    if (syntax != escaping::json && !is_text && !is_form)
      fail(at + "/body", "must be a string with this content_type");
  }

  api::faults& found_;
  request_template out_;
  std::size_t placeholders_ = 0;
  bool failed_ = false;
};

} // namespace

std::optional<std::string> check(const json_value& given, const std::string& at,
                                 api::faults& found) {
  const auto errors_before = found.count();
  const auto text = without_spacing(given.text);
  if (text.size() > max_template_bytes)
    found.add(at, "bad_template", "must be at most 32 KiB");
  else
    template_reader{found}.read({given.kind, text}, at);
  if (found.count() != errors_before)
    return std::nullopt;
  return with_headers(text, headers_of(text));
}

request_template compile(std::string_view stored) {
  api::faults found;
  const auto json = api::read_json(stored);
  const auto* value = std::get_if<json_value>(&json);
  auto out =
      template_reader{found}.read(value ? *value : json_value{}, "template");
  if (!found.empty())
    out.defect = "the stored " + found.listed().front().pointer + ' '
                 + found.listed().front().detail;
  compact(out);
  return out;
}

} // namespace postrider::templates
