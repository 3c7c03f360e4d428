#include "core/text/csv_reader.hpp"

#include <string_view>
#include <utility>

namespace postrider {

namespace {

class csv_scanner {
public:
  explicit csv_scanner(const csv_dialect& dialect) : dialect_{dialect} {}

  /// Returns whether the record continues on the next line.
  bool scan(std::string_view line) {
    for (std::size_t at = 0; at < line.size(); ++at) {
      const char c = line[at];
      if (c == '\\' && dialect_.backslash_escapes) {
        if (++at == line.size()) {
          append('\n');
          return true;
        }
        append_escaped(line[at]);
      } else if (!in_quotes_) {
        scan_unquoted(c);
      } else if (c != '"') {
        append(c);
      } else if (line.substr(at + 1).starts_with('"')) {
        append(line[++at]);
      } else {
        in_quotes_ = false;
      }
    }
    if (in_quotes_)
      append('\n');
    return in_quotes_;
  }

  csv_record finish() {
    end_cell();
    if (in_quotes_)
      record_.error = "a quotation mark is never closed";
    if (!record_.error.empty())
      record_.cells.clear();
    return std::move(record_);
  }

private:
  void scan_unquoted(char c) {
    if (c == dialect_.delimiter) {
      end_cell();
    } else if (cell_.quoted) {
      if (c != ' ' && c != '\t')
        fail("text follows a closing quotation mark (write \"\" for a "
             "quotation mark inside a cell)");
    } else if (c == '"' && dialect_.quotes && blank_) {
      cell_ = {"", true};
      in_quotes_ = true;
    } else {
      append(c);
    }
  }

  void append_escaped(char c) {
    constexpr std::string_view letters = "bfnrtv";
    constexpr std::string_view meanings = "\b\f\n\r\t\v";
    if (c == 'N')
      append('\\');
    const auto index = letters.find(c);
    append(index == letters.npos ? c : meanings[index]);
  }

  void append(char c) {
    blank_ = blank_ && c == ' ';
    if (++bytes_ > csv_record::max_bytes)
      fail("the row exceeds 512 KiB");
    else
      cell_.text += c;
  }

  void end_cell() {
    auto cell = std::exchange(cell_, {});
    blank_ = true;
    if (record_.cells.size() == csv_record::max_cells)
      fail("the row has over 16,384 cells");
    else
      record_.cells.push_back(std::move(cell));
  }

  void fail(const char* cause) {
    if (record_.error.empty())
      record_.error = cause;
  }

  csv_dialect dialect_;
  csv_record record_;
  csv_cell cell_;
  std::size_t bytes_ = 0;
  bool in_quotes_ = false;
  bool blank_ = true; ///< the cell has only spaces so far
};

} // namespace

csv_record read_csv_record(std::string line, const csv_dialect& dialect,
                           const line_source& more) {
  csv_scanner scanner{dialect};
  while (scanner.scan(line) && more) {
    auto next = more();
    if (!next)
      break;
    line = *std::move(next);
  }
  return scanner.finish();
}

} // namespace postrider
