#include "cli/client/byte_text.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/problem_text.hpp"

#include <nlohmann/json.hpp>

namespace postrider::app {

namespace {

/// With `--plain`, sizes stay numbers.
void word_sizes(nlohmann::json& row) {
  for (auto& [name, value] : row.items())
    if (name.find("bytes") != std::string::npos)
      value = byte_text(value.is_number() ? value.get<double>() : NAN);
  if (!row.value("levels_off", true))
    row["level_off_bytes"] = "never";
}

void print_disk_table(const client_options& options, nlohmann::json rows,
                      std::vector<column> columns) {
  if (rows.empty())
    return;
  list_output out{options, std::move(columns)};
  for (auto& row : rows) {
    if (!options.plain)
      word_sizes(row);
    out.add(row.dump());
  }
  out.finish(false);
  fmt::print("\n");
}

int show_disk(const client_options& options) {
  const auto body = having("kinds", api_session{options}.get("/v1/disk"));
  if (options.json) {
    fmt::print("{}\n", body);
    return exit_done;
  }
  auto use = nlohmann::json::parse(body);
  use["total"]["kind"] = "total";
  use["kinds"].push_back(use["total"]);
  print_disk_table(options, use["kinds"],
                   {{"KIND", "kind"},
                    {"SIZE", "bytes"},
                    {"PER DAY", "growth_bytes_per_day"},
                    {"LEVELS OFF AT", "level_off_bytes"}});
  print_disk_table(options, use["expired"],
                   {{"EXPIRED", "kind"},
                    {"SIZE", "bytes"},
                    {"DAYS", "days"},
                    {"REDUCED", "reduced_days"},
                    {"OLDEST", "oldest_day"},
                    {"KEPT FOR", "cause"}});
  print_disk_table(options, use["holders"],
                   {{"HOLDS SPACE", "description"}, {"WAL", "wal_bytes"}});
  print_disk_table(
      options, use["tasks"],
      {{"TASK", "task"}, {"LAG S", "lag_seconds"}, {"BEHIND", "behind"}});
  if (!options.quiet && use["forecast_basis"] != "days")
    fmt::print(stderr, "{}\n",
               use["forecast_basis"] == "hours"
                   ? "the forecast is a rough estimate from less than a day"
                   : "there is too little traffic for a forecast yet");
  return exit_done;
}

} // namespace

void add_disk(CLI::App& root, action& chosen) {
  add_client_command<client_options>(
      root, chosen, "disk",
      "Show the database's size by kind, its growth, what keeps\n"
      "expired data, and the lag of each maintenance task",
      "  postrider disk\n"
      "  postrider disk --json",
      show_disk);
}

} // namespace postrider::app
