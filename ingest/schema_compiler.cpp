#include "ingest/schema_compiler.hpp"

#include "config/nearest.hpp"

#include <algorithm>
#include <charconv>

namespace postrider::api {

namespace {

/// What says something to people alone.
constexpr std::string_view remarks[] = {
    "$comment", "default",  "definitions", "description",
    "examples", "readOnly", "title",       "writeOnly"};

bool is_draft_7(std::string_view text) {
  if (text.ends_with('#'))
    text.remove_suffix(1);
  return text == "http://json-schema.org/draft-07/schema"
         || text == "https://json-schema.org/draft-07/schema";
}

/// Undoes the percent encoding of a fragment.
std::string decode(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    unsigned value = 0;
    const auto* digits = text.data() + i + 1;
    if (text[i] == '%' && i + 2 < text.size()
        && std::from_chars(digits, digits + 2, value, 16).ptr == digits + 2) {
      out += static_cast<char>(value);
      i += 2;
    } else {
      out += text[i];
    }
  }
  return out;
}

std::string plain_step(std::string_view step) {
  std::string out;
  for (std::size_t i = 0; i < step.size(); ++i) {
    const bool escape = step[i] == '~' && i + 1 < step.size();
    if (escape)
      ++i;
    out += !escape ? step[i] : step[i] == '1' ? '/' : '~';
  }
  return out;
}

/// What a pointer leads to; null for nothing. Of arrays, too.
const json_node* find_place(const json_node& root, std::string_view pointer) {
  const auto* here = &root;
  while (here && !pointer.empty()) {
    pointer.remove_prefix(1);
    const auto end = std::min(pointer.find('/'), pointer.size());
    const auto step = plain_step(pointer.substr(0, end));
    pointer.remove_prefix(end);
    if (here->what != json_node::type::array) {
      here = here->find(step);
      continue;
    }
    std::size_t index = 0;
    const auto* last = step.data() + step.size();
    const auto [stop, error] = std::from_chars(step.data(), last, index);
    here = error == std::errc{} && stop == last && index < here->items.size()
               ? &here->items[index]
               : nullptr;
  }
  return here;
}

} // namespace

std::string schema_compiler::run() {
  rule(root_, "");
  return out_.take();
}

void schema_compiler::fail(place at, std::string_view code,
                           std::string detail) {
  found_.add(prefix_ + at, code, std::move(detail));
}

void schema_compiler::rule(node schema, place at) {
  out_.begin_array();
  checks(schema, at);
  out_.end_array();
}

void schema_compiler::checks(node schema, place at) {
  if (parts_ > schema_bounds::parts || found_.full())
    return;
  if (++parts_ > schema_bounds::parts)
    return fail(at, "too_large",
                "with every $ref expanded, contains more than "
                    + std::to_string(schema_bounds::parts) + " subschemas");
  if (depth_ >= schema_bounds::depth)
    return fail(at, "too_deep",
                "is nested more than " + std::to_string(schema_bounds::depth)
                    + " schemas deep");
  if (schema.what == json_node::type::boolean) {
    if (schema.text == "false")
      check(
          "never", [&] { out_.null(); }, at, "must not be present");
    return;
  }
  if (schema.what != json_node::type::object)
    return fail(at, "wrong_type", "must be a schema: an object, true or false");
  ++depth_;
  const auto* reference = schema.find("$ref");
  if (reference && !passes_by("$ref")) {
    follow(schema, at);
  } else {
    for (const auto& one : keywords())
      if (const auto* value = schema.find(one.name);
          value && !passes_by(one.name))
        (this->*one.write)(schema, *value, at + '/' + std::string{one.name});
    see_to_others(schema, at);
  }
  --depth_;
}

bool schema_compiler::passes_by(std::string_view name) const {
  return std::ranges::find(unchecked_, name) != unchecked_.end();
}

/// Draft 7 looks at nothing that stands beside a `$ref`.
void schema_compiler::follow(node schema, place at) {
  for (const auto& member : schema.items)
    if (member.name != "$ref" && !passes_by(member.name)
        && std::ranges::find(remarks, member.name) == std::end(remarks))
      fail(pointer_to(at, member.name), "beside_a_reference",
           "draft 7 ignores keywords next to $ref: wrap both in an allOf");
  const auto from = at + "/$ref";
  const auto& reference = *schema.find("$ref");
  const auto target = decode(reference.text);
  if (reference.what != json_node::type::string || !target.starts_with('#')
      || (target.size() > 1 && target[1] != '/'))
    return fail(from, "remote_reference",
                "must be a local reference, such as #/definitions/money: "
                "remote schemas are not fetched");
  const auto pointer = target.substr(1);
  const auto* found = find_place(root_, pointer);
  if (!found)
    return fail(from, "unknown_reference",
                "does not resolve within this schema");
  if (std::ranges::find(following_, pointer) != following_.end()
      || pointer.empty())
    return fail(from, "endless_reference",
                "is a circular reference: recursive schemas are not supported");
  following_.push_back(pointer);
  checks(*found, pointer);
  following_.pop_back();
}

/// What no keyword of ours has read.
void schema_compiler::see_to_others(node schema, place at) {
  std::vector<std::string> names;
  for (const auto& one : keywords())
    names.emplace_back(one.name);
  for (const auto& member : schema.items) {
    const auto& name = member.name;
    const auto here = pointer_to(at, name);
    if (std::ranges::find(names, name) != names.end() || passes_by(name)
        || name.starts_with("x-")
        || std::ranges::find(remarks, name) != std::end(remarks)
        || (name == "$id" && at.empty()))
      continue;
    if (name == "$schema") {
      if (!is_draft_7(member.text))
        fail(here, "unknown_draft",
             "must be http://json-schema.org/draft-07/schema#: other drafts "
             "are not supported");
      continue;
    }
    fail(here, "unknown_keyword",
         "is not supported" + config::did_you_mean(name, names)
             + ": remove it, or list it in `unchecked`");
  }
}

std::string rules_of(std::string_view schema,
                     std::span<const std::string> unchecked,
                     const std::string& at, faults& found) {
  if (schema.size() > schema_bounds::bytes) {
    found.add(at, "too_long",
              "must be at most " + std::to_string(schema_bounds::bytes)
                  + " bytes");
    return {};
  }
  const json_tree tree{schema};
  if (!tree.fits()) {
    found.add(at, "bad_text",
              "must not contain \\u0000, unpaired surrogates or out-of-range "
              "numbers");
    return {};
  }
  return schema_compiler{tree.root(), unchecked, at, found}.run();
}

} // namespace postrider::api
