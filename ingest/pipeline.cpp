#include "ingest/pipeline.hpp"

#include "ingest/daily_bytes.hpp"
#include "ingest/ingest_spans.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <chrono>
#include <utility>

namespace postrider {

namespace {

api::validating_ingest without_validation(ingest_fn commit) {
  return {[commit = std::move(commit)](std::vector<new_event> events,
                                       ingest_callback done,
                                       const api::resume_fn&) {
            commit(std::move(events), std::move(done));
          },
          [] {}};
}

} // namespace

ingest_pipeline::ingest_pipeline(ingest_fn commit, query_fn query,
                                 std::shared_ptr<tracing::tracer> tracer)
    : query_{std::move(query)},
      tracer_{std::move(tracer)},
      validated_{query_ ? api::with_judged_events(std::move(commit), query_)
                        : without_validation(std::move(commit))} {}

void ingest_pipeline::configure(double events_per_second,
                                std::int64_t daily_bytes) {
  rates_.configure(events_per_second);
  days_.configure(daily_bytes);
}

intake_limits::answer ingest_pipeline::admit(const std::string& tenant) {
  const auto now = intake_limits::time_point::clock::now();
  refresh_limits(now);
  return rates_.take(tenant, now);
}

bool ingest_pipeline::knows_limits(intake_limits::time_point since) {
  const bool is_known = !query_ || usage_read_at_.load() >= since;
  refresh_limits(intake_limits::time_point::clock::now(), !is_known);
  return is_known;
}

/// In the background, and only while events arrive or a source runs.
void ingest_pipeline::refresh_limits(intake_limits::time_point now,
                                     bool with_usage) {
  constexpr std::chrono::seconds interval{5};
  if (!query_ || (now < refresh_at_.load() && !with_usage)
      || refreshing_.exchange(true))
    return;
  refresh_at_ = now + interval;
  const auto self = shared_from_this();
  query_(
      {.tenant = "", .first = true},
      [self, now, with_usage](store::catalog& db) {
        auto own = store::read_intake_limits(db, with_usage);
        self->rates_.override(std::move(own.ingest_rates));
        self->days_.override(std::move(own.daily_bytes));
        self->days_.correct(own.recreated);
        self->months_.load(own.events_this_month,
                           intake_limits::time_point::clock::now());
        self->months_.override(std::move(own.monthly_events));
        if (with_usage) {
          self->days_.load(own.bytes_today,
                           intake_limits::time_point::clock::now());
          self->usage_read_at_ = now;
        }
        self->end_refresh({});
      },
      // The previous limits stay in effect.
      [self](const store::error& error) { self->end_refresh(error.what()); });
}

void ingest_pipeline::end_refresh(std::string error) {
  const std::lock_guard lock{limits_error_mutex_};
  limits_error_ = std::move(error);
  refreshing_ = false;
}

std::string ingest_pipeline::limits_error() {
  const std::lock_guard lock{limits_error_mutex_};
  return limits_error_;
}

void ingest_pipeline::submit(std::vector<new_event> events,
                             ingest_callback done,
                             const api::resume_fn& resume) {
  refresh_limits(intake_limits::time_point::clock::now());
  if (tracer_)
    done = trace_ingest(tracer_, events, std::move(done));
  if (!days_.limited() && !months_.limited())
    return validated_.submit(std::move(events), std::move(done), resume);
  auto all = quota_use::count_all(days_, months_, std::move(events));
  if (all.taken.empty())
    return done({ingest_status::stored, std::move(all.results)});
  auto taken = std::move(all.taken);
  validated_.submit(
      std::move(taken),
      [of = shared_from_this(), all = std::move(all),
       done = std::move(done)](ingest_answer said) mutable {
        quota_use::give_back(of->days_, of->months_, all.portions, said);
        if (said.what == ingest_status::stored) {
          quota_use::merge(all.results, std::move(said.results));
          said.results = std::move(all.results);
        }
        done(std::move(said));
      },
      resume);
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
