#include "ingest/schema/schema_sample.hpp"

#include "core/json/json_writer.hpp"
#include "core/schema/payload_rules.hpp"
#include "ingest/schema/sample_scalars.hpp"
#include "ingest/schema/schema_document.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

// Satisfying a schema is hard in general, so this guesses and validates. When
// the validator rejects a value, the next round writes another variant of it,
// then omits it if it is optional, and then varies its parent.
namespace postrider::api {

namespace {

constexpr std::size_t max_sample_rounds = 32;
constexpr std::size_t max_sample_steps = 100'000; ///< of all rounds
constexpr std::size_t name_bytes_per_step = 64;
constexpr std::size_t max_sample_depth = 32;
constexpr std::size_t max_sample_items = 256;
constexpr std::size_t max_applied_schemas = 64;
constexpr std::size_t max_tried_examples = 16;
constexpr std::size_t variants_per_value = 4;
// Beyond these, only what is required is written.
constexpr std::size_t optional_sample_depth = 6;
constexpr std::size_t optional_sample_bytes = 8 * 1024;

constexpr std::array<std::string_view, 7> sample_types{
    "string", "number", "integer", "boolean", "object", "array", "null"};

using schema_list = std::vector<const json_node*>;

std::span<const json_node> array_items(const json_node* value) {
  if (!value || value->what != json_node::type::array)
    return {};
  return value->items;
}

std::span<const json_node> first_nodes(std::span<const json_node> all,
                                       std::size_t most) {
  return all.first(std::min(all.size(), most));
}

schema_list examples_in(const applied_schemas& schemas) {
  schema_list out;
  for (const auto& one :
       first_nodes(array_items(schemas.first("examples")), max_tried_examples))
    out.push_back(&one);
  if (const auto* one = schemas.first("example"))
    out.push_back(one);
  std::erase_if(out, [](const json_node* one) {
    return one->raw.size() > max_sample_bytes;
  });
  return out;
}

bool allows_type(const json_node& schema, std::string_view type) {
  const auto* given = schema.find("type");
  const auto is_named = [&](const json_node& name) {
    return name.text == type || (type == "integer" && name.text == "number");
  };
  return !given || is_named(*given)
         || std::ranges::any_of(
             first_nodes(array_items(given), sample_types.size()), is_named);
}

std::string_view sample_type(const applied_schemas& schemas, bool is_root,
                             std::size_t variant) {
  std::vector<std::string_view> allowed;
  for (const auto type : sample_types)
    if (std::ranges::all_of(schemas.parts, [&](const json_node* part) {
          return allows_type(*part, type);
        }))
      allowed.emplace_back(type);
  const auto has = [&](std::initializer_list<const char*> keywords) {
    return std::ranges::any_of(
        keywords, [&](const char* name) { return schemas.first(name); });
  };
  if (!has({"type"}) && variant == 0)
    return has({"items", "prefixItems", "minItems"})    ? "array"
           : is_root || has({"properties", "required"}) ? "object"
           : has({"minimum", "maximum", "multipleOf"})  ? "number"
                                                        : "string";
  if (allowed.empty())
    return "null";
  // Null shows the least, so it is the last resort.
  if (allowed.size() > 1 && allowed.back() == "null"
      && variant + 1 < variants_per_value)
    allowed.pop_back();
  return allowed[variant % allowed.size()];
}

/// A value that the schemas spell out.
const json_node* listed_value(const applied_schemas& schemas,
                              std::size_t variant) {
  if (const auto* only = schemas.first("const"))
    return only;
  if (const auto examples = examples_in(schemas); variant < examples.size())
    return examples[variant];
  if (const auto values = array_items(schemas.first("enum")); !values.empty())
    return &values[variant % values.size()];
  const auto* usual = schemas.first("default");
  const bool is_telling = usual && usual->what != json_node::type::null
                          && usual->what < json_node::type::array;
  return variant == 0 && is_telling ? usual : nullptr;
}

schema_list member_schemas(const applied_schemas& object,
                           std::string_view name) {
  schema_list out;
  for (const auto* part : object.parts) {
    const auto* properties = part->find("properties");
    const auto* own = properties ? properties->find(name) : nullptr;
    if (const auto* schema = own ? own : part->find("additionalProperties"))
      out.push_back(schema);
  }
  return out;
}

schema_list item_schemas(const applied_schemas& array, std::size_t index) {
  schema_list out;
  for (const auto* part : array.parts) {
    const auto* items = part->find("items");
    const bool is_tuple = items && items->what == json_node::type::array;
    const auto prefix =
        array_items(is_tuple ? items : part->find("prefixItems"));
    const auto* rest = is_tuple ? part->find("additionalItems") : items;
    if (index < prefix.size())
      out.push_back(&prefix[index]);
    else if (rest)
      out.push_back(rest);
    const auto* contained = part->find("contains");
    if (contained && index >= prefix.size())
      out.push_back(contained);
  }
  return out;
}

class sample_builder {
public:
  explicit sample_builder(schema_document& document) : document_{document} {}

