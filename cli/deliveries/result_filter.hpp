#pragma once

#include "cli/client/api_session.hpp"

#include <CLI/CLI.hpp>

#include <string>

namespace postrider::app {

/// What an attempt came to, as lists are narrowed by it.
struct result_filter {
  std::string code;  ///< 503, or 5xx
  std::string error; ///< one word

  void add_to(query_text& query) const;
};

/// `--code CODE` and `--error WORD`.
void add_result_options(CLI::App& command, result_filter& into);

/// `--reason REASON`, one of those for which deliveries are given up.
void add_reason_option(CLI::App& command, std::string& into);

/// `--type TYPE`, of the event.
void add_type_option(CLI::App& command, std::string& into);

} // namespace postrider::app
