#pragma once

#include <fstream>
#include <sstream>
#include <string>

namespace postrider::testing {

/// The content of a file that `certificates` has written.
inline std::string pem_text(const std::string& file) {
  std::ostringstream all;
  all << std::ifstream{file}.rdbuf();
  return all.str();
}

} // namespace postrider::testing
