#pragma once

#include "cli/client/failure.hpp"
#include "node/embedded/embedded_postgres.hpp"
#include "node/node_config.hpp"
#include "node/process/exit_code.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace postrider::app {

/// The configuration of a command that connects to the database itself.
/// `embedded` is the folder of a running `serve --embedded`, or empty.
inline node_sources database_sources(const std::string& file,
                                     const std::vector<std::string>& settings,
                                     const std::string& embedded) {
  node_sources out{{file, config::process_environment(), settings}, {}, {}};
  if (embedded.empty())
    return out;
  if (!std::filesystem::exists(embedded + "/data/postmaster.pid"))
    throw failure{exit_unreachable,
                  "no node is running with --embedded " + embedded};
  out.embedded = embedded;
  out.embedded_url = embedded_url(embedded);
  return out;
}

} // namespace postrider::app
