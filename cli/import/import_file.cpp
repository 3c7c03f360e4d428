#include "cli/import/import_file.hpp"

#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"
#include "cli/import/file_columns.hpp"
#include "cli/import/import_run.hpp"
#include "cli/options.hpp"
#include "core/crypto/signature.hpp"
#include "core/http/url_credentials.hpp"
#include "core/json/json_writer.hpp"
#include "core/names.hpp"
#include "core/text/input_file.hpp"

#include <fmt/format.h>

namespace postrider::app {

namespace {

// A file whose lines end in a lone carriage return is one such line.
constexpr std::size_t max_import_line = std::size_t{32} << 20U;
constexpr std::size_t max_unknown_columns = 1'000;

file_columns columns_for(const file_import_options& options) {
  file_columns columns;
  for (const auto& name : options.ignored)
    columns.ignore(name);
  for (const auto& pair : options.renamed) {
    const auto sign = pair.rfind('=');
    if (sign == pair.npos)
      throw failure{exit_usage, "--column must be COLUMN=FIELD"};
    const auto field = pair.substr(sign + 1);
    if (!columns.rename(pair.substr(0, sign), field))
      throw failure{exit_usage, fmt::format("--column: there is no field {}{}",
                                            field, columns.suggestion(field))};
  }
  for (const auto& [name, value] : {std::pair{"tenant", options.tenant},
                                    {"types", options.types},
                                    {"profile", options.profile}})
    try {
      columns.set_default(name, value);
    } catch (const bad_cell& cause) {
      throw failure{exit_usage, fmt::format("--{} {}", name, cause.what())};
    }
  return columns;
}

/// Finds rows that name the same endpoint as an earlier one, which they would
/// otherwise overwrite. Keeps about 100 bytes for each id.
class duplicate_rows {
public:
  std::optional<std::string> check(const std::string& endpoint,
                                   std::size_t line) {
    const auto tenant = json_member(endpoint, "tenant");
    const auto first_line = [&](const std::string& name) {
      return lines_.try_emplace(sha256(tenant + '\n' + name), line)
          .first->second;
    };
    bool named = false;
    for (const auto* field : {"id", "uid"})
      if (const auto name = json_member(endpoint, field); !name.empty()) {
        named = true;
        if (const auto first = first_line(name); first != line)
          return fmt::format("{}: is already used in line {}", field, first);
      }
    auto url = json_member(endpoint, "url");
    take_credentials(url);
    if (named || url.empty())
      return std::nullopt;
    if (const auto first = first_line(url); first != line)
      return fmt::format("url: is already used in line {}; give each row an id "
                         "to import both",
                         first);
    return std::nullopt;
  }

private:
  std::unordered_map<std::string, std::size_t> lines_;
};

/// Warns of tenants such as `acme` and `Acme.`, which may be meant as one.
class similar_tenants {
public:
  void check(const std::string& tenant, const import_place& place) {
    auto key = fold_case(tenant);
    key.erase(key.find_last_not_of('.') + 1);
    auto& first = spellings_.try_emplace(key, tenant).first->second;
    if (!first.empty() && first != tenant)
      print_warning(fmt::format("{}: {} and {} are separate tenants",
                                place.label, tenant, std::exchange(first, "")));
  }

private:
  std::unordered_map<std::string, std::string> spellings_; ///< empty: reported
};

import_place place_of_row(const file_row& row) {
  return {row.line == row.last_line
              ? fmt::format("line {}", row.line)
              : fmt::format("lines {}-{}", row.line, row.last_line),
          row.line};
}

std::string item_of_row(const converted_row& row) {
  api::json_writer out;
  out.begin_object().key("endpoint").raw(row.endpoint);
  out.key("only_headers").begin_array();
  for (const auto& name : row.only_headers)
    out.string(name);
  return out.end_array().end_object().take();
}

void add_file_rows(row_reader& rows, const file_columns& columns,
                   import_run& run) {
  duplicate_rows duplicates;
  similar_tenants tenants;
  std::set<std::string> unknown;
  while (const auto row = rows.next()) {
    auto converted = columns.convert(row->fields);
    import_entry entry{"endpoints", place_of_row(*row), item_of_row(converted),
                       std::move(converted.errors)};
    if (!row->error.empty())
      entry.errors.push_back(row->error);
    if (entry.errors.empty())
      if (auto error = duplicates.check(converted.endpoint, row->line))
        entry.errors.push_back(*std::move(error));
    if (const auto tenant = json_member(converted.endpoint, "tenant");
        is_id(tenant))
      tenants.check(tenant, entry.place);
    for (const auto& column : converted.unknown_columns)
      if (const auto name = column.substr(0, 100); unknown.insert(name).second)
        run.report().problem(
            entry.place, "omitted",
            fmt::format("the column \"{}\"{} is unknown, here and in later "
                        "rows; use --column or --ignore-column",
                        name, columns.suggestion(name)));
    if (unknown.size() > max_unknown_columns)
      throw input_error{"it has over 1,000 unknown columns"};
    run.add(std::move(entry));
  }
}

} // namespace

int import_file(const file_import_options& options) {
  const auto columns = columns_for(options);
  const row_reader::options how{
      [&](std::string_view name) { return columns.is_url(name); },
      "it has no header with a url column; name yours with --column NAME=url",
      [&](const std::string& what) {
        if (!options.quiet)
          print_warning(what);
      },
      options.backslash_escapes};
  import_run run{options};
  return run.perform([&] {
    const bool piped = options.file == "-";
    std::size_t lines = 0;
    try {
      auto input = piped ? input_file{} : input_file{options.file};
      row_reader rows{[&] {
                        auto line = input.read_line(max_import_line, {});
                        lines += line ? 1U : 0U;
                        return line;
                      },
                      how};
      add_file_rows(rows, columns, run);
    } catch (const input_error& cause) {
      run.flush();
      throw failure{
          exit_usage,
          fmt::format("cannot read {}{}: {}",
                      piped ? "standard input" : options.file,
                      lines > 0 ? fmt::format(" (after line {})", lines) : "",
                      cause.what())};
    }
  });
}

} // namespace postrider::app
