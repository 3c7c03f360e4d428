#include "store/catalog/older_node.hpp"

#include "core/names.hpp"
#include "store/pg/transaction.hpp"

namespace postrider::store {

std::optional<std::string> older_node(transaction& work,
                                      const std::string& feature) {
  const auto row =
      work.exec_params1("select postrider.older_node($1)", feature);
  if (row[0].is_null())
    return std::nullopt;
  return row[0].c_str();
}

void require_feature(transaction& work, const std::string& feature,
                     const std::string& label) {
  if (work.usable_features().contains(feature))
    return;
  if (const auto node = older_node(work, feature))
    throw older_node_running{label, *node};
  work.usable_features().insert(feature);
}

void require_id_support(transaction& work, const std::string& id) {
  if (!id.empty() && !is_plain_id(id))
    require_feature(work, "names", "an id with . or : or over 128 characters");
}

void require_type_support(transaction& work, const std::string& type) {
  if (!is_plain_type(type))
    require_feature(work, "names", "an event type with - or / or :");
}

} // namespace postrider::store
