#pragma once

#include "cli/import/cell_values.hpp"

#include <map>

namespace postrider::app {

struct converted_row {
  std::string endpoint; ///< a JSON object for `POST /v1/imports`
  std::vector<std::string> only_headers; ///< of the `headers.NAME` columns
  std::vector<std::string> errors;
  std::vector<std::string> unknown_columns; ///< those that have a value
};

/// Maps a file's columns to endpoint fields. Letter case, spaces, `-` and `_`
/// in their names do not matter.
class file_columns {
public:
  file_columns();

  /// Reads `column` as `field`. False if there is no such field.
  bool rename(std::string_view column, std::string_view field);
  void ignore(std::string_view column);
  /// For rows that have no value in `field`. Throws `bad_cell`.
  void set_default(const std::string& field, const std::string& value);

  bool is_url(std::string_view column) const;
  /// ` (did you mean X?)`, or nothing.
  std::string suggestion(std::string_view column) const;
  converted_row convert(const std::vector<row_field>& fields) const;

private:
  struct meaning {
    std::string field; ///< empty: the column is ignored
    cell_type type = cell_type::text;
    std::string part = {}; ///< of an object, for a column such as `auth.token`
  };

  std::optional<meaning> built_in(std::string_view column) const;
  std::optional<meaning> find(std::string_view column) const;

  std::map<std::string, meaning> built_in_;
  std::map<std::string, meaning> renamed_;
  std::map<std::string, std::string> defaults_;
};

} // namespace postrider::app
