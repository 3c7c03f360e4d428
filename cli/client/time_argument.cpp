#include "cli/client/time_argument.hpp"

#include "api/common/rfc3339.hpp"
#include "cli/client/failure.hpp"
#include "cli/options.hpp"
#include "core/retry/retry.hpp"
#include "core/timestamp.hpp"

#include <fmt/format.h>

#include <chrono>

namespace postrider::app {

std::string time_argument(const std::string& option, const std::string& text) {
  if (text.empty())
    return {};
  if (const auto time = api::parse_rfc3339(text))
    return api::to_rfc3339(*time);
  const auto ago = parse_duration(text, max_age);
  if (!ago)
    throw failure{exit_usage,
                  fmt::format("{}: \"{}\" is not a valid time: it {}; or use "
                              "an age up to 3650d (15m, 24h)",
                              option, text, timestamp_error(text))};
  return api::to_rfc3339(
      std::chrono::time_point_cast<std::chrono::milliseconds>(
          std::chrono::system_clock::now() - *ago));
}

} // namespace postrider::app
