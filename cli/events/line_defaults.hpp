#pragma once

#include "cli/events/send_options.hpp"

#include <string>
#include <vector>

namespace postrider::app {

/// The fields that the options of `send --ndjson` add to lines without them.
class line_defaults {
public:
  explicit line_defaults(const send_options& options);

  /// The event of a line; throws `failure` unless it is a JSON object.
  std::string complete(std::string_view line, std::uint64_t number);
  /// Warns about options that every line has overridden.
  void warn_of_unused() const;

private:
  struct field {
    std::string option;
    std::string name;
    std::string json; ///< `"name":value`
    bool used = false;
  };

  const send_options& options_;
  std::vector<field> fields_;
};

} // namespace postrider::app
