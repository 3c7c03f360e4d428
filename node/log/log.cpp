#include "node/log/log.hpp"

#include "core/metering.hpp"
#include "node/log/line_limit.hpp"
#include "node/log/log_line.hpp"
#include "node/log/log_writer.hpp"

#include <mutex>
#include <utility>

namespace postrider::app {

namespace {

using actors::level;

constexpr std::uint64_t lines_in_a_second = 50;
constexpr std::uint64_t failures_in_a_second = 10;

} // namespace

struct log::state {
  state(std::string_view lowest, std::string name, int file)
      : node{std::move(name)},
        least{std::make_shared<std::atomic<level>>(parse_level(lowest))},
        out{file} {}

  void write(level how, std::string_view component, std::string text,
             const actors::log_fields& about) {
    if (how != level::debug && !may_say(how, component, text)) {
      left_out.add();
      return;
    }
    lines[static_cast<std::size_t>(how)].add();
    out.write(log_line(std::chrono::system_clock::now(), how, node, component,
                       text, about));
  }

  bool may_say(level how, std::string_view component, std::string& text) {
    const std::lock_guard lock{mutex};
    // What is worse is not drowned by what is said often.
    auto& of = component == actors::delivery_component ? failures
               : how == level::info                    ? calm
                                                       : alarming;
    const auto verdict = of.judge(component, std::chrono::steady_clock::now());
    if (verdict.left_out > 0)
      text += " (" + std::to_string(verdict.left_out)
              + " similar lines suppressed)";
    return verdict.pass;
  }

  const std::string node;
  const std::shared_ptr<std::atomic<level>> least;
  std::array<count, 4> lines;
  count left_out;
  std::mutex mutex;
  line_limit calm{lines_in_a_second};
  line_limit alarming{lines_in_a_second};
  line_limit failures{failures_in_a_second};
  log_writer out;
};

log::log(std::string_view level, std::string node, int file)
    : state_{std::make_shared<state>(level, std::move(node), file)} {}

log::~log() = default;

actors::log_sink log::sink() const {
  return {state_->least, [to = state_](level how, std::string_view component,
                                       const std::string& text,
                                       const actors::log_fields& about) {
            to->write(how, component, text, about);
          }};
}

void log::use_level(std::string_view level) {
  *state_->least = parse_level(level);
}

log::tally log::counted() const {
  tally out;
  for (std::size_t i = 0; i < out.lines.size(); ++i)
    out.lines[i] = state_->lines[i].value();
  out.dropped = state_->out.dropped();
  out.left_out = state_->left_out.value();
  return out;
}

} // namespace postrider::app
