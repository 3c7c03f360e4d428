#include "store/history/history_watch.hpp"

#include "store/history/history_rows.hpp"
#include "store/pg/session.hpp"

#include <fmt/core.h>

#include <utility>

namespace postrider::store {

namespace {

// Only a restart or another server can lose commits that follow a marker which
// is still there. Looking only then also keeps retention from being mistaken
// for a loss.
constexpr const char* witness_survived_sql = R"(
exists (select from postrider.history_witness w
        where w.id = '{}' and w.beats >= {}
          and (w.server_started = pg_postmaster_start_time() or {})))";

// On Citus the events and deliveries are on other servers.
constexpr const char* event_survived_sql =
    " and (to_regclass('postrider.coordinator') is not null"
    " or postrider.has_event('{}', {}))";

constexpr const char* same_history_sql = R"(
(select h.id = '{}' and (h.cluster <> s.cluster or h.objects <> s.objects
                         or h.timeline <> s.timeline) is not true
 from (select * from postrider.history order by number desc limit 1) h,
      (values ({})) as s(cluster, objects, timeline)) and {})";

constexpr const char* write_marker_sql = R"(
with marked as (
  update postrider.history_witness
  set beats = {}, lease_ms = {}, seen_at = clock_timestamp(),
      server_started = pg_postmaster_start_time()
  where id = '{}' and beats >= {} and {}
  returning seen_at)
select seen_at, {} from marked, postrider.decide_history() h)";

} // namespace

history_watch::history_watch(options with,
                             std::shared_ptr<history_watch> predecessor)
    : options_{std::move(with)},
      generation_{predecessor ? predecessor->generation_ + 1 : 1},
      drained_{predecessor && predecessor->is_drained()},
      predecessor_{std::move(predecessor)},
      is_news_{predecessor_ != nullptr} {}

/// The caller holds `mutex_`, as for `continues_sql`.
std::string history_watch::survived_sql() const {
  std::string checks = "true";
  for (const auto* seen : {&unconfirmed_, &recent_}) {
    if (seen->event)
      checks += fmt::format(fmt::runtime(event_survived_sql),
                            to_string(*seen->event), 0);
    if (seen->delivery > 0)
      checks += fmt::format(fmt::runtime(event_survived_sql),
                            to_string(seen->delivery_event), seen->delivery)
                + fmt::format(" and coalesce(pg_sequence_last_value("
                              "'postrider.delivery_id'), 0) >= {}",
                              seen->delivery);
    for (const auto& [scope, stream, last] : seen->numbers)
      checks += fmt::format(
          " and exists (select from postrider.stream_counter "
          "where scope = '{}' and stream = '{}' and sequence >= {})",
          scope, stream, last);
  }
  return fmt::format(fmt::runtime(witness_survived_sql),
                     to_string(options_.witness), beats_, checks);
}

std::string history_watch::continues_sql(const server_identity& server) const {
  return fmt::format(fmt::runtime(same_history_sql),
                     current_ ? current_->id : "", server_literals(server),
                     survived_sql());
}

void history_watch::join(const database& where) {
  if (current())
    return;
  std::string report = "null, null";
  std::int64_t beats = 1;
  if (predecessor_) {
    const std::lock_guard lock{predecessor_->mutex_};
    report = fmt::format("{}, '{}'", predecessor_->survived_sql(),
                         predecessor_->seen_at_);
    beats += predecessor_->beats_;
    earlier_ = predecessor_->decided_ ? *predecessor_->current_
                                      : predecessor_->earlier_;
  }
  session link{where, "postrider janitor"};
  const auto joined = link.run([&](transaction& work) {
    // The predecessor still has outcomes to record under its leases, which
    // others could take as soon as the history is decided.
    if (predecessor_)
      work.exec_params0("update postrider.partition "
                        "set expires_at = now() + $2::int8 * interval '1 ms' "
                        "where owner = $1::uuid",
                        to_string(predecessor_->options_.node),
                        options_.lease.count());
    return work.exec(fmt::format(
        "select clock_timestamp() as seen_at, h.decided_at >= now() as fresh, "
        "{} from postrider.join_history('{}', {}, {}, {}, {}, {}, "
        "to_timestamp({} / 1000.0)) h",
        history_columns, to_string(options_.witness), beats,
        options_.lease.count(), server_literals(where.known->current()), report,
        earlier_.sequence_offset + earlier_.last_delivery,
        earlier_.noticed_ms));
  });
  predecessor_.reset();
  {
    const std::lock_guard lock{mutex_};
    is_news_ = is_news_ || joined[0]["fresh"].as<bool>(true);
  }
  adopt(read_history(joined[0]), beats, joined[0]["seen_at"].c_str());
}

void history_watch::verify(
    const server_identity& server,
    const std::function<bool(const std::string&)>& finds_row) {
  std::unique_lock lock{mutex_};
  if (!current_)
    return;
  const auto sql = "select where " + continues_sql(server);
  lock.unlock();
  if (!finds_row(sql))
    end();
  if (ended_)
    throw history_changed_error();
}

void history_watch::confirm(session& link, const known_server& server,
                            bool leaving) {
  if (ended_ || !current())
    return;
  std::int64_t beats = 0;
  // Inside the job, since connecting can change the server.
  const auto marked = link.run([&](transaction& work) {
    std::unique_lock lock{mutex_};
    beats = beats_ + 1;
    if (!unconfirmed_.event && unconfirmed_.delivery == 0
        && unconfirmed_.numbers.empty())
      unconfirmed_ = std::exchange(recent_, {});
    const auto sql = fmt::format(
        fmt::runtime(write_marker_sql), beats,
        leaving ? 0 : options_.lease.count(), to_string(options_.witness),
        beats_, continues_sql(server.current()), history_columns);
    lock.unlock();
    return work.exec(sql);
  });
  if (marked.empty())
    return end();
  adopt(read_history(marked[0]), beats, marked[0]["seen_at"].c_str());
}

void history_watch::adopt(const history& found, std::int64_t beats,
                          std::string seen_at) {
  std::unique_lock lock{mutex_};
  // Another history began during the statement; the next check ends this one.
  if (current_ && current_->id != found.id)
    return;
  current_ = found;
  beats_ = beats;
  seen_at_ = std::move(seen_at);
  unconfirmed_ = {};
  if (!found.is_decided() || decided_)
    return;
  sequence_offset_ = found.sequence_offset;
  last_delivery_ = found.last_delivery;
  decided_ = true;
  const bool report = is_news_ && found.cause != "install";
  lock.unlock();
  if (report)
    options_.decided(found);
}

void history_watch::end() {
  if (!ended_.exchange(true))
    options_.ended();
}

void history_watch::note_event(const uuid& accepted) {
  const std::lock_guard lock{mutex_};
  recent_.event = accepted;
}

void history_watch::note_delivery(const delivery& read) {
  const std::lock_guard lock{mutex_};
  if (read.id <= recent_.delivery)
    return;
  recent_.delivery = read.id;
  recent_.delivery_event = read.event;
}

void history_watch::note_number(std::int64_t scope, std::int64_t stream,
                                std::int64_t last) {
  const std::lock_guard lock{mutex_};
  recent_.numbers.push_back({scope, stream, last});
  if (recent_.numbers.size() > most_numbers)
    recent_.numbers.pop_front();
}

std::optional<history> history_watch::current() const {
  const std::lock_guard lock{mutex_};
  return current_;
}

} // namespace postrider::store
