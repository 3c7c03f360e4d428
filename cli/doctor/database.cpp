#include "cli/doctor/database.hpp"

#include "cli/doctor/disk_checks.hpp"
#include "store/error.hpp"
#include "store/history/history.hpp"
#include "store/maintenance/database_facts.hpp"
#include "store/maintenance/resealing.hpp"
#include "store/migrate/migrator.hpp"
#include "store/secrets/sealing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr int oldest_version = 150'000;

check_result check_version(const store::database_facts& found) {
  check_result out{"version", verdict::ok,
                   fmt::format("PostgreSQL {}", found.version)};
  if (found.version_number < oldest_version) {
    out.what = verdict::fail;
    out.hint = "PostgreSQL 15 or newer is needed";
  }
  return out;
}

check_result check_clock(const store::database_facts& found) {
  check_result out{"clock", verdict::ok,
                   fmt::format("the database is {} ms {}",
                               std::chrono::abs(found.ahead).count(),
                               found.ahead < 0ms ? "behind" : "ahead")};
  const auto skew = std::chrono::abs(found.ahead);
  if (skew <= 1s)
    return out;
  // Receivers compare webhook-timestamp with their own clock.
  out.what = skew > 60s ? verdict::fail : verdict::warn;
  out.hint =
      "synchronize both clocks with NTP: receivers reject stale signatures";
  return out;
}

check_result check_settings(const store::database_facts& found) {
  check_result out{"settings", verdict::ok, "durable"};
  if (found.read_only)
    return {"settings", verdict::fail, "the database is read-only",
            "point storage.url at the primary"};
  if (found.unsafe.empty())
    return out;
  return {"settings", verdict::fail,
          fmt::format("{}", fmt::join(found.unsafe, ", ")),
          "an accepted event could be lost: set them to on"};
}

check_result check_workers(const std::vector<std::string>& problems) {
  if (problems.empty())
    return {"workers", verdict::ok, "all Citus workers are reachable"};
  return {"workers", verdict::fail,
          fmt::format("{}", fmt::join(problems, "; ")),
          "nodes need every Citus worker"};
}

check_result check_connections(const store::database_facts& found) {
  check_result out{
      "connections", verdict::ok,
      fmt::format("{} of {}", found.connections, found.max_connections)};
  if (found.max_connections - found.connections < 20) {
    out.what = verdict::warn;
    out.hint = "a node needs about 18 connections: raise max_connections";
  }
  return out;
}

check_result check_rights(const store::database_facts& found) {
  if (found.missing_rights.empty())
    return {"rights", verdict::ok, "all required privileges granted"};
  return {"rights", verdict::fail,
          fmt::format("missing: {}", fmt::join(found.missing_rights, ", ")),
          "connect as the role that ran postrider migrate up"};
}

check_result check_grants(const store::database_facts& found) {
  if (found.grant_repairs.empty())
    return {"grants", verdict::ok, "only granted roles can publish"};
  return {"grants", verdict::fail,
          fmt::format("{} to repair, starting with: {}",
                      found.grant_repairs.size(), found.grant_repairs.front()),
          "postrider migrate up"};
}

check_result check_migrations(const std::string& url) {
  const auto all = store::migrator{url}.status();
  const auto missing = std::count_if(
      all.begin(), all.end(), [](const auto& one) { return !one.applied; });
  if (missing == 0)
    return {"migrations", verdict::ok, fmt::format("all {}", all.size())};
  return {"migrations", verdict::fail,
          fmt::format("{} of {} are missing", missing, all.size()),
          "postrider migrate up"};
}

check_result check_batch_form(const std::string& url) {
  if (store::migrator{url}.publish_batch_form() != store::batch_form::single)
    return {"publish_batch", verdict::ok, "has its 0.2.0 form"};
  return {"publish_batch", verdict::warn,
          std::string{store::single_form_finding},
          std::string{store::single_form_advice}};
}

check_result check_history(const std::string& url) {
  const auto since = std::chrono::system_clock::now() - std::chrono::days{1};
  for (const auto& one : store::list_histories(url))
    if (one.cause != "install" && one.outcome != "intact"
        && std::chrono::milliseconds{one.noticed_ms} > since.time_since_epoch())
      return {"history", verdict::warn,
              fmt::format("{} at {}: events after {} may be missing", one.cause,
                          one.noticed_at, one.missing_from),
              "postrider history list; see docs/failover.md"};
  return {"history", verdict::ok, "no loss noticed in the last 24 hours"};
}

