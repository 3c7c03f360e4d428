#pragma once

#include "core/text/text_decoder.hpp"

#include <cstddef>
#include <functional>
#include <optional>
#include <stdexcept>
#include <string>

namespace postrider {

/// Why a file cannot be read. Contains neither its name nor its content.
struct input_error : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Reads a file or pipe that a user supplied. Everything throws `input_error`,
/// including input longer than `limit` bytes. Use one read method per file.
class input_file {
public:
  /// Standard input.
  input_file();
  explicit input_file(const std::string& path);
  ~input_file();
  input_file(const input_file&) = delete;
  input_file& operator=(const input_file&) = delete;

  /// The exact content.
  std::string read_bytes(std::size_t limit);
  /// The content as UTF-8 without byte order marks; line endings are kept.
  std::string read_text(std::size_t limit);
  /// The next line of that text, without its line feed. Calls `while_waiting`
  /// at least every 100 ms while a pipe has no data.
  std::optional<std::string>
  read_line(std::size_t limit, const std::function<void()>& while_waiting);

  bool world_readable() const;

private:
  std::string read_chunk(const std::function<void()>& while_waiting) const;
  bool fill_buffer(const std::function<void()>& while_waiting);

  int descriptor_;
  text_decoder decoder_;
  std::string buffer_;
  std::size_t consumed_ = 0;
  bool at_end_ = false;
  bool malformed_ = false;
};

/// The nonblank lines of `text`, trimmed and ended by line feeds. For formats
/// in which layout has no meaning: keys, PEM and header lists.
std::string normalize_lines(std::string_view text);

} // namespace postrider
