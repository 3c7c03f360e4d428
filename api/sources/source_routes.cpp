#include "api/common/object_body.hpp"
#include "api/problems/condition_view.hpp"
#include "api/routes.hpp"
#include "api/sources/source_views.hpp"
#include "api/sources/webhook_body.hpp"
#include "api/sources/webhook_directory.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr std::size_t max_row_ids = 1000;

const shape row_selection{
    "SourceRowSelection",
    "Requires exactly one of `row_ids` and `all`.",
    {{"row_ids", list_of(a_text), "The ids of up to 1,000 failed rows."},
     {"all", a_flag, "Selects every failed row of the source."}}};

const std::string& name_of_source(const any_source& source) {
  const auto* outbox = std::get_if<store::source_row>(&source);
  return outbox ? outbox->name : std::get<store::webhook_source_row>(source).id;
}

/// Calls `job` with the source that the path names.
template <class Job>
void with_source(call_ptr request, Job job) {
  if (!is_id(request->parameter))
    return answer(*request, no_source());
  ask_store(std::move(request),
            [job = std::move(job)](call& of, store::catalog& db) {
              if (const auto source = find_any_source(of, db))
                job(of, db, *source);
              else
                answer(of, no_source());
            });
}

void write_source(json_writer& out, const any_source& source,
                  const api_options& node) {
  if (const auto* incoming = std::get_if<store::webhook_source_row>(&source))
    return write_webhook_source(out, *incoming, node);
  const auto& row = std::get<store::source_row>(source);
  out.begin_object();
  out.key("id").string(row.name);
  out.key("kind").string(row.kind);
  out.key("state").string(row.state);
  out.text_if("owner", row.owner);
  out.key("lag_seconds").seconds(row.lag_ms);
  if (row.retained_wal_bytes)
    out.key("retained_wal_bytes").number(*row.retained_wal_bytes);
  out.key("failed_rows").number(row.failed_rows);
  out.key("parked_rows").number(row.parked.rows);
  out.text_if("last_error", row.last_error);
  if (row.last_error_at)
    out.key("last_error_at").string(to_rfc3339(*row.last_error_at));
  out.text_if("slot_loss", row.slot_loss);
  if (row.slot_lost_at)
    out.key("slot_lost_at").string(to_rfc3339(*row.slot_lost_at));
  out.key("reported_at").string(to_rfc3339(row.reported_at));
  write_condition(out, row.diagnosis, audience::operators);
  out.end_object();
}

auto source_writer(const call& request) {
  return [on = request.on](json_writer& out, const any_source& source) {
    write_source(out, source, on->options);
  };
}

void write_source_failure(json_writer& out,
                          const store::source_failure_row& row) {
  out.begin_object();
  out.key("row_id").string(row.row_id);
  out.key("reason").string(row.reason);
  out.key("failed_at").string(to_rfc3339(row.failed_at));
  out.text_if("requested", row.requested);
  out.end_object();
}

list_page<any_source> find_sources(store::catalog& db, bool with_outboxes,
                                   const std::optional<std::string>& tenant,
                                   const list_place& place) {
  std::vector<any_source> rows;
  if (with_outboxes && !tenant)
    for (auto& row : store::list_sources(db, place.key, place.limit + 1))
      rows.emplace_back(std::move(row));
  for (auto& row :
       store::list_webhook_sources(db, tenant, place.key, place.limit + 1))
    rows.emplace_back(std::move(row));
  std::ranges::stable_sort(rows, {}, name_of_source);
  return page_from(std::move(rows), place.limit, name_of_source);
}

void get_sources(call_ptr request) {
  using tenant = std::optional<std::string>;
  const bool with_outboxes = sees_outboxes(request->who);
  const auto write = source_writer(*request);
  answer_list(
      std::move(request), {"sources", 0},
      [](const query_values& query) -> std::variant<tenant, problem> {
        return query.find("tenant");
      },
      [with_outboxes](store::catalog& db, const tenant& of,
                      const list_place& place) {
        return find_sources(db, with_outboxes, of, place);
      },
      write);
}

void get_source(call_ptr request) {
  with_source(std::move(request),
              [](call& of, store::catalog&, const any_source& source) {
                answer_json(of, 200, render(source_writer(of), source));
              });
}

void delete_source(call_ptr request) {
  with_source(std::move(request), [](call& of, store::catalog& db,
                                     const any_source& source) {
    const auto& name = name_of_source(source);
    if (std::holds_alternative<store::webhook_source_row>(source)) {
      store::delete_webhook_source(db, name, of.who.tenant);
      of.on->webhooks->invalidate();
    } else if (const auto result = store::delete_source(db, name);
               result != store::source_deletion::deleted) {
      return answer(
          of, problem{409, "wrong_state",
                      result == store::source_deletion::has_owner
                          ? "a node runs this source; remove it from every "
                            "node's configuration first"
                          : "the source has the only copy of its parked rows; "
                            "run it until they are published, or delete them "
                            "from postrider.source_parked"});
    }
    answer(of, net::server_response{204, {}, {}});
  });
}

void get_source_failures(call_ptr request) {
  answer_source_list(
      std::move(request), "source-failures",
      [](call& of, store::catalog& db, const list_place& place)
          -> std::optional<list_page<store::source_failure_row>> {
        if (!find_any_source(of, db))
          return std::nullopt;
        return page_from(
            store::list_source_failures(db, std::string{of.parameter},
                                        page_at(place).before, place.limit + 1),
            place.limit, [](const auto& row) { return key_after(row.number); });
      },
      write_source_failure);
}