  applied_schemas applied_to_root() { return apply({&document_.root()}, 0); }

  /// Nothing if it exceeds a limit.
  std::optional<std::string> build() {
    bytes_ = 0;
    auto json = value_at({&document_.root()}, {});
    if (is_spent() || json.size() > max_sample_bytes)
      return std::nullopt;
    return json;
  }

  /// Makes the next `build` avoid the value at this pointer.
  void reject(std::string pointer) {
    while (++variants_[pointer] > variants_per_value && !pointer.empty()) {
      variants_.erase(pointer);
      pointer.resize(pointer.rfind('/'));
    }
  }

private:
  struct place {
    std::string pointer;
    std::size_t depth = 0;
    /// Added to the variants of scalars below. It makes items differ, and
    /// varies values in a `oneOf`, where the validator cannot point.
    std::size_t shift = 0;
  };

  bool is_spent() const {
    return steps_ > max_sample_steps || bytes_ > max_sample_bytes;
  }

  static place place_in(const place& parent, std::string_view name,
                        std::size_t shift) {
    return {pointer_to(parent.pointer, name), parent.depth + 1,
            parent.shift + shift};
  }

  std::size_t variant_at(const std::string& pointer) const {
    const auto found = variants_.find(pointer);
    return found == variants_.end() ? 0 : found->second;
  }

  bool is_open(const json_node* schema) const {
    return std::ranges::find(open_, schema) != open_.end();
  }

  /// Prefers a branch that is not null, and ends recursion where it can.
  const json_node* choose(std::span<const json_node> branches,
                          std::size_t variant) {
    std::multimap<int, const json_node*> ranked;
    for (const auto& one : first_nodes(branches, max_applied_schemas)) {
      const auto* type = one.find("type");
      const bool is_null = type && type->text == "null";
      ranked.emplace(is_open(document_.target(one)) ? 2 : is_null, &one);
      ++steps_;
    }
    return std::next(ranked.begin(), variant % ranked.size())->second;
  }

  void add_applied(applied_schemas& out, const json_node* schema,
                   std::size_t variant) {
    ++steps_;
    if (!schema || out.parts.size() == max_applied_schemas || is_spent()
        || std::ranges::count(out.parts, schema) > 0)
      return;
    out.parts.push_back(schema);
    add_applied(out, document_.target(*schema), variant);
    for (const auto& one : array_items(document_.keyword(*schema, "allOf")))
      add_applied(out, &one, variant);
    for (const auto* name : {"oneOf", "anyOf"})
      if (const auto branches = array_items(document_.keyword(*schema, name));
          !branches.empty())
        add_applied(out, choose(branches, variant), variant);
    if (const auto* condition = document_.keyword(*schema, "if")) {
      const bool holds = variant % 2 == 0;
      add_applied(out, holds ? condition : nullptr, variant);
      add_applied(out, schema->find(holds ? "then" : "else"), variant);
    }
  }

  applied_schemas apply(const schema_list& schemas, std::size_t variant) {
    applied_schemas out;
    for (const auto* one : schemas)
      add_applied(out, one, variant);
    return out;
  }

  /// Whether to write a value that is optional.
  bool is_wanted(const schema_list& schemas, const place& at) {
    const auto variant = variant_at(at.pointer);
    return variant < variants_per_value && at.depth <= optional_sample_depth
           && bytes_ < optional_sample_bytes
           && std::ranges::none_of(
               apply(schemas, variant).parts, [this](const json_node* part) {
                 return is_open(part) || part->raw == "false";
               });
  }

  std::string value_at(const schema_list& schemas, const place& at) {
    if (is_spent() || at.depth > max_sample_depth)
      return "null";
    const auto variant = variant_at(at.pointer);
    const auto applied = apply(schemas, variant);
    const auto type = sample_type(applied, at.depth == 0, variant);
    const auto* listed = listed_value(applied, variant + at.shift);
    // The root's own examples have been tried.
    if (listed && (at.depth > 0 || examples_in(applied).empty()))
      return counted(std::string{listed->raw});
    if (type != "object" && type != "array")
      return counted(scalar(applied, type, variant + at.shift));
    const auto outer = open_.size();
    open_.insert(open_.end(), applied.parts.begin(), applied.parts.end());
    auto out = type == "object" ? object_at(applied, at, variant)
                                : array_at(applied, at, variant);
    open_.resize(outer);
    return out;
  }

