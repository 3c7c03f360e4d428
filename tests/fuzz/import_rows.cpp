// Any file gives rows of valid JSON or an error, and any cell can be quoted.
#include "cli/client/json_text.hpp"
#include "cli/import/file_columns.hpp"
#include "core/text/input_file.hpp"
#include "tests/fuzz/pieces.hpp"

#include <algorithm>

using namespace postrider;
using fuzz::always;

namespace {

line_source lines_of(std::string_view text) {
  return [text]() mutable -> std::optional<std::string> {
    if (text.empty())
      return std::nullopt;
    const auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return std::string{line};
  };
}

void read_rows(std::string_view text, bool escapes) {
  static const app::file_columns columns;
  row_reader rows{lines_of(text),
                  {[](std::string_view name) { return columns.is_url(name); },
                   "no header", [](const std::string&) {}, escapes}};
  // Deeper values are rejected later, when they are added to a request.
  const bool shallow =
      std::ranges::count(text, '[') + std::ranges::count(text, '{') < 1000;
  std::size_t last = 0;
  try {
    while (const auto row = rows.next()) {
      always(last < row->line && row->line <= row->last_line, "lines ascend");
      last = row->last_line;
      always(app::is_json_object(columns.convert(row->fields).endpoint)
                 || !shallow,
             "a row becomes an object");
    }
  } catch (const input_error&) {
    always(last == 0, "a file is rejected before its first row");
  }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size).substr(0, csv_record::max_bytes);
  read_rows(text, false);
  read_rows(text, true);

  std::string quoted = ",\"";
  for (const char c : text)
    quoted.append(c == '"' ? 2 : 1, c);
  quoted += "\",";
  const auto lines = lines_of(quoted);
  const auto record = read_csv_record(lines().value_or(""), {}, lines);
  always(record.cells.size() == 3 && record.cells[1].text == text,
         "a quoted cell is read back");
  return 0;
}
