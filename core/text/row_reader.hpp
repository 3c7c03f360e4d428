#pragma once

#include "core/text/csv_reader.hpp"

#include <cstdint>
#include <string_view>

namespace postrider {

struct row_field {
  enum class form : std::uint8_t {
    null, ///< also an empty cell, `\N` and an unquoted `NULL`
    text,
    json ///< from NDJSON: any value but a string or null
  };

  std::string name;
  form kind = form::null;
  std::string value = {};
};

struct file_row {
  std::size_t line = 0;
  std::size_t last_line = 0;
  std::vector<row_field> fields = {};
  /// If set, there are no fields. Never quotes the input.
  std::string error = {};
};

/// Streams the rows of CSV with a header, or of NDJSON. Detects the format and
/// the delimiter, and skips what export tools put around the data.
class row_reader {
public:
  /// Nonblank lines that are searched for the header.
  static constexpr int max_title_lines = 20;

  struct options {
    /// Identifies the header by a column that it must have.
    std::function<bool(std::string_view name)> is_key_column;
    std::string missing_header; ///< the error if no line has that column
    std::function<void(const std::string&)> warn;
    bool backslash_escapes = false;
  };

  /// The lines may still contain carriage returns.
  row_reader(line_source lines, options how);

  /// Nothing at the end. Throws `input_error` if the format is not recognized.
  std::optional<file_row> next();

private:
  std::optional<std::string> next_line();
  void detect_format(const std::string& line);
  /// False for a line that holds no data.
  bool read_csv(std::string line, file_row& row);
  void read_ndjson(std::string line, file_row& row) const;
  void warn_once(bool& warned, const char* what) const;

  line_source lines_;
  options how_;
  std::string chunk_;
  std::size_t chunk_at_ = 0;
  std::size_t line_ = 0;
  int title_lines_ = 0;
  std::string delimiters_ = ",;\t|";
  csv_dialect dialect_;
  std::vector<std::string> header_;
  bool ndjson_ = false;
  bool warned_of_encoding_ = false;
  bool warned_of_escapes_ = false;
};

} // namespace postrider
