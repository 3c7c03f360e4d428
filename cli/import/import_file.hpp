#pragma once

#include "cli/import/import_report.hpp"

#include <vector>

namespace postrider::app {

struct file_import_options : import_options {
  std::string file; ///< `-` is standard input
  std::string tenant;
  std::string types;
  std::string profile;
  std::vector<std::string> renamed; ///< each `COLUMN=FIELD`
  std::vector<std::string> ignored;
  bool backslash_escapes = false;
};

/// `postrider import endpoints`.
int import_file(const file_import_options& options);

} // namespace postrider::app
