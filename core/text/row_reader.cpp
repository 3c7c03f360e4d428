#include "core/text/row_reader.hpp"

#include "core/json/json_text.hpp"
#include "core/text/input_file.hpp"
#include "core/text_encoding.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <utility>

namespace postrider {

namespace {

/// Trimmed, and without empty cells at the end.
std::vector<std::string> cell_texts(const csv_record& record) {
  std::vector<std::string> out;
  out.reserve(record.cells.size());
  for (const auto& cell : record.cells)
    out.emplace_back(trim_pasted(cell.text));
  while (!out.empty() && out.back().empty())
    out.pop_back();
  return out;
}

/// A comment, or the rule and the row count that SQL shells print.
bool is_decoration(std::string_view text) {
  return text.starts_with('#') || text.find_first_not_of("-+\x1a") == text.npos
         || (text.starts_with('(')
             && (text.ends_with(" rows)") || text.ends_with(" row)")));
}

row_field field_of_cell(std::string name, const csv_cell& cell) {
  auto text = trim_pasted(cell.text);
  // The formula that keeps a spreadsheet from reading 007 as a number.
  if (text.starts_with("=\"") && text.find('"', 2) == text.size() - 1)
    text = text.substr(2, text.size() - 3);
  if (text.empty() || text == "\\N"
      || (!cell.quoted && (text == "NULL" || text == "null")))
    return {std::move(name)};
  return {std::move(name), row_field::form::text, std::string{text}};
}

} // namespace

row_reader::row_reader(line_source lines, options how)
    : lines_{std::move(lines)}, how_{std::move(how)} {}

void row_reader::warn_once(bool& warned, const char* what) const {
  if (!std::exchange(warned, true))
    how_.warn("line " + std::to_string(line_) + ' ' + what);
}

std::optional<std::string> row_reader::next_line() {
  if (chunk_at_ >= chunk_.size()) {
    auto chunk = lines_();
    if (!chunk)
      return std::nullopt;
    chunk_ = *std::move(chunk);
    chunk_.erase(chunk_.find_last_not_of('\r') + 1);
    chunk_at_ = 0;
  }
  const auto end = std::min(chunk_.find('\r', chunk_at_), chunk_.size());
  auto line = chunk_.substr(chunk_at_, end - chunk_at_);
  chunk_at_ = end + 1;
  if (++line_ == 1 && (line.starts_with("PK\3\4") || line.starts_with("\x1f")))
    throw input_error{"it is a workbook or is compressed; save it as CSV"};
  if (find_invalid_utf8(line) == line.npos)
    return line;
  warn_once(warned_of_encoding_,
            "is not UTF-8; such lines are read as Windows-1252");
  return windows1252_to_utf8(line);
}

void row_reader::detect_format(const std::string& line) {
  const auto text = trim_pasted(line);
  if (text == "{" || text.starts_with(R"({"data":[)"))
    throw input_error{"it is a JSON document; convert it to one object per "
                      "line with jq -c, for a list with jq -c '.data[]'"};
  ndjson_ = text.starts_with('{');
  if (ndjson_)
    return;
  if (text == "[" || text.starts_with("[{"))
    throw input_error{"it is a JSON array; convert it to one object per line "
                      "with jq -c '.[]'"};
  if (const auto start = fold_case(line.substr(line.starts_with('"'), 5));
      start.size() == 5 && start.starts_with("sep=")) {
    delimiters_ = start.substr(4);
    return;
  }
  for (const char delimiter : delimiters_) {
    const bool quotes =
        !how_.backslash_escapes || delimiter != '\t' || text.starts_with('"');
    const csv_dialect dialect{delimiter, quotes, how_.backslash_escapes};
    auto names = cell_texts(read_csv_record(line, dialect));
    if (names.size() > header_.size()
        && std::ranges::any_of(names, how_.is_key_column)) {
      header_ = std::move(names);
      dialect_ = dialect;
    }
  }
  if (header_.empty() && ++title_lines_ == max_title_lines)
    throw input_error{how_.missing_header};
}

bool row_reader::read_csv(std::string line, file_row& row) {
  if (dialect_.delimiter == '\t' && !dialect_.backslash_escapes)
    for (const auto* escape : {"\\\\", "\\n", "\\t"})
      if (line.find(escape) != line.npos)
        warn_once(warned_of_escapes_,
                  "has a backslash, which is read literally; for the text "
                  "format of PostgreSQL or MySQL, pass --backslash-escapes");
  const auto record = read_csv_record(std::move(line), dialect_,
                                      [this] { return next_line(); });
  row.last_line = line_;
  row.error = record.error;
  if (!row.error.empty())
    return true;
  const auto texts = cell_texts(record);
  if (texts.empty() || texts == header_
      || (texts.size() == 1 && is_decoration(texts[0])))
    return false;
  if (texts.size() > header_.size() || record.cells.size() < header_.size()) {
    row.error = "the row has " + std::to_string(record.cells.size())
                + " cells, but the header has "
                + std::to_string(header_.size());
    return true;
  }
  for (std::size_t i = 0; i < header_.size(); ++i)
    row.fields.push_back(field_of_cell(
        header_[i].empty() ? '#' + std::to_string(i + 1) : header_[i],
        record.cells[i]));
  return true;
}

void row_reader::read_ndjson(std::string line, file_row& row) const {
  if (line.size() > csv_record::max_bytes) {
    row.error = "the row exceeds 512 KiB";
    return;
  }
  if (how_.backslash_escapes)
    line = read_csv_record(line, {'\n', false, true}).cells.at(0).text;
  const auto parsed = api::read_json(trim_pasted(line));
  if (const auto* fault = std::get_if<api::json_fault>(&parsed)) {
    row.error = "the line is not JSON: " + std::string{fault->what}
                + " at byte " + std::to_string(fault->offset + 1);
    return;
  }
  const auto& object = std::get<api::json_value>(parsed);
  if (object.kind != api::json_kind::object) {
    row.error = "the line is not a JSON object";
    return;
  }
  for (const auto& [name, value] : api::members_of(object)) {
    const auto text = value.kind == api::json_kind::string
                          ? api::unescape(value)
                          : std::nullopt;
    if (value.kind == api::json_kind::null || text == "")
      row.fields.push_back({name});
    else if (text)
      row.fields.push_back({name, row_field::form::text, *text});
    else
      row.fields.push_back(
          {name, row_field::form::json, std::string{value.text}});
  }
}

std::optional<file_row> row_reader::next() {
  const auto detected = [this] { return ndjson_ || !header_.empty(); };
  while (auto line = next_line()) {
    if (trim_pasted(*line).empty())
      continue;
    if (!detected()) {
      detect_format(*line);
      if (detected() && title_lines_ > 0)
        how_.warn("skipped the text above line " + std::to_string(line_));
      if (!ndjson_)
        continue;
    }
    file_row row{line_, line_};
    if (ndjson_)
      read_ndjson(*std::move(line), row);
    else if (!read_csv(*std::move(line), row))
      continue;
    return row;
  }
  if (!detected())
    throw input_error{title_lines_ > 0 ? how_.missing_header : "it is empty"};
  return std::nullopt;
}

} // namespace postrider
