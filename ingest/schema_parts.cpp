#include "core/schema/portable_pattern.hpp"
#include "ingest/schema_compiler.hpp"

// The keywords that hold schemas or speak of members.

namespace postrider::api {

namespace {

using kind = json_node::type;

constexpr std::size_t longest_name = 120;

std::string quoted(std::string_view name) {
  return '"' + std::string{name.substr(0, longest_name)} + '"';
}

std::string step(const std::string& at, std::size_t index) {
  return at + '/' + std::to_string(index);
}

} // namespace

std::span<const json_node> schema_compiler::members(node value, place at) {
  if (value.what != kind::object)
    fail(at, "wrong_type", "must be an object");
  return value.what == kind::object ? std::span{value.items}
                                    : std::span<const json_node>{};
}

std::span<const json_node> schema_compiler::some(node value, place at) {
  const bool good = value.what == kind::array && !value.items.empty();
  if (!good)
    fail(at, "wrong_type", "must be a non-empty array");
  return good ? std::span{value.items} : std::span<const json_node>{};
}

void schema_compiler::required(node, node value, place at) {
  if (value.what != kind::array)
    return fail(at, "wrong_type", "must be an array of property names");
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const auto& name = value.items[i];
    if (name.what != kind::string)
      return fail(step(at, i), "wrong_type", "must be a property name");
    check(
        "required", [&] { out_.string(name.text); }, step(at, i),
        "must have the field " + quoted(name.text));
  }
}

void schema_compiler::properties(node, node value, place at) {
  for (const auto& member : members(value, at)) {
    const auto write = [&] {
      out_.begin_array().string(member.name);
      rule(member, pointer_to(at, member.name));
      out_.end_array();
    };
    check("property", write, at, "");
  }
}

void schema_compiler::pattern_properties(node, node value, place at) {
  for (const auto& member : members(value, at)) {
    const auto here = pointer_to(at, member.name);
    const auto write = [&] {
      out_.begin_array();
      pattern(member.name, here);
      rule(member, here);
      out_.end_array();
    };
    check("like", write, at, "");
  }
}

void schema_compiler::additional_properties(node schema, node value, place at) {
  const auto write_names = [&](std::string_view keyword, auto write) {
    out_.begin_array();
    const auto* known = schema.find(keyword);
    if (known && known->what == kind::object)
      for (const auto& member : known->items)
        write(member.name);
    out_.end_array();
  };
  const auto write = [&] {
    out_.begin_array();
    write_names("properties", [&](auto name) { out_.string(name); });
    write_names("patternProperties", [&](auto name) {
      out_.string(translate_pattern(name).text); // its faults are told above
    });
    rule(value, at);
    out_.end_array();
  };
  check("others", write, at, "");
}

void schema_compiler::property_names(node, node value, place at) {
  check(
      "names", [&] { rule(value, at); }, at, "");
}

void schema_compiler::dependencies(node, node value, place at) {
  for (const auto& member : members(value, at)) {
    const auto here = pointer_to(at, member.name);
    if (member.what != kind::array) {
      const auto write = [&] {
        out_.begin_array().string(member.name);
        rule(member, here);
        out_.end_array();
      };
      check("with", write, here, "");
      continue;
    }
    for (const auto& other : member.items) {
      if (other.what != kind::string)
        return fail(here, "wrong_type",
                    "must be a schema or an array of property names");
      const auto write = [&] {
        out_.begin_array().string(member.name).string(other.text).end_array();
      };
      check("needs", write, here,
            "must have the field " + quoted(other.text) + " when it has "
                + quoted(member.name));
    }
  }
}

void schema_compiler::items(node, node value, place at) {
  const auto write = [&](std::size_t index, node item, place here) {
    out_.begin_array().number(static_cast<std::int64_t>(index));
    rule(item, here);
    out_.end_array();
  };
  if (value.what != kind::array)
    return check(
        "items", [&] { write(0, value, at); }, at, "");
  for (std::size_t i = 0; i < value.items.size(); ++i)
    check(
        "item", [&] { write(i, value.items[i], step(at, i)); }, at, "");
}

void schema_compiler::additional_items(node schema, node value, place at) {
  const auto* first = schema.find("items");
  if (!first || first->what != kind::array)
    return fail(at, "without_effect",
                "has no effect unless `items` is an array");
  const auto write = [&] {
    out_.begin_array().number(std::ssize(first->items));
    rule(value, at);
    out_.end_array();
  };
  check("items", write, at, "");
}

void schema_compiler::contains(node, node value, place at) {
  check(
      "contains", [&] { rule(value, at); }, at,
      "must contain an item that matches the schema");
}

void schema_compiler::all_of(node, node value, place at) {
  const auto all = some(value, at);
  for (std::size_t i = 0; i < all.size(); ++i)
    checks(all[i], step(at, i));
}

void schema_compiler::any_of(node, node value, place at) {
  const auto write = [&] {
    out_.begin_array();
    for (std::size_t i = 0; const auto& one : some(value, at))
      rule(one, step(at, i++));
    out_.end_array();
  };
  check("any", write, at, "must match at least one of the anyOf schemas");
}

void schema_compiler::exactly_one_of(node, node value, place at) {
  const auto write = [&] {
    out_.begin_array();
    for (std::size_t i = 0; const auto& one : some(value, at))
      rule(one, step(at, i++));
    out_.end_array();
  };
  check("one", write, at, "must match exactly one of the oneOf schemas");
}

void schema_compiler::negated(node, node value, place at) {
  check(
      "not", [&] { rule(value, at); }, at,
      "must not match the excluded schema");
}

void schema_compiler::condition(node schema, node value, place at) {
  const auto beside = at.substr(0, at.size() - std::string_view{"if"}.size());
  const auto write = [&] {
    out_.begin_array();
    rule(value, at);
    for (const auto* branch : {"then", "else"}) {
      const auto* found = schema.find(branch);
      if (found && !passes_by(branch))
        rule(*found, beside + branch);
      else
        out_.begin_array().end_array();
    }
    out_.end_array();
  };
  check("if", write, at, "");
}

/// `then` and `else` are read with their `if`.
void schema_compiler::consequence(node schema, node, place at) {
  if (!schema.find("if"))
    fail(at, "without_effect", "has no effect without `if`");
}

} // namespace postrider::api
