#pragma once

#include "actors/counters.hpp"
#include "store/error.hpp"

#include <string_view>

namespace postrider::actors {

/// Tells the node's `connection_board` how one component's database calls end.
/// Not thread-safe.
class connection_report {
public:
  /// `component` is the name of an actor, and a literal.
  connection_report(std::string_view component, counters_ptr counters);
  ~connection_report();
  connection_report(const connection_report&) = delete;
  connection_report& operator=(const connection_report&) = delete;

  /// Throws the last error again if it is too early for another login.
  void check_backoff() const;
  void succeeded();
  void failed(const store::error& error);

private:
  connection_user user_;
  counters_ptr counters_;
  bool is_listed_ = false; ///< on the board; otherwise calls take no lock
};

} // namespace postrider::actors
