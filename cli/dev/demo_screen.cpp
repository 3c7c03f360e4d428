#include "cli/dev/demo_screen.hpp"

#include <fmt/format.h>

#include <cstdio>
#include <utility>

#include <unistd.h>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr int block_height = 6;
constexpr std::uint64_t lines_per_link = 12;

std::string milliseconds_of(std::chrono::microseconds time) {
  return fmt::format("{:.1f} ms", static_cast<double>(time.count()) / 1000);
}

std::string order_word(const ledger_totals& now) {
  return now.out_of_order == 0
             ? std::string{"yes"}
             : fmt::format("NO, {} out of order", now.out_of_order);
}

std::string signature_word(const ledger_totals& now) {
  return now.badly_signed == 0 ? std::string{"all good"}
                               : fmt::format("{} WRONG", now.badly_signed);
}

std::string block(const screen_facts& now, double rate) {
  const auto& t = now.totals;
  return fmt::format(
      "  running      {:>10} s    {:.0f} deliveries/s\n"
      "  accepted     {:>10} events, {} deliveries\n"
      "  delivered    {:>10}      retried {}   pending {}\n"
      "  ordering     {:>10}      signatures {}\n"
      "  latency      {:>10} p50  {} p99\n"
      "  your events  {:>10} deliveries{}\n",
      now.running.count(), rate, t.accepted, t.expected, t.delivered, t.retried,
      t.pending(), order_word(t), signature_word(t), milliseconds_of(t.p50),
      milliseconds_of(t.p99), now.foreign,
      now.trouble.empty()
          ? ""
          : fmt::format("   resent {}: {:.60}", now.resent, now.trouble));
}

std::string failure_lines(const demo_result& end) {
  std::string lines;
  const auto add = [&](const std::string& reason) {
    lines += fmt::format("  FAILED       {}\n", reason);
  };
  if (!end.all_accepted)
    add("the API did not accept every generated event in time");
  if (end.totals.pending() != 0)
    add(fmt::format("{} of {} undelivered", end.totals.pending(),
                    end.totals.expected));
  if (end.pending != 0)
    add(fmt::format("{} still queued, retrying or held; --drain sets the wait",
                    end.pending));
  if (!end.clean_shutdown)
    add("the node did not shut down gracefully");
  return lines;
}

} // namespace

demo_screen::demo_screen(std::string dashboard_link)
    : dashboard_link_{std::move(dashboard_link)},
      terminal_{::isatty(STDOUT_FILENO) == 1},
      last_{std::chrono::steady_clock::now()} {}

void demo_screen::show(const screen_facts& now) {
  const auto moment = std::chrono::steady_clock::now();
  const auto passed = moment - last_;
  if (passed < (terminal_ ? 500ms : 5000ms))
    return;
  const auto rate =
      static_cast<double>(now.totals.delivered - before_.delivered)
      / std::chrono::duration<double>(passed).count();
  if (terminal_) {
    // Back to the block's first line, then clear to the end of the screen.
    if (updates_ > 0)
      fmt::print("\x1b[{}A\x1b[J", block_height);
    else // outside the block: it may wrap, and redrawing would unselect it
      fmt::print("  dashboard    {}\n", dashboard_link_);
    fmt::print("{}", block(now, rate));
  } else {
    const auto& t = now.totals;
    fmt::print("{:>4} s  accepted {}  delivered {}  retried {}  pending {}  "
               "in order: {}  signatures: {}  p50 {}  p99 {}\n",
               now.running.count(), t.accepted, t.delivered, t.retried,
               t.pending(), order_word(t), signature_word(t),
               milliseconds_of(t.p50), milliseconds_of(t.p99));
    if (!now.trouble.empty())
      fmt::print("        resent {}: {}\n", now.resent, now.trouble);
    if ((updates_ + 1) % lines_per_link == 0)
      fmt::print("        dashboard {}\n", dashboard_link_);
  }
  ++updates_;
  std::fflush(stdout);
  last_ = moment;
  before_ = now.totals;
}

std::string final_report(const demo_result& end) {
  const auto& t = end.totals;
  return fmt::format(
      "\nreport\n"
      "  accepted     {} events, {} deliveries\n"
      "  delivered    {}{}\n"
      "  attempts     {} first, {} retries\n"
      "  duplicates   {}\n"
      "  in order     {}\n"
      "  signatures   {}\n"
      "  latency      p50 {}, p99 {} from sending to the first attempt\n{}",
      t.accepted, t.expected, t.delivered,
      end.all_delivered() ? ", nothing lost" : "", t.first, t.retried,
      t.duplicates, order_word(t), signature_word(t), milliseconds_of(t.p50),
      milliseconds_of(t.p99), failure_lines(end));
}

} // namespace postrider::app
