#include "core/filter/filter.hpp"

#include "core/ascii.hpp"
#include "core/filter/conditions.hpp"
#include "core/json/json_writer.hpp"

#include <map>
#include <set>

namespace postrider::filter {

namespace {

using api::json_kind;
using api::json_value;
using api::pointer_to;

enum class section : std::uint8_t { root, payload, headers, leaf };

/// One way to reach a field. A dotted name has two: one key, or nested keys.
struct field_path {
  std::string relative; ///< from `$` or from the array element in scope
  std::string absolute;
};

struct position {
  section in = section::root;
  std::vector<field_path> paths;
  std::string pointer;
  int depth = 0;
};

std::string without_white_space(std::string_view json) {
  std::string out;
  bool in_string = false;
  for (std::size_t i = 0; i < json.size(); ++i) {
    if (in_string || static_cast<unsigned char>(json[i]) > ' ')
      out += json[i];
    if (json[i] == '\\')
      out += json[++i];
    else if (json[i] == '"')
      in_string = !in_string;
  }
  return out;
}

std::string accessor(std::string_view key) {
  return "." + quote(key) + "[*]";
}

std::string nested_accessors(std::string_view name) {
  std::string out;
  for (auto dot = name.find('.'); dot != std::string_view::npos;
       dot = name.find('.')) {
    out += accessor(name.substr(0, dot));
    name.remove_prefix(dot + 1);
  }
  return out + accessor(name);
}

std::string exists_at(const std::vector<field_path>& paths,
                      const std::string& predicate) {
  std::set<std::string_view> seen;
  std::string terms;
  for (const auto& path : paths)
    if (seen.insert(path.relative).second)
      append_term(terms, " || ",
                  "exists(" + path.relative + " ? (" + predicate + "))");
  return "(" + terms + ")";
}

/// Whether a member is an operator that lacks its array, and not a field that
/// happens to have an operator's name.
bool is_operation(std::string_view name, const json_value& value) {
  if (name == "numeric")
    return value.text.starts_with("[\"<") || value.text.starts_with("[\">")
           || value.text.starts_with("[\"=");
  if (name == "prefix" || name == "suffix" || name == "wildcard"
      || name == "exists")
    return value.kind != json_kind::array && value.kind != json_kind::object;
  return name == "anything-but" || name == "equals-ignore-case";
}

/// Whether an object matches an event that has none of its fields.
// NOLINTNEXTLINE(misc-no-recursion): at most `max_bytes` / 5 deep
bool allows_absence(const json_value& value, bool alternatives = false) {
  if (value.kind == json_kind::object) {
    for (const auto& [name, member] : api::members_of(value))
      if (!allows_absence(member, name == "$or"))
        return false;
    return true;
  }
  if (value.kind == json_kind::array)
    for (const auto& item : api::elements_of(value))
      if (alternatives ? allows_absence(item)
                       : item.text == R"({"exists":false})")
        return true;
  return false;
}

// NOLINTBEGIN(misc-no-recursion): limited by `max_depth`
class pattern_compiler {
public:
  explicit pattern_compiler(api::faults& found) : found_{found} {}

  /// Every member must match.
  std::string all_of(const json_value& object, const position& at) {
    if (at.depth > max_depth)
      return fail(at.pointer, "is nested more than 16 levels deep");
    const auto members = api::members_of(object);
    if (members.empty())
      return fail(at.pointer, "must not be an empty object");
    std::string terms;
    std::set<std::string> names;
    for (const auto& [name, value] : members) {
      auto inner = at;
      inner.pointer = pointer_to(at.pointer, name);
      ++inner.depth;
      if (!names.insert(name).second)
        fail(inner.pointer, "is given twice");
      else if (name.find('\0') != std::string::npos)
        fail(inner.pointer, "must not contain \\u0000");
      else if (at.in != section::root && is_operation(name, value))
        fail(at.pointer, "must be an array: write [{\"" + name + "\": ...}]");
      else if (name == "$or")
        append_term(terms, " && ", any_of(value, inner));
      else if (descend(inner, name))
        append_term(terms, " && ", field(value, inner));
    }
    return "(" + terms + ")";
  }

  int comparisons() const { return comparisons_; }

  std::string cost() const {
    api::json_writer out;
    out.begin_object();
    for (const auto& [path, comparisons] : cost_)
      out.key(path).number(comparisons);
    return out.end_object().take();
  }

private:
  std::string fail(const std::string& at, std::string detail) {
    found_.add(at, "bad_filter", std::move(detail));
    return {};
  }

  std::string any_of(const json_value& array, const position& at) {
    if (array.kind != json_kind::array || array.text == "[]")
      return fail(at.pointer, "must be an array of patterns");
    std::string terms;
    int index = 0;
    for (const auto& item : api::elements_of(array)) {
      auto inner = at;
      inner.pointer = pointer_to(at.pointer, std::to_string(index++));
      append_term(terms, " || ",
                  item.kind == json_kind::object
                      ? all_of(item, inner)
                      : fail(inner.pointer, "must be an object"));
    }
    return "(" + terms + ")";
  }

