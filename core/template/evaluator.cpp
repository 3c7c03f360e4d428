#include "core/template/evaluator.hpp"

#include "core/timestamp.hpp"
#include "core/utf8.hpp"

#include <utility>

namespace postrider::templates {

void evaluator::fail(std::string why) {
  if (error_.empty())
    error_ = std::move(why);
}

const api::indexed_value* evaluator::payload() {
  if (!payload_)
    payload_.emplace(*in_.event.payload);
  return payload_->root();
}

/// Bounds time and memory, even if most of what is read is then truncated.
bool evaluator::spend(std::size_t bytes) {
  spent_ += bytes;
  if (const auto limit = 2 * max_output_bytes(in_.event); spent_ > limit)
    fail("the values of the placeholders exceed " + std::to_string(limit)
         + " bytes");
  return error_.empty();
}

evaluator::value evaluator::keep(std::string text, bool is_json) {
  buffer_ = std::move(text);
  return {buffer_, is_json};
}

std::optional<evaluator::value> evaluator::in_payload(const field_path& path) {
  const auto* found = payload();
  if (!found && path.empty()
      && find_invalid_utf8(*in_.event.payload) == std::string::npos)
    return value{*in_.event.payload};
  for (const auto& step : path)
    if (found)
      found = found->child(step);
  return found ? std::optional{value{found->text(), true}} : std::nullopt;
}

std::optional<evaluator::value>
evaluator::look_up(const value_reference& wanted) {
  const auto& source = wanted.value->source;
  if (const auto* read = std::get_if<text_source>(&source)) {
    const auto text = (*read)(in_);
    return text.empty() ? std::nullopt : std::optional{value{text}};
  }
  if (const auto* read = std::get_if<number_source>(&source))
    return keep(std::to_string((*read)(in_)), true);
  if (const auto* id = std::get_if<id_source>(&source)) {
    if (id->exists && !id->exists(in_))
      return std::nullopt;
    if (wanted.written == notation::usual)
      return keep(id->as_text(in_));
    auto text = to_string(id->as_uuid(in_));
    if (wanted.written == notation::hex)
      std::erase(text, '-');
    return keep(std::move(text));
  }
  if (const auto* read = std::get_if<time_source>(&source)) {
    const auto time = (*read)(in_);
    if (wanted.written == notation::usual)
      return keep(format_time(time));
    const auto span = time.time_since_epoch();
    return keep(std::to_string(wanted.written == notation::seconds
                                   ? floor<std::chrono::seconds>(span).count()
                                   : span.count()),
                true);
  }
  if (wanted.value->is<payload_source>())
    return in_payload(wanted.path);
  const auto text = find_header(in_.event.headers, wanted.path.front());
  return text ? std::optional{value{*text}} : std::nullopt;
}

std::optional<evaluator::value>
evaluator::first_present(const placeholder& wanted) {
  auto found = look_up(wanted);
  for (const auto& other : wanted.alternatives)
    if (!found || found->is_null())
      found = look_up(other);
  // An empty id would make a receiver drop all such events but the first.
  if (wanted.per_endpoint
      && (!found || found->is_null() || as_text(*found).empty()
          || in_.event.deliveries != 1))
    return keep(event_and_endpoint_id(in_));
  return found;
}

std::string_view evaluator::as_text(value from) {
  if (!from.is_json || !from.text.starts_with('"'))
    return from.text;
  auto text = api::unescape({api::json_kind::string, from.text});
  if (!text)
    fail("a string in the payload contains an unpaired surrogate");
  return keep(std::move(text).value_or("")).text;
}

evaluator::value evaluator::convert(value from, const conversion& how) {
  std::string out;
  if (how.as_json) {
    if (from.is_json)
      return {from.text};
    append_escaped(out, from.text, escaping::json);
    return keep('"' + out + '"');
  }
  const auto text = as_text(from);
  if (how.max_length != 0)
    return {first_code_points(text, how.max_length)};
  append_escaped(out, text, how.syntax);
  return keep(std::move(out));
}

std::optional<evaluator::value> evaluator::evaluate(const placeholder& wanted) {
  if (!error_.empty())
    return std::nullopt;
  auto found = first_present(wanted);
  if (!found || found->is_null()) {
    if (!wanted.fallback.empty())
      found = value{wanted.fallback, true};
    else if (wanted.optional)
      return std::nullopt;
  }
  if (!found) {
    fail("${" + wanted.name + "} has no value"
         + (wanted.value->is<payload_source>() && !payload()
                ? ": the payload is not JSON"
                : " in this event; allow that with | default or | optional"));
    return std::nullopt;
  }
  for (const auto& step : wanted.conversions)
    if (spend(found->text.size()))
      found = convert(*found, step);
  return spend(found->text.size()) ? found : std::nullopt;
}

bool evaluator::append_text(std::string& out, const text_pattern& from,
                            escaping syntax) {
  const bool in_json = syntax == escaping::json;
  const auto append_literal = [&](const std::string& text) {
    if (!text.empty())
      append_escaped(out, text, in_json ? syntax : escaping::none);
  };
  for (const auto& [literal, wanted] : from.parts) {
    append_literal(literal);
    const auto found = evaluate(wanted);
    if (!found && from.lone())
      return false;
    if (!found)
      continue;
    // Escaping twice would change the text.
    const auto last = wanted.conversions.empty()
                          ? escaping::none
                          : wanted.conversions.back().syntax;
    if (last == escaping::url || (last == escaping::xml && last == syntax))
      out += found->text;
    else if (in_json && found->is_json && found->text.starts_with('"'))
      out += found->text.substr(1, found->text.size() - 2);
    else
      append_escaped(out, as_text(*found), syntax);
  }
  append_literal(from.tail);
  return true;
}

void evaluator::append_items(std::string& out, const element& from) {
  const bool is_object = from.kind == api::json_kind::object;
  out += is_object ? '{' : '[';
  const auto start = out.size();
  for (const auto& item : from.items) {
    const auto before = out.size();
    if (before != start)
      out += ',';
    if (is_object) {
      out += '"';
      append_escaped(out, item.name, escaping::json);
      out += "\":";
    }
    if (!append_json(out, item))
      out.resize(before);
  }
  out += is_object ? '}' : ']';
}

bool evaluator::append_json(std::string& out, const element& from) {
  if (!from.constant.empty()) {
    out += from.constant;
  } else if (from.kind != api::json_kind::string) {
    append_items(out, from);
  } else if (const auto* wanted = from.text.lone()) {
    const auto found = evaluate(*wanted);
    if (!found)
      return false;
    if (found->is_json) {
      out += found->text;
    } else {
      out += '"';
      append_escaped(out, found->text, escaping::json);
      out += '"';
    }
  } else {
    out += '"';
    append_text(out, from.text, escaping::json);
    out += '"';
  }
  return true;
}

} // namespace postrider::templates
