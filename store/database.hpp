#pragma once

#include "store/known_server.hpp"

#include <chrono>
#include <concepts>
#include <memory>
#include <string>
#include <utility>

namespace postrider::store {

class connection_pool;
class history_guard;

/// A database and how long it may take. Every wait for it ends: the server
/// ends a statement at the two timeouts, and when it is silent beyond them the
/// connection is given up.
struct database {
  // A URL is the usual way to say it.
  template <class Text>
  requires std::convertible_to<Text, std::string>
  database(Text&& where) // NOLINT(google-explicit-constructor)
      : url{std::forward<Text>(where)} {}

  std::string url;
  std::chrono::milliseconds statement_timeout{30'000};
  std::chrono::milliseconds lock_timeout{5'000};
  /// Beyond the statement timeout.
  std::chrono::milliseconds silence{3'000};
  /// Shared by those who want the same server.
  std::shared_ptr<known_server> known = known_server::of(url);
  /// If set, connections work only in the history that it watches.
  std::shared_ptr<history_guard> history;
  /// They also work in later histories. For statements that identify their rows
  /// by more than a number.
  bool outlives_history = false;
  /// No session holds a lock between two calls, so a connection that the server
  /// has closed is replaced without an error.
  bool stateless = false;
  /// For those who only look: a standby will do.
  bool standby_too = false;
  /// If set, a connection goes back to it after each call.
  std::shared_ptr<connection_pool> pool;

  database pooled_in(std::shared_ptr<connection_pool> shared) const {
    auto out = *this;
    out.pool = std::move(shared);
    return out;
  }

  bool is_bound_to_history() const noexcept {
    return history && !outlives_history;
  }
};

} // namespace postrider::store
