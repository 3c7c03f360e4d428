#pragma once

#include "store/error.hpp"
#include "store/known_server.hpp"

#include <functional>
#include <string>

namespace postrider::store {

/// What a connection throws once the history that it belongs to has ended.
inline error history_changed_error() {
  return {error::kind::transient,
          "the database was promoted or restored; the node is reconnecting"};
}

/// What a connection asks of `history_watch`, which itself needs connections.
class history_guard {
public:
  virtual ~history_guard() = default;

  /// For a new connection; `finds_row` runs a query on it. Throws
  /// `history_changed_error()`.
  virtual void
  verify(const server_identity& server,
         const std::function<bool(const std::string&)>& finds_row) = 0;
  virtual bool has_ended() const noexcept = 0;
};

} // namespace postrider::store
