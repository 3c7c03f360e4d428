#include "cli/client/client_command.hpp"
#include "cli/client/confirm.hpp"
#include "cli/client/json_text.hpp"
#include "cli/sources/webhook_sources.hpp"

namespace postrider::app {

namespace {

struct failure_list_options : list_options {
  std::string id;
};

struct row_request_options : get_options {
  std::vector<std::string> rows;
  bool all = false;
};

std::string source_path(const std::string& name) {
  return "/v1/sources/" + path_segment(name);
}

int list_sources(const list_options& options) {
  return print_list(options, "/v1/sources",
                    {{"NAME", "id"},
                     {"KIND", "kind"},
                     {"OWNER", "owner"},
                     {"STATE", "state"},
                     {"LAG", "lag_seconds"},
                     {"FAILED", "failed_rows"},
                     {"LAST ERROR", "last_error"},
                     {"PROVIDER", "provider"},
                     {"TENANT", "tenant"},
                     {"SLOT LOST", "slot_lost_at"},
                     {"CONDITION", "condition.state"},
                     {"PARKED", "parked_rows"}});
}

int list_source_failures(const failure_list_options& options) {
  return print_list(options, source_path(options.id) + "/failures",
                    {{"ROW", "row_id"},
                     {"FAILED", "failed_at"},
                     {"REQUESTED", "requested"},
                     {"REASON", "reason"}});
}

int request_rows(const row_request_options& options,
                 const std::string& request) {
  const auto ids = distinct_ids(options.rows);
  if (ids.empty() != options.all)
    throw failure{exit_usage, "give either row ids or --all"};
  api_session api{options};
  const auto path = source_path(options.id);
  if (request == "discard") {
    const auto failed = json_member(api.get(path), "failed_rows");
    confirm(options,
            fmt::format("discard {} failed row(s) of {} without publishing",
                        options.all ? failed : std::to_string(ids.size()),
                        options.id),
            1, {});
  }
  api::json_writer body;
  body.begin_object();
  if (options.all) {
    body.key("all").boolean(true);
  } else {
    body.key("row_ids").begin_array();
    for (const auto& id : ids)
      body.string(id);
    body.end_array();
  }
  const auto response =
      api.call("POST", path + "/" + request, body.end_object().take());
  print_object(options, response);
  if (!options.all
      && json_member(response, "requested") != std::to_string(ids.size()))
    throw failure{exit_not_found, "not every id is that of a failed row (see "
                                  "postrider sources failures "
                                      + options.id + ")"};
  return exit_done;
}

void add_row_request(CLI::App& noun, action& chosen, const std::string& request,
                     const std::string& description) {
  auto [command, given] = add_client_command<row_request_options>(
      noun, chosen, request, description,
      fmt::format("  postrider sources {0} shop 17 18\n"
                  "  postrider sources {0} shop --all",
                  request),
      [request](const row_request_options& options) {
        return request_rows(options, request);
      });
  add_id(*command, given->id, "Source name");
  command->add_option("rows", given->rows, "Ids of failed rows")
      ->type_name("ROW");
  command->add_flag("--all", given->all, "Every failed row of the source");
}

int acknowledge_loss(const get_options& options) {
  api_session api{options};
  print_object(options,
               api.call("POST", source_path(options.id) + "/acknowledge"));
  return exit_done;
}

int delete_source(const get_options& options) {
  return confirm_and_delete(options, source_path(options.id),
                            "delete source " + options.id);
}

} // namespace

void add_sources(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "sources",
                        "Manage webhook sources and inspect outbox sources");
  auto [listing, list_given] = add_client_command<list_options>(
      *noun, chosen, "list",
      "List sources with owner, state and lag in seconds (the default)",
      "  postrider sources\n"
      "  postrider sources list --json",
      list_sources);
  add_limit_options(*listing, *list_given);
  add_get_command(*noun, chosen, "get", "Show a source",
                  "  postrider sources get shop", "/v1/sources/{}",
                  "Source name");
  noun->get_subcommand("get")->alias("show");
  auto [failures, failures_given] = add_client_command<failure_list_options>(
      *noun, chosen, "failures", "List the rows that could not be published",
      "  postrider sources failures shop", list_source_failures);
  add_id(*failures, failures_given->id, "Source name");
  add_limit_options(*failures, *failures_given);
  add_row_request(*noun, chosen, "retry",
                  "Read failed rows again and publish them");
  add_row_request(*noun, chosen, "discard",
                  "Mark or delete failed rows without publishing them");
  auto [acknowledging, loss_given] = add_client_command<get_options>(
      *noun, chosen, "acknowledge",
      "End the alert about a lost replication slot or Kafka offset",
      "  postrider sources acknowledge shop", acknowledge_loss);
  add_id(*acknowledging, loss_given->id, "Source name");
  add_webhook_source_commands(*noun, chosen);
  auto [deleting, delete_given] = add_client_command<get_options>(
      *noun, chosen, "delete",
      "Delete a webhook source, or forget an outbox that no node runs",
      "  postrider sources delete shop", delete_source);
  add_id(*deleting, delete_given->id, "Source name");
}

} // namespace postrider::app
