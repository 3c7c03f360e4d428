#include "store/sources/replication/change_stream.hpp"

#include "store/sources/replication/replication_setup.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

constexpr std::chrono::milliseconds status_interval{250};
constexpr std::chrono::seconds request_reply_after{5};
constexpr std::chrono::seconds max_stream_silence{60};

/// PostgreSQL 18 only warns of this, where earlier versions end the stream. The
/// text may be translated, and other warnings have the same SQLSTATE.
void note_skipped_publication(void* skipped, const PGresult* notice) {
  const char* origin = PQresultErrorField(notice, PG_DIAG_SOURCE_FUNCTION);
  if (origin != nullptr && std::string_view{origin} == "LoadPublications")
    *static_cast<bool*>(skipped) = true;
}

} // namespace

change_stream::change_stream(postgresql_client& client,
                             const source_settings& source)
    : client_{client}, slot_{source.slot} {
  PQsetNoticeReceiver(client_.handle(), note_skipped_publication,
                      &lacked_publication_);
  // Replication commands have no backslash escapes.
  client_.run(fmt::format("START_REPLICATION SLOT {} LOGICAL 0/0 "
                          "(proto_version '1', publication_names {})",
                          quote_name(source.slot),
                          quote_name(quote_name(source.publication), '\'')),
              outbox_statement_timeout);
}

std::optional<pgoutput::message>
change_stream::next(std::chrono::steady_clock::time_point deadline) {
  for (;;) {
    char* data = nullptr;
    const int size = PQgetCopyData(client_.handle(), &data, 1);
    buffer_.reset(data);
    if (lacked_publication_)
      throw error{error::kind::broken,
                  "the slot has changes from a time when the publication did "
                  "not exist; "
                      + drop_slot_advice(slot_)};
    if (size < 0)
      fail_at_end();
    if (size > 0) {
      silent_since_.reset();
      if (auto parsed = pgoutput::parse({data, static_cast<std::size_t>(size)}))
        return parsed;
      throw error{error::kind::broken,
                  "the server sent a malformed replication message"};
    }
    if (!client_.receive(deadline))
      break;
  }
  const auto now = std::chrono::steady_clock::now();
  silent_since_ = silent_since_.value_or(now);
  if (now - *silent_since_ > max_stream_silence)
    throw_unresponsive(max_stream_silence);
  return std::nullopt;
}

void change_stream::advance(pgoutput::lsn position) {
  confirmed_ = position;
  queue_status(position);
  send_status();
}

void change_stream::keep_alive() {
  if (std::chrono::steady_clock::now() - reported_at_ >= status_interval)
    send_status();
}

void change_stream::queue_status(pgoutput::lsn flushed) {
  const auto now = std::chrono::steady_clock::now();
  const auto status = pgoutput::status_update(confirmed_, flushed,
                                              now - silent_since_.value_or(now)
                                                  > request_reply_after,
                                              std::chrono::system_clock::now());
  if (PQputCopyData(client_.handle(), status.data(),
                    static_cast<int>(status.size()))
      != 1)
    client_.fail_connection();
}

void change_stream::send_status() {
  queue_status(0);
  exchange{client_.handle(), outbox_statement_timeout}.flush();
  reported_at_ = std::chrono::steady_clock::now();
}

void change_stream::fail_at_end() {
  if (PQisBusy(client_.handle()) == 0)
    if (const result_ptr result{PQgetResult(client_.handle()), &PQclear})
      client_.deliver(result.get(), {});
  throw error{error::kind::transient,
              "connection lost: the server ended the replication stream",
              error_class::connection};
}

} // namespace postrider::store
