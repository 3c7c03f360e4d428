#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/accepted_statuses.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/matching_days.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/deliveries/scheduled.hpp"
#include "store/catalog/endpoints/type_pattern.hpp"
#include "store/catalog/events/event_days.hpp"
#include "store/queue/attempt_days.hpp"
#include "store/queue/packs.hpp"
#include "store/queue/time_windows.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

// By a filter that has no index, so many are looked at in one go, and as often
// as there is time.
constexpr int looked_at = 5'000;
constexpr std::chrono::milliseconds attempts_patience{250};

// Far above what any policy and any number of retries by hand come to.
constexpr int most_attempts = 1'000;

const std::string columns =
    "x.delivery, x.partition, x.event, e.public_id as endpoint, e.tenant, "
    "x.number, x.sent, x.outcome, x.status, x.error, x.final, x.reason, "
    "x.response, x.node, x.duration_ms, "
    "(select u.url from postrider.endpoint_url u "
    "where u.endpoint = x.endpoint and u.version <= x.endpoint_version "
    "order by u.version desc limit 1) as url, "
    "postrider.epoch_ms(x.started_at) as started_at, "
    "postrider.epoch_ms(x.at) as ended_at, "
    "(extract(epoch from x.at) * 1000000)::int8 as at, "
    + scheduled_as_of("x", "delivery") + " as scheduled_as";

attempt_row read_attempt(catalog& db, const pqxx::row& row) {
  attempt_row out;
  out.event = id_of(row["event"]);
  out.delivery = {row["delivery"].as<std::int64_t>(),
                  static_cast<std::uint16_t>(row["partition"].as<int>()),
                  salt_of(out.event)};
  out.endpoint = id_of(row["endpoint"]);
  out.tenant = text_of(row["tenant"]);
  out.number = row["number"].as<int>();
  out.sent = row["sent"].as<bool>();
  out.started_at = time_of(row["started_at"]);
  out.ended_at = time_of(row["ended_at"]);
  out.duration = std::chrono::milliseconds{row["duration_ms"].as<int>()};
  out.outcome = text_of(row["outcome"]);
  out.status = optional_int_of(row["status"]);
  out.error = text_of(row["error"]);
  out.final = row["final"].as<bool>();
  if (!row["reason"].is_null())
    out.reason = reason_of(row["reason"]);
  out.response = text_of(row["response"]);
  if (!db.state().by.portal_link) // host names are not for customers
    out.node = text_of(row["node"]);
  out.url = text_of(row["url"]);
  out.scheduled_as = row["scheduled_as"].as<std::int64_t>(0);
  return out;
}

// The latest of them. What did not succeed is rare and has indexes of its own,
// by time and by endpoint. What succeeded is found by time, or by its endpoint
// (all of it is final), whichever promises to be the shorter walk.
class attempt_list {
public:
  /// `endpoint` is the key of the filter's: the planner has to see the value,
  /// to know a busy one from a rare one.
  attempt_list(const attempt_filter& filter, bool status_is_failure,
               const std::optional<std::int64_t>& endpoint,
               const std::optional<attempt_key>& before, int limit) {
    const bool loose = filter.tenant || filter.status || filter.error
                       || filter.reason || filter.type || filter.channel;
    const auto looked = bind(loose ? looked_at : limit) + "::int4";
    std::string where = "true";
    if (endpoint)
      where += fmt::format(" and a.endpoint = {}::int8", bind(*endpoint));
    if (filter.since)
      where += " and a.at >= " + moment(*filter.since);
    if (filter.until)
      where += " and a.at < " + moment(*filter.until);
    if (before) {
      const auto at = fmt::format(
          "timestamptz 'epoch' + {}::int8 * interval '1 us'", bind(before->at));
      where +=
          fmt::format(" and a.at <= {0} and (a.at, a.delivery, a.number) < "
                      "({0}, {1}::int8, {2}::int8)",
                      at, bind(before->delivery), bind(before->number));
    }
    const std::string table =
        filter.event ? of_event(*filter.event) : "postrider.attempt";
    std::string source;
    const auto add = [&](const std::string& which) {
      source += fmt::format(
          "{}(select {} from {} a where {} and {} /*days: a.at */ "
          "order by a.at desc, a.delivery desc, a.number desc limit {})",
          source.empty() ? "" : " union all ", packs::attempt_columns, table,
          which, where, looked);
    };
    const auto add_with_packs = [&](const std::string& which) {
      add(which);
      if (!filter.event)
        source += " union all "
                  + packs::leading(packs::attempt_columns, "a", where,
                                   "at desc", looked);
    };
    const bool failed = filter.error || filter.reason || status_is_failure;
    if (failed && !filter.outcome)
      add("a.outcome <> 'succeeded'");
    else if (!filter.outcome && !endpoint)
      add_with_packs("true");
    else if (!filter.outcome || *filter.outcome == "succeeded")
      add_with_packs("a.outcome = 'succeeded' and a.final");
    if (filter.outcome && *filter.outcome != "succeeded")
      add("a.outcome <> 'succeeded' and a.outcome = " + bind(*filter.outcome));
    else if (!filter.outcome && endpoint && !failed)
      add("a.outcome <> 'succeeded'");
    const auto all = fmt::format("(select u.* from ({}) u order by u.at desc, "
                                 "u.delivery desc, u.number desc limit {}) x",
                                 source, looked);
    if (loose) {
      last_sql_ = fmt::format(
          "select (extract(epoch from x.at) * 1000000)::int8, x.delivery, "
          "x.number from {} order by x.at desc, x.delivery desc, "
          "x.number desc offset {} - 1",
          all, looked);
      last_values_ = values_;
    }
    const auto rows = loose ? bind(limit) + "::int4" : looked;
    // Without statistics, a plain join could filter all attempts once for each
    // endpoint of the tenant.
    sql_ = fmt::format("select {} from {} cross join lateral ("
                       "select public_id, tenant from postrider.endpoint "
                       "where id = x.endpoint offset 0) e {}"
                       "order by x.at desc, x.delivery desc, x.number desc "
                       "limit {}",
                       columns, all, loosely(filter), rows);
  }

