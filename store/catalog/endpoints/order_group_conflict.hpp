#pragma once

#include "store/error.hpp"

#include <string>

namespace postrider::store {

/// An endpoint cannot join an order group. Like `older_node_running`, it has a
/// SQLSTATE so that it is not taken for a version or uid conflict.
class order_group_conflict : public error {
public:
  explicit order_group_conflict(const std::string& why)
      : error{kind::conflict, "order_group: " + why, error_class::other,
              remedy::refuse, "55000"} {}
};

} // namespace postrider::store
