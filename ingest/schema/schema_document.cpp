#include "ingest/schema/schema_document.hpp"

#include <algorithm>

namespace postrider::api {

schema_document::schema_document(std::string_view schema,
                                 std::span<const std::string> unchecked)
    : tree_{schema}, index_{tree_.root(), unchecked, report_} {}

const json_node* schema_document::target(const json_node& schema) {
  const auto [known, is_new] = targets_.try_emplace(&schema);
  if (is_new)
    known->second = resolve(schema);
  return known->second;
}

const json_node* schema_document::resolve(const json_node& schema) {
  for (const auto* name : {"$ref", "$dynamicRef"}) {
    const auto* reference = keyword(schema, name);
    if (!reference || reference->what != json_node::type::string)
      continue;
    const auto* found = index_.resolve(schema, reference->text, "");
    // An unused definition may have broken references, which stop nothing.
    errors_ = {};
    return report_.stopped() ? nullptr : found;
  }
  return nullptr;
}

schema_location schema_document::locate(const json_node& schema) const {
  return report_.stopped() ? schema_location{} : index_.locate(schema);
}

std::vector<const json_node*> members_as_written(const json_node* object) {
  std::vector<const json_node*> out;
  if (object && object->what == json_node::type::object)
    for (const auto& one : object->items)
      out.push_back(&one);
  std::ranges::sort(out, {},
                    [](const json_node* one) { return one->raw.data(); });
  return out;
}

} // namespace postrider::api
