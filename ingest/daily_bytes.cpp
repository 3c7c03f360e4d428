#include "ingest/ingest_spans.hpp"
#include "ingest/pipeline.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <algorithm>
#include <utility>

namespace postrider {

namespace {

using status = ingest_result::status;

/// What was counted of one event when it came.
struct portion {
  std::string tenant;
  std::int64_t bytes = 0;
  bool monthly = false; ///< it counts towards `monthly_events`
};

/// A call's events, of which some may be refused.
struct counted {
  /// One for each event; those that are refused are done with.
  std::vector<ingest_result> results;
  std::vector<new_event> taken;  ///< the others, in order
  std::vector<portion> portions; ///< one for each of them; 0 bytes: no limit
};

counted count_all(daily_intake& days, daily_intake& months,
                  std::vector<new_event> events) {
  counted out;
  const auto now = daily_intake::time_point::clock::now();
  for (auto& event : events) {
    if (event.rule != batch_rule::independent
        && out.taken.size() < out.results.size()) {
      out.results.emplace_back().what = status::deferred;
      continue;
    }
    const auto bytes = std::ssize(event.payload);
    const auto got = days.take(event.tenant, bytes, now);
    auto& result = out.results.emplace_back();
    if (!got.granted) {
      result.what = status::over_quota;
      result.wait = got.next_in;
      continue;
    }
    const auto month = months.take(event.tenant, 1, now);
    if (!month.granted) {
      if (got.counted)
        days.give_back(event.tenant, bytes);
      result.what = status::over_quota;
      result.wait = month.next_in;
      result.monthly = true;
      continue;
    }
    out.portions.push_back(
        {event.tenant, got.counted ? bytes : 0, month.counted});
    out.taken.push_back(std::move(event));
  }
  return out;
}

/// Only what is stored counts: no repeat, and nothing that was refused.
void give_back(daily_intake& days, daily_intake& months,
               const std::vector<portion>& portions,
               const ingest_answer& said) {
  for (std::size_t i = 0; i < portions.size(); ++i) {
    if (said.what == ingest_status::stored
        && said.results[i].what == status::accepted)
      continue;
    if (portions[i].bytes > 0)
      days.give_back(portions[i].tenant, portions[i].bytes);
    if (portions[i].monthly)
      months.give_back(portions[i].tenant, 1);
  }
}

/// Puts the engine's results where the events stood.
void merge(std::vector<ingest_result>& all, std::vector<ingest_result> stored) {
  auto next = stored.begin();
  for (auto& one : all)
    if (one.what == status::accepted)
      one = std::move(*next++);
}

} // namespace

void ingest_pipeline::submit(std::vector<new_event> events,
                             ingest_callback done) {
  refresh_limits(intake_limits::time_point::clock::now());
  if (tracer_)
    done = trace_ingest(tracer_, events, std::move(done));
  if (!days_.limited() && !months_.limited())
    return validated_.submit(std::move(events), std::move(done));
  auto all = count_all(days_, months_, std::move(events));
  if (all.taken.empty())
    return done({ingest_status::stored, std::move(all.results)});
  auto taken = std::move(all.taken);
  validated_.submit(std::move(taken),
                    [of = shared_from_this(), all = std::move(all),
                     done = std::move(done)](ingest_answer said) mutable {
                      give_back(of->days_, of->months_, all.portions, said);
                      if (said.what == ingest_status::stored) {
                        merge(all.results, std::move(said.results));
                        said.results = std::move(all.results);
                      }
                      done(std::move(said));
                    });
}

void ingest_pipeline::share_counts() {
  using clock = daily_intake::time_point::clock;
  // Also while idle: a stale quota would turn a client away until midnight.
  if (days_.limited() || months_.limited())
    refresh_limits(clock::now());
  const auto exchange = [this](daily_intake& quota, auto add_to_sums) {
    auto told = quota.begin_exchange(clock::now());
    if (!told || !query_)
      return;
    const std::shared_ptr<daily_intake> of{shared_from_this(), &quota};
    query_(
        {.tenant = "", .first = true},
        [of, add_to_sums, told = *std::move(told)](store::catalog& db) {
          const auto heard = add_to_sums(db, told.fresh);
          of->end_exchange(told, heard, clock::now());
        },
        [of](const store::error&) { of->miss_exchange(); });
  };
  exchange(days_, store::add_daily_bytes);
  exchange(months_, store::add_monthly_events);
}

} // namespace postrider