/// Nothing stands for all rows.
std::optional<std::vector<std::string>> read_row_ids(object_reader& body,
                                                     faults& found) {
  const auto* given = body.present("row_ids");
  if (body.flag("all").value_or(false) == (given != nullptr))
    body.fail("row_ids", given ? "ambiguous" : "required",
              "exactly one of row_ids and all is required");
  if (!given)
    return std::nullopt;
  std::vector<std::string> out;
  if (given->kind != json_kind::array) {
    body.wrong_type("row_ids", "an array");
    return out;
  }
  const auto ids = elements_of(*given);
  if (ids.size() > max_row_ids)
    body.fail("row_ids", "too_many", "must contain at most 1000 ids");
  for (std::size_t i = 0; i < ids.size() && found.empty(); ++i)
    if (is_integer_literal(ids[i]))
      out.emplace_back(ids[i].text);
    else if (auto id = plain_text(ids[i], ids[i].text.size(),
                                  "/row_ids/" + std::to_string(i), found))
      out.push_back(*std::move(id));
  return out;
}

void request_for_rows(call_ptr request, std::string_view action) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto read = read_object(*request, row_selection.names(), read_row_ids);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  with_source(std::move(request),
              [action, ids = std::get<0>(std::move(read))](
                  call& of, store::catalog& db, const any_source& source) {
                json_writer out;
                out.begin_object().key("requested");
                out.number(store::request_for_failures(
                    db, name_of_source(source), action, ids));
                out.end_object();
                answer_json(of, 202, std::move(out));
              });
}

void retry_source_rows(call_ptr request) {
  request_for_rows(std::move(request), "retry");
}

void discard_source_rows(call_ptr request) {
  request_for_rows(std::move(request), "discard");
}

void acknowledge_source_loss(call_ptr request) {
  with_source(std::move(request), [](call& of, store::catalog& db,
                                     const any_source& source) {
    json_writer out;
    out.begin_object().key("acknowledged");
    out.boolean(store::acknowledge_slot_loss(db, name_of_source(source)));
    out.end_object();
    answer_json(of, 200, std::move(out));
  });
}

const shape loss_acknowledged{
    "SourceLossAcknowledged",
    "The source no longer reports a lost slot.",
    {{"acknowledged", a_flag, "False if it reported none.", always}}};

const shape source_failure_shown{
    "SourceFailure",
    "An outbox row that could not be published.",
    {{"row_id", a_text, "", always},
     {"reason", a_text, "", always},
     {"failed_at", a_time, "", always},
     {"requested", one_of({"retry", "discard"}),
      "A request that the source's owner has not carried out yet."}}};

const shape rows_requested{
    "SourceRowsRequested",
    "The source's owner carries out the request in the background.",
    {{"requested", a_count, "Number of failed rows that matched.", always}}};

} // namespace

std::vector<route> source_routes() {
  constexpr auto admin = scope::admin;
  constexpr auto platform = belongs::to_platform;
  return {
      {"GET", "/v1/sources", get_sources, scope::read, belongs::to_filter,
       operation{.id = "list_sources",
                 .summary = "List sources by name",
                 .about = "Only `admin` keys see outbox sources.",
                 .query = {{"tenant", an_own_id,
                            "Only this tenant's webhook sources."}},
                 .answer = &source_shown(),
                 .page = true}},
      {"GET", "/v1/sources/{id}", get_source, scope::read, belongs::to_filter,
       operation{.id = "get_source",
                 .summary = "Get a source",
                 .answer = &source_shown()}},
      {"DELETE", "/v1/sources/{id}", delete_source, scope::manage,
       belongs::to_filter,
       operation{.id = "delete_source",
                 .summary = "Delete a source",
                 .about = "For an outbox source, which no node may run, this "
                          "deletes its status, position and failed rows. It is "
                          "refused while copies of parked rows are stored.",
                 .statuses = {204},
                 .refusals = {{409, "wrong_state"}}}},
      {"GET", "/v1/sources/{id}/failures", get_source_failures, admin, platform,
       operation{.id = "list_source_failures",
                 .summary = "List a source's failed rows, oldest first",
                 .answer = &source_failure_shown,
                 .page = true}},
      {"POST", "/v1/sources/{id}/retry", retry_source_rows, admin, platform,
       operation{.id = "retry_source_rows",
                 .summary = "Read failed rows again and publish them",
                 .body = &row_selection,
                 .body_restricts = true,
                 .example = R"({"all":true})",
                 .statuses = {202},
                 .answer = &rows_requested}},
      {"POST", "/v1/sources/{id}/discard", discard_source_rows, admin, platform,
       operation{.id = "discard_source_rows",
                 .summary = "Give up on failed rows",
                 .about = "Each row is marked or deleted like a published one, "
                          "but no event is created.",
                 .body = &row_selection,
                 .body_restricts = true,
                 .example = R"({"row_ids":["17"]})",
                 .statuses = {202},
                 .answer = &rows_requested}},
      {"POST", "/v1/sources/{id}/acknowledge", acknowledge_source_loss, admin,
       platform,
       operation{
           .id = "acknowledge_source_loss",
           .summary = "Acknowledge the loss of a slot or Kafka offset",
           .about =
               "Clears `slot_loss` and ends the alert. It recovers no rows.",
           .answer = &loss_acknowledged}},
  };
}

} // namespace postrider::api