  pqxx::result run(transaction& work, const day_set& days) const {
    walk_only(work);
    return work.exec_params(days.narrow_with_events(sql_),
                            pqxx::prepare::make_dynamic_params(values_));
  }

  /// Where the next look begins after one that found too little; nothing when
  /// there is no more to look at.
  std::optional<attempt_key> last_looked_at(transaction& work,
                                            const day_set& days) const {
    if (last_sql_.empty())
      return std::nullopt;
    const auto rows =
        work.exec_params(days.narrow(last_sql_),
                         pqxx::prepare::make_dynamic_params(last_values_));
    if (rows.empty())
      return std::nullopt;
    return attempt_key{rows[0][0].as<std::int64_t>(),
                       rows[0][1].as<std::int64_t>(),
                       rows[0][2].as<std::int64_t>()};
  }

private:
  /// What no index has: looked for among those that one leads to.
  std::string loosely(const attempt_filter& filter) {
    std::string out = "where true ";
    if (filter.tenant)
      out += fmt::format("and e.tenant = {} ", bind(*filter.tenant));
    if (filter.status)
      out += fmt::format(
          "and coalesce(x.status, 0) between {}::int4 and {}::int4 ",
          bind(filter.status->first), bind(filter.status->last));
    if (filter.error)
      out += fmt::format(
          "and postrider.failure(case when x.outcome <> 'succeeded' "
          "then x.status end, x.error, x.reason) = {} ",
          bind(*filter.error));
    if (filter.reason)
      out += fmt::format("and x.reason = {} ", bind(*filter.reason));
    if (filter.type)
      out += "and " + event_fits_type("x.event", bind(*filter.type)) + " ";
    if (filter.channel)
      out += fmt::format("and postrider.event_has_channel(x.event, {}) ",
                         bind(*filter.channel));
    return out;
  }

  std::string bind(std::string value) {
    values_.push_back(std::move(value));
    return fmt::format("${}", values_.size());
  }
  // Those of one event are few: the first lie in a range of ids, those of a
  // replay are listed. `offset 0` keeps the planner from walking all attempts
  // by time in search of them.
  std::string of_event(const uuid& event) {
    const auto id = bind(to_string(event)) + "::uuid";
    const auto of = " from postrider.event where id = " + id + " limit 1)";
    return fmt::format(
        "(select * from {} f union all select * from {} l where l.event = {} "
        "offset 0)",
        packs::attempts_of_event(id, "(select first_delivery" + of,
                                 "(select last_delivery" + of),
        packs::attempts_among(
            "array(select delivery from postrider.replayed where event = " + id
            + ")"),
        id);
  }
  std::string bind(std::int64_t value) { return bind(std::to_string(value)); }
  std::string moment(time_ms when) {
    return fmt::format("timestamptz 'epoch' + {}::int8 * interval '1 ms'",
                       bind(when.time_since_epoch().count()));
  }

  std::string sql_;
  std::vector<std::string> values_;
  std::string last_sql_;
  std::vector<std::string> last_values_;
};

