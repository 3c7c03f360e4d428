#include "bench/load/scenarios/relay/queue_check.hpp"

#include "bench/load/producer/payload.hpp"
#include "bench/load/receiver/arrival_fault.hpp"

#include <fmt/format.h>

#include <chrono>

namespace postrider::app {

namespace {

using queued_message = targets::rabbitmq::bench_client::message;

bool is_signed_by(const signing_key& key, const queued_message& message) {
  const auto header = [&](std::string_view name) {
    const auto found = message.headers.find(name);
    return found == message.headers.end() ? std::string_view{} : found->second;
  };
  const auto now = std::chrono::floor<std::chrono::seconds>(
      std::chrono::system_clock::now());
  return verify_signature(
      key, header("webhook-id"), header("webhook-timestamp"),
      header("webhook-signature"), message.body, now, std::chrono::hours{24});
}

} // namespace

void check_queue(bench_stage& stage, targets::rabbitmq::bench_client& client,
                 const expected_messages& expected, bench_report& report,
                 bench_phase& phase) {
  const auto& options = stage.options();
  arrival_ledger ledger{expected.streams};
  fault_injector faults{options.fault, options.seed};
  std::uint64_t read = 0;
  std::uint64_t transient = 0;
  client.drain_queue(expected.queue, [&](const queued_message& message) {
    if (++read % 1000 == 0)
      stage.pause(std::chrono::milliseconds{0});
    const auto mark = read_payload(message.body);
    if (!mark || mark->number >= expected.count)
      return ledger.foreign();
    transient += message.persistent ? 0 : 1;
    if (expected.key && options.verify_every != 0
        && read % options.verify_every == 0)
      ledger.signature(is_signed_by(*expected.key, message)
                       && !faults.forges());
    faults.pass({.endpoint = mark->number % expected.streams,
                 .number = mark->number,
                 .sequence = static_cast<std::int64_t>(mark->number)},
                [&](const bench_arrival& one) { ledger.arrived(one); });
  });
  const auto& seen = ledger.totals();
  const auto forbid = [&](std::uint64_t count, const char* what) {
    if (count > 0)
      report.faults.push_back(fmt::format(
          "{}: {} of {} messages {}", phase.name, count, expected.count, what));
  };
  forbid(expected.count - seen.unique, "are missing from the queue");
  forbid(seen.duplicates, "are in the queue more than once");
  forbid(seen.inversions, "are out of order");
  forbid(seen.forged, "have an invalid signature");
  forbid(seen.foreign, "do not belong to this run");
  forbid(transient, "are not persistent");
  phase.facts = {{"unique", seen.unique},
                 {"duplicates", seen.duplicates},
                 {"out_of_order", seen.inversions},
                 {"verified", seen.verified}};
}

} // namespace postrider::app
