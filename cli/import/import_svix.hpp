#pragma once

#include "cli/import/import_report.hpp"

namespace postrider::app {

struct svix_import_options : import_options {
  std::string from;
  std::string from_token_file; ///< empty: the token is in SVIX_AUTH_TOKEN
  std::string from_ca_file;
  std::size_t concurrency = 8;
};

/// `postrider import svix`.
int import_svix(const svix_import_options& options);

} // namespace postrider::app
