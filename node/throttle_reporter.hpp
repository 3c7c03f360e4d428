#pragma once

#include "actors/log.hpp"
#include "core/limits/throttle_board.hpp"
#include "core/uuid.hpp"
#include "store/database.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <thread>
#include <vector>

namespace postrider::store {
class session;
}

namespace postrider::app {

/// Logs each entry of the node's `throttle_board` when it starts, and keeps a
/// copy of the board in the database, where any node can list it. It looks once
/// a second on its own thread, and uses the database only after a change.
class throttle_reporter {
public:
  /// In one look; the others are counted in one more line.
  static constexpr std::size_t max_lines = 10;

  /// `node` returns the node's id, or nothing while the database is unusable.
  throttle_reporter(throttle_board& board, store::database where,
                    std::function<std::optional<uuid>()> node,
                    actors::log_sink log);
  ~throttle_reporter();

  void start();
  void stop();
  /// One look. Not for use between `start` and `stop`.
  void report(throttle_board::time_point now);

private:
  using entries = std::vector<throttle_board::entry>;

  void log_started(const entries& started) const;
  void save(throttle_board::time_point now);

  throttle_board& board_;
  std::unique_ptr<store::session> link_;
  std::function<std::optional<uuid>()> node_;
  actors::log_sink log_;
  entries current_;
  bool unsaved_ = false;
  bool failing_ = false;
  std::optional<uuid> saved_as_; ///< the id changes in a new history
  throttle_board::time_point save_at_;
  std::jthread thread_;
};

} // namespace postrider::app
