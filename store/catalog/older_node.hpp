#pragma once

#include "store/error.hpp"

#include <optional>
#include <string>

namespace postrider::store {

class transaction;

/// A feature was refused because a node of an earlier release is running.
class older_node_running : public error {
public:
  older_node_running(const std::string& feature, const std::string& node)
      : error{kind::conflict,
              feature + " cannot be used until node `" + node
                  + "` has been upgraded or stopped",
              error_class::other, remedy::refuse, "55000"} {}
};

/// The name of a running node whose release predates `feature`, which is a row
/// of `postrider.feature`. An unknown feature fails the transaction.
std::optional<std::string> older_node(transaction& work,
                                      const std::string& feature);

/// Throws `older_node_running` if there is such a node. `label` is what the
/// message calls the feature.
void require_feature(transaction& work, const std::string& feature,
                     const std::string& label);

/// `require_feature` for an id that releases before 0.3.0 reject. May be empty.
void require_id_support(transaction& work, const std::string& id);

/// The same for an event type or a pattern.
void require_type_support(transaction& work, const std::string& type);

} // namespace postrider::store
