#pragma once

#include "store/sources/outbox/postgresql_client.hpp"
#include "store/sources/replication/pgoutput.hpp"

namespace postrider::store {

/// The messages of a slot, from its confirmed position on.
///
/// The last status sent never has a flush position. A server does not choose
/// such a client as a synchronous standby, so no commit waits for this one.
class change_stream {
public:
  change_stream(postgresql_client& client, const source_settings& source);
  change_stream(const change_stream&) = delete;
  change_stream& operator=(const change_stream&) = delete;

  /// Nothing at the deadline. Its views are valid until the next call. Throws
  /// if the server has been silent for 60 s although it was asked to reply, or
  /// has skipped changes because the publication did not exist at their time.
  std::optional<pgoutput::message>
  next(std::chrono::steady_clock::time_point deadline);

  /// Lets the slot advance.
  void advance(pgoutput::lsn position);
  /// Sends a status at most every 250 ms, so the server keeps the connection
  /// even while its keepalives are not read.
  void keep_alive();

private:
  void queue_status(pgoutput::lsn flushed);
  void send_status();
  [[noreturn]] void fail_at_end();

  postgresql_client& client_;
  std::unique_ptr<char, void (*)(void*)> buffer_{nullptr, &PQfreemem};
  std::string slot_;
  bool lacked_publication_ = false;
  pgoutput::lsn confirmed_ = 0;
  std::chrono::steady_clock::time_point reported_at_;
  /// When `next` first found nothing after the last message.
  std::optional<std::chrono::steady_clock::time_point> silent_since_;
};

} // namespace postrider::store