check_result check_partitions(const store::database_facts& found,
                              bool ddl_held) {
  const auto days = found.days_ahead.value_or(-1);
  check_result out{"partitions", verdict::ok,
                   fmt::format("{} days ahead", days)};
  if (ddl_held)
    out.found += "; retention.hold_ddl is on";
  if (days > (ddl_held ? 3 : 0))
    return out;
  if (days < 1)
    out.found = days < 0 ? "none for today" : "none for tomorrow";
  out.what = days < 0 ? verdict::fail : verdict::warn;
  out.hint = ddl_held
                 ? "turn retention.hold_ddl off, or run select "
                   "postrider.make_partitions(30)"
                 : "a running node creates them: start one, or check its log";
  return out;
}

/// Days beyond the one that may be dropped next.
int behind(std::optional<int> oldest, std::chrono::milliseconds kept) {
  if (!oldest || kept == 0ms)
    return 0;
  const auto days = std::chrono::ceil<std::chrono::days>(kept);
  return *oldest - static_cast<int>(days.count()) - 1;
}

check_result check_retention(const store::database_facts& found,
                             const retention_rules& kept) {
  // A delivery ends within some days, and may then be a dead letter.
  const auto letters =
      kept.dead_letters == 0ms ? 0ms : kept.dead_letters + std::chrono::days{4};
  const auto events =
      behind(found.oldest_whole_event_day, longer(kept.events, letters));
  const auto attempts = behind(found.oldest_attempt_day, attempts_kept(kept));
  check_result out{
      "retention", verdict::ok,
      fmt::format("age of the oldest partition in days: events {}, attempts {}",
                  found.oldest_event_day.value_or(0),
                  found.oldest_attempt_day.value_or(0))};
  if (events <= 0 && attempts <= 0)
    return out;
  out.what = verdict::warn;
  out.hint =
      events > attempts
          ? "a pending delivery or dead letter needs them, or retention is "
            "failing: check the janitor log entries"
          : "retention is not dropping them: check the janitor log entries";
  return out;
}

} // namespace

check_results check_database(const std::string& url,
                             const retention_rules& kept) {
  check_results out;
  try {
    const auto found = store::facts_of(url);
    out.push_back({"database", verdict::ok, "reachable"});
    out.push_back(check_version(found));
    if (found.worker_problems)
      out.push_back(check_workers(*found.worker_problems));
    out.push_back(check_clock(found));
    out.push_back(check_settings(found));
    out.push_back(check_connections(found));
    out.push_back(check_migrations(url));
    const bool is_migrated = out.back().what == verdict::ok;
    if (is_migrated)
      out.push_back(check_batch_form(url));
    if (!found.has_schema)
      return out;
    out.push_back(check_rights(found));
    out.push_back(check_grants(found));
    out.push_back(check_partitions(found, kept.hold_ddl));
    out.push_back(check_retention(found, kept));
    if (is_migrated && found.missing_rights.empty()) {
      out.push_back(check_history(url));
      for (auto& one : check_disk(url, kept))
        out.push_back(std::move(one));
    }
  } catch (const store::error& fault) {
    out.push_back({"database", verdict::fail, fault.what(),
                   fault.is_outage()
                       ? "check storage.url and that the server is running"
                       : "check storage.url and the privileges of its role"});
  }
  return out;
}

check_result check_master_keys(const std::string& url,
                               const std::string& keys) {
  check_result out{"master keys", verdict::ok, ""};
  try {
    std::int64_t all = 0;
    std::int64_t missing = 0;
    std::int64_t older = 0;
    for (const auto& one : store::sealing_keys(url, store::box_of(keys))) {
      all += one.secrets;
      missing += one.at_hand ? 0 : one.secrets;
      older += one.at_hand && !one.seals ? one.secrets : 0;
    }
    out.found = fmt::format("decrypt {} of {} secrets", all - missing, all);
    if (missing > 0) {
      out.what = verdict::fail;
      out.hint = "add the key that encrypted the others to "
                 "storage.secret_key_file: postrider secrets status";
    } else if (older > 0) {
      out.what = verdict::warn;
      out.found += fmt::format(", {} with an older key", older);
      out.hint = "postrider secrets reseal";
    }
  } catch (const store::error& fault) {
    out.what = verdict::fail;
    out.found = fault.what();
  }
  return out;
}

} // namespace postrider::app