  /// Moves `at` to the field `name`.
  bool descend(position& at, std::string_view name) {
    if (at.in == section::root)
      return enter_section(at, name);
    std::vector<std::string> steps{accessor(name)};
    if (at.in == section::headers) {
      at.in = section::leaf;
      std::string lower{name};
      for (char& c : lower)
        c = ascii_lower(c);
      steps = {accessor(lower)};
    } else if (name.find('.') != std::string_view::npos) {
      steps.push_back(nested_accessors(name));
    }
    std::vector<field_path> paths;
    for (const auto& path : at.paths)
      for (const auto& step : steps)
        paths.push_back({path.relative + step, path.absolute + step});
    at.paths = std::move(paths);
    if (at.paths.size() > 4)
      fail(at.pointer, "is the third dotted name on its path; nest objects");
    return at.paths.size() <= 4;
  }

  bool enter_section(position& at, std::string_view name) {
    const auto head = name.substr(0, name.find('.'));
    if (head == "payload") {
      at.in = section::payload;
      at.paths = {{"$[*]", "$[*]"}};
    } else if (head == "headers") {
      at.in = section::headers;
      at.paths = {{"$headers", "$headers"}};
    } else if (name == "type") {
      at.in = section::leaf;
      at.paths = {{"$type", "$type"}};
    } else if (name == "kind") {
      at.in = section::leaf;
      at.paths = {{"$kind", "$kind"}};
    } else {
      fail(at.pointer,
           "is not payload, headers, type, kind or $or; fields of the "
           "payload belong inside \"payload\"");
      return false;
    }
    return head == name || descend(at, name.substr(head.size() + 1));
  }

  std::string field(const json_value& value, const position& at) {
    const int before = comparisons_;
    auto predicate = value.kind == json_kind::object ? subfields(value, at)
                                                     : leaf(value, at);
    // A path's filter and its comparisons each unwrap one more array.
    for (const auto& path : at.paths)
      cost_[path.absolute + "[*][*]"] += comparisons_ - before;
    return predicate;
  }

  std::string leaf(const json_value& value, const position& at) {
    if (at.in == section::headers)
      return fail(at.pointer, "must be an object of header names");
    if (value.kind != json_kind::array)
      return fail(at.pointer, "must be an array of values to match, such as "
                              "[\"DE\"]");
    if (at.paths.front().absolute == "$type")
      for (const auto& item : api::elements_of(value))
        if (item.kind == json_kind::string
            && item.text.find('*') != std::string_view::npos)
          return fail(at.pointer, "compares exactly: write [{\"wildcard\": "
                                      + std::string{item.text} + "}]");
    if (at.paths.front().absolute == "$kind")
      for (const auto& item : api::elements_of(value))
        if (item.text != R"("event")" && item.text != R"("command")")
          return fail(at.pointer, R"(can list only "event" and "command")");
    const auto any = compile_conditions(value, at.pointer, found_);
    comparisons_ += any.comparisons;
    std::string terms;
    if (!any.predicate.empty())
      terms = exists_at(at.paths, any.predicate);
    if (any.or_absent)
      append_term(terms, " || ", "!" + exists_at(at.paths, scalar_predicate()));
    return "(" + terms + ")";
  }

  std::string subfields(const json_value& object, const position& at) {
    if (at.in == section::leaf)
      return fail(at.pointer, "must be an array, such as [\"a\"] or "
                              "[{\"prefix\": \"a\"}]");
    if (at.in == section::headers || api::members_of(object).size() < 2
        || allows_absence(object))
      return all_of(object, at);
    // In an array of objects, one element must match all of the fields.
    auto element = at;
    for (auto& path : element.paths)
      path.relative = "@";
    return exists_at(at.paths, all_of(object, element));
  }

  api::faults& found_;
  int comparisons_ = 0;
  std::map<std::string, int> cost_;
};
// NOLINTEND(misc-no-recursion)

} // namespace

std::optional<compiled> compile(const json_value& pattern,
                                const std::string& pointer,
                                api::faults& found) {
  if (pattern.kind != json_kind::object) {
    found.add(pointer, "wrong_type", "must be an object");
    return std::nullopt;
  }
  compiled out{without_white_space(pattern.text), {}, {}};
  if (out.pattern == "{}")
    return compiled{};
  if (out.pattern.size() > max_bytes) {
    found.add(pointer, "too_long", "must have at most 8192 bytes");
    return std::nullopt;
  }
  const auto errors_before = found.count();
  pattern_compiler compiler{found};
  out.predicate = compiler.all_of({json_kind::object, out.pattern},
                                  {section::root, {}, pointer, 0});
  out.cost = compiler.cost();
  if (compiler.comparisons() > max_comparisons)
    found.add(pointer, "too_many",
              "makes " + std::to_string(compiler.comparisons())
                  + " comparisons; the limit is 256");
  if (found.count() != errors_before)
    return std::nullopt;
  return out;
}

std::optional<compiled> compile(std::string_view json) {
  if (json.empty())
    return compiled{};
  const auto parsed = api::read_json(json);
  const auto* pattern = std::get_if<json_value>(&parsed);
  api::faults ignored;
  return pattern ? compile(*pattern, "", ignored) : std::nullopt;
}

} // namespace postrider::filter
