#include "cli/import/import_run.hpp"

#include "api/api_client.hpp"
#include "api/imports/import_limits.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/import/json_parts.hpp"
#include "core/json/json_writer.hpp"

#include <fmt/format.h>

#include <thread>
#include <utility>

namespace postrider::app {

namespace {

// A node accepts 1 MiB with any configuration.
constexpr std::size_t max_import_bytes = 1'000'000;
constexpr int max_node_retries = 6;

bool node_asks_for_retry(const api_answer& answer) {
  return answer.status == 429 || (answer.status >= 502 && answer.status <= 504)
         || (answer.status == 409
             && json_member(answer.body, "code") == "tenant_cleanup");
}

} // namespace

import_run::import_run(const import_options& options)
    : options_{options}, node_{options}, report_{options} {
  send({});
}

int import_run::perform(const std::function<void()>& read) {
  try {
    read();
    flush();
  } catch (const failure& cause) {
    if (!has_sent_)
      throw;
    report_.finish(false);
    throw cause.with_note("the import is incomplete; it is safe to repeat");
  }
  return report_.finish(true);
}

void import_run::add(import_entry entry) {
  if (entry.item.size() > max_import_bytes)
    entry.errors.emplace_back("it exceeds 1 MB as JSON");
  // The request nests the item two levels deeper.
  else if (const auto fault = json_fault("[[" + entry.item + "]]");
           !fault.empty())
    entry.errors.push_back(fault);
  if (batch_bytes_ + entry.item.size() > max_import_bytes)
    flush();
  batch_bytes_ += entry.item.size();
  batch_.push_back(std::move(entry));
  if (batch_.size() == api::max_import_items)
    flush();
}

std::string import_run::send(const std::vector<import_entry>& batch) {
  api::json_writer out;
  out.begin_object().key("dry_run").boolean(options_.dry_run);
  out.key("update").boolean(options_.update).key("items").begin_array();
  for (const auto& entry : batch)
    if (entry.errors.empty())
      out.raw(entry.item);
  const auto body = out.end_array().end_object().take();
  for (int retries = 0;; ++retries) {
    auto answer = node_.ask("POST", "/v1/imports", body);
    if (answer.status == 200)
      return having("results", std::move(answer.body));
    if (answer.status == 404)
      throw failure_of(answer.status, answer.body)
          .with_note("imports need a node newer than 0.2.0");
    if (retries == max_node_retries || !node_asks_for_retry(answer))
      throw failure_of(answer.status, answer.body);
    std::this_thread::sleep_for(std::chrono::milliseconds{250 << retries});
  }
}

void import_run::flush() {
  auto batch = std::exchange(batch_, {});
  batch_bytes_ = 0;
  if (batch.empty())
    return;
  has_sent_ = true;
  const auto body = send(batch);
  const auto results = json_list(body, "results");
  auto next = results.begin();
  for (auto& entry : batch) {
    if (entry.errors.empty() && next == results.end())
      throw unexpected_response(200, body);
    record(entry, entry.errors.empty() ? (next++)->text : "{}");
  }
}

void import_run::apply_limits(import_entry& entry, std::string_view result) {
  const auto limits = json_list(result, "limits");
  for (const auto& limit : limits)
    if (planned_[json_member(limit.text, "key")]
        >= std::stoll(required_member(limit.text, "free")))
      return entry.errors.push_back(json_member(limit.text, "detail"));
  for (const auto& limit : limits)
    ++planned_[json_member(limit.text, "key")];
}

void import_run::record(import_entry& entry, std::string_view result) {
  for (auto& error : json_strings(result, "errors"))
    entry.errors.push_back(std::move(error));
  apply_limits(entry, result);
  if (!entry.errors.empty()) {
    report_.problem(entry.place, "rejected",
                    fmt::format("{}", fmt::join(entry.errors, "; ")));
    return report_.count(entry.kind, "rejected");
  }
  const auto outcome = required_member(result, "outcome");
  if (outcome == "differs")
    report_.problem(
        entry.place, outcome,
        fmt::format("{} (left as it is; --update overwrites it)",
                    fmt::join(json_strings(result, "differences"), ", ")));
  for (auto& setting : json_strings(result, "omitted"))
    entry.omitted.push_back(std::move(setting));
  const bool held = json_member(result, "held") == "true";
  for (const auto& setting : entry.omitted)
    report_.problem(entry.place, "omitted",
                    held ? setting + "; the endpoint starts paused" : setting);
  // A dry run finds a tenant missing again for each of its endpoints.
  if (json_member(result, "tenant_created") == "true"
      && new_tenants_.insert(json_member(result, "tenant")).second
      && entry.kind != "tenants")
    report_.count("tenants", "created");
  if (json_member(result, "secret_generated") == "true")
    report_.count_generated_secret();
  report_.count(entry.kind, outcome);
  if (entry.accepted)
    entry.accepted(result);
}

} // namespace postrider::app