time_windows attempt_windows(transaction& work, const attempt_filter& filter,
                             const std::optional<attempt_key>& before) {
  auto until = filter.until;
  if (before) {
    // Other attempts can have the same time as the key.
    const time_ms after_key{std::chrono::milliseconds{before->at / 1000 + 1}};
    until = std::min(until.value_or(after_key), after_key);
  }
  const wanted_attempts wanted{.tenant = filter.tenant,
                               .endpoint = filter.endpoint,
                               .outcome = filter.outcome,
                               .status = filter.status,
                               .error = filter.error,
                               .reason = filter.reason};
  const auto find_days = [&work, wanted, type = filter.type] {
    auto start = type ? start_of_type(work, *type) : std::nullopt;
    // An attempt has the time at which its transaction began, by another clock.
    if (start)
      *start -= std::chrono::days{1};
    return days_with(work, wanted) & day_set::between(start, {});
  };
  return {find_days, filter.since, until};
}

} // namespace

std::vector<attempt_row> list_attempts(catalog& db, const delivery_ref& id) {
  const auto rows = db.state().link.run([&](transaction& work) {
    const auto key = current_ref(work, id);
    return work.exec_params(
        attempt_days::of_delivery(work, key.id)
            .narrow(
                fmt::format("select {} from {} x "
                            "join postrider.endpoint e on e.id = x.endpoint "
                            "where x.partition = $2::int2 "
                            "order by x.number, x.at limit $3",
                            columns, packs::attempts_of("$1::int8"))),
        key.id, int{key.partition}, most_attempts);
  });
  std::vector<attempt_row> out;
  for (const auto& row : rows) {
    if (auto one = read_attempt(db, row); one.delivery.salt == id.salt)
      out.push_back(std::move(one));
  }
  return out;
}

std::vector<attempt_row>
last_attempts(catalog& db, const std::vector<std::int64_t>& deliveries) {
  const auto rows = db.state().link.run([&](transaction& work) {
    walk_only(work);
    return work.exec_params(
        attempt_days::of_deliveries(work, deliveries)
            .narrow(fmt::format(
                "select {} from (select a.*, row_number() over ("
                "partition by a.delivery order by a.number desc) as age "
                "from {} a) x "
                "join postrider.endpoint e on e.id = x.endpoint "
                "where x.age <= 10 order by x.delivery, x.number",
                columns, packs::attempts_among("$1::int8[]"))),
        number_array(deliveries));
  });
  std::vector<attempt_row> out;
  for (const auto& row : rows)
    out.push_back(read_attempt(db, row));
  return out;
}

attempt_page list_attempts(catalog& db, const attempt_filter& filter,
                           const std::optional<attempt_key>& before,
                           int limit) {
  const auto most = bounded_limit(limit);
  const auto until = std::chrono::steady_clock::now() + attempts_patience;
  return db.state().link.run([&](transaction& work) {
    attempt_page out;
    std::optional<std::int64_t> endpoint;
    if (filter.endpoint) {
      const auto found = work.exec_params(
          "select id from postrider.endpoint where public_id = $1::uuid",
          to_string(*filter.endpoint));
      if (found.empty())
        return out;
      endpoint = found[0][0].as<std::int64_t>();
    }
    const bool status_is_failure =
        only_failures_have(work, filter.status, filter.tenant, filter.endpoint);
    out.next = before;
    auto window = attempt_windows(work, filter, before);
    for (;;) {
      const auto days = filter.event
                            ? attempt_days::of_events(work, {&*filter.event, 1})
                            : window.days();
      // One more than the page holds: whether there is a next one.
      const attempt_list list{filter, status_is_failure, endpoint, out.next,
                              most + 1 - static_cast<int>(out.rows.size())};
      for (const auto& row : list.run(work, days)) {
        if (std::ssize(out.rows) == most)
          return out;
        out.rows.push_back(read_attempt(db, row));
        const auto& last = out.rows.back();
        out.next = {row["at"].as<std::int64_t>(), last.delivery.id,
                    last.number};
      }
      if (const auto last = list.last_looked_at(work, days)) {
        out.next = last;
        if (std::chrono::steady_clock::now() >= until)
          return out;
      } else if (filter.event || !window.advance()) {
        return attempt_page{std::move(out.rows), std::nullopt};
      }
    }
  });
}

std::optional<attempt_row> find_attempt(catalog& db, const attempt_ref& id) {
  const auto rows = db.state().link.run([&](transaction& work) {
    return work.exec_params(
        attempt_days::of_delivery(work, id.delivery)
            .narrow(
                fmt::format("select {} from {} x "
                            "join postrider.endpoint e on e.id = x.endpoint "
                            "where x.number = $2::int2 order by x.at limit 2",
                            columns, packs::attempts_of("$1::int8"))),
        id.delivery, id.number);
  });
  for (const auto& row : rows) {
    // The salt tells a guess, or an id from before a backup was restored.
    if (auto one = read_attempt(db, row); one.delivery.salt == id.salt)
      return one;
  }
  return std::nullopt;
}

} // namespace postrider::store