  std::string counted(std::string json) {
    bytes_ += json.size() + 1;
    return json;
  }

  std::string scalar(const applied_schemas& applied, std::string_view type,
                     std::size_t variant) {
    if (type == "null")
      return "null";
    if (type == "boolean")
      return variant % 2 == 0 ? "true" : "false";
    if (type != "string")
      return sample_number(applied, type == "integer", variant);
    const auto text = sample_string(applied, variant);
    if (const auto* pattern = applied.first("pattern"))
      steps_ += pattern->text.size() + text.size();
    return json_writer{}.string(text).take();
  }

  /// Each name with whether it is required, in the order of the schema.
  std::vector<std::pair<std::string, bool>>
  member_names(const applied_schemas& applied) {
    std::vector<std::string> names;
    std::set<std::string> required;
    for (const auto* part : applied.parts)
      for (const auto* one : members_as_written(part->find("properties")))
        names.emplace_back(one->name);
    for (const auto* part : applied.parts)
      for (const auto& one : array_items(part->find("required")))
        required.insert(names.emplace_back(one.text));
    const auto least = applied.count("minProperties", max_sample_items);
    for (auto n = names.size(); n < least; ++n)
      required.insert(names.emplace_back("key" + std::to_string(n + 1)));
    for (const auto& name : names)
      steps_ += 1 + name.size() / name_bytes_per_step;
    std::set<std::string_view> seen;
    std::vector<std::pair<std::string, bool>> out;
    for (const auto& name : names)
      if (seen.insert(name).second)
        out.emplace_back(name, required.contains(name));
    return out;
  }

  std::string object_at(const applied_schemas& applied, const place& at,
                        std::size_t variant) {
    json_writer out;
    out.begin_object();
    for (const auto& [name, is_required] : member_names(applied)) {
      if (is_spent())
        break;
      const auto below = place_in(at, name, variant);
      const auto schemas = member_schemas(applied, name);
      if (!is_required && (variant % 2 == 1 || !is_wanted(schemas, below)))
        continue;
      bytes_ += name.size() + 3;
      out.key(name).raw(value_at(schemas, below));
    }
    return out.end_object().take();
  }

  std::string array_at(const applied_schemas& applied, const place& at,
                       std::size_t variant) {
    const auto least = std::max(applied.count("minItems", max_sample_items),
                                applied.count("minContains", max_sample_items));
    const auto usual =
        std::max({array_items(applied.first("prefixItems")).size(),
                  array_items(applied.first("items")).size(), std::size_t{1}});
    json_writer out;
    out.begin_array();
    for (std::size_t i = 0; i < std::max(least, usual) && !is_spent(); ++i) {
      const auto below = place_in(at, std::to_string(i), variant + i);
      const auto schemas = item_schemas(applied, i);
      if (i >= least && (variant % 2 == 1 || !is_wanted(schemas, below)))
        break;
      out.raw(value_at(schemas, below));
    }
    return out.end_array().take();
  }

  schema_document& document_;
  std::map<std::string, std::size_t> variants_; ///< by pointer
  schema_list open_; ///< the schemas of the enclosing values
  std::size_t steps_ = 0;
  std::size_t bytes_ = 0;
};

} // namespace

payload_sample sample_of_schema(std::string_view schema,
                                std::span<const std::string> unchecked) {
  payload_sample closest{"{}"};
  faults errors;
  const auto rules =
      payload_rules::read(rules_of(schema, unchecked, "", errors));
  if (!rules)
    return closest;
  schema_document document{schema, unchecked};
  sample_builder builder{document};
  for (const auto* one : examples_in(builder.applied_to_root()))
    if (!rules->judge(one->raw))
      return {std::string{one->raw}, sample_source::examples};
  for (std::size_t round = 0; round < max_sample_rounds; ++round) {
    auto json = builder.build();
    if (!json)
      break;
    const auto mismatch = rules->judge(*json);
    if (!mismatch)
      return {*std::move(json), sample_source::generated};
    if (round == 0)
      closest.json = *std::move(json);
    builder.reject(mismatch->pointer);
  }
  return closest;
}

} // namespace postrider::api
