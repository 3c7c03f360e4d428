#pragma once

#include "ingest/schema/schema_index.hpp"

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// A registered schema, for code that describes it. Its references resolve as
/// they do in validation.
class schema_document {
public:
  /// `schema` is JSON. Both arguments must outlive this.
  schema_document(std::string_view schema,
                  std::span<const std::string> unchecked);

  const json_node& root() const { return tree_.root(); }

  /// Null if the keyword is absent or listed in `unchecked`.
  const json_node* keyword(const json_node& schema,
                           std::string_view name) const {
    return index_.keyword(schema, name);
  }

  /// What the schema's `$ref` or `$dynamicRef` names, without regard to the
  /// dynamic scope. Null if it has none, or one that does not resolve.
  const json_node* target(const json_node& schema);

  /// `schema` is a subschema or a result of `target`.
  schema_location locate(const json_node& schema) const;

private:
  const json_node* resolve(const json_node& schema);

  json_tree tree_;
  faults errors_;
  schema_report report_{"", errors_, nullptr};
  schema_index index_;
  /// Resolving takes time in proportion to the length of a reference.
  std::map<const json_node*, const json_node*> targets_;
};

/// The members of an object in the order of its text; none for another value.
std::vector<const json_node*> members_as_written(const json_node* object);

} // namespace postrider::api
