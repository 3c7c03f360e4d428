#include "cli/client/confirm.hpp"

#include "cli/client/failure.hpp"
#include "cli/client/printable.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

#include <iostream>

#include <unistd.h>

namespace postrider::app {

void check_expected(std::int64_t count, std::optional<std::int64_t> expected) {
  if (expected && *expected != count)
    throw failure{exit_refused,
                  fmt::format("found {}, expected {}: nothing was done\n"
                              "try: --expect {}, if that is right",
                              count, *expected, count)};
}

void confirm(const client_options& options, const std::string& what,
             std::int64_t count, std::optional<std::int64_t> expected) {
  check_expected(count, expected);
  const bool terminal = ::isatty(STDIN_FILENO) == 1
                        && ::isatty(STDERR_FILENO) == 1 && !options.no_input;
  if (terminal && !options.yes) {
    fmt::print(stderr, "{}? [y/N] ", printable(what, true));
    std::fflush(stderr);
    std::string answer;
    std::getline(std::cin, answer);
    answer = fold_case(trim_whitespace(answer));
    if (answer != "y" && answer != "yes")
      throw failure{exit_refused, "not confirmed: nothing was done"};
    return;
  }
  if (options.yes && (terminal || expected || count <= 1))
    return;
  throw failure{
      exit_refused,
      fmt::format("{}? Nothing was done.\ntry: --yes{} confirms it "
                  "without a terminal",
                  what, count > 1 ? fmt::format(" --expect {}", count) : "")};
}

} // namespace postrider::app
