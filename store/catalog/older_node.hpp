#pragma once

#include "store/error.hpp"

#include <string>

namespace postrider::store {

/// A feature was refused because a node of an earlier release is running.
class older_node_running : public error {
public:
  older_node_running(const std::string& feature, const std::string& node)
      : error{kind::conflict,
              feature + " cannot be used until node `" + node
                  + "` has been upgraded or stopped",
              error_class::other, remedy::refuse, "55000"} {}
};

} // namespace postrider::store
