#pragma once

#include "cli/client/client_options.hpp"

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace postrider::app {

struct drain_to_options {
  std::string to;
  std::vector<std::string> target;
  std::string auth_file;
  std::string tenant;
  std::string embedded;
  std::vector<std::string> settings;
  bool dry_run = false;
};

/// Adds `--to`, which it returns, and the options that need it.
CLI::Option* add_drain_to_options(CLI::App& command, drain_to_options& into);

/// Hands the open deliveries to a broker; returns the exit code.
int drain_to(const client_options& common, const drain_to_options& given);

} // namespace postrider::app
