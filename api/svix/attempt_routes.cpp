#include "api/deliveries/attempt_list.hpp"
#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/views.hpp"

namespace postrider::api::svix {

namespace {

struct wanted_attempts {
  store::attempt_filter attempts;
  bool with_content = true;
};

struct shown_attempt : store::attempt_row {
  bool with_content = true;
};

/// An attempt is there when it has ended, so none is pending or sending.
std::optional<problem> read_outcome(const query_values& query,
                                    std::optional<std::string>& into) {
  const auto text = query.find("status");
  if (!text)
    return std::nullopt;
  if (*text == "0")
    into = "succeeded";
  else if (*text == "2")
    into = "failed";
  else if (*text == "4")
    into = "cancelled";
  else
    return bad_query("status must be 0 (success), 2 (fail) or 4 (canceled)");
  return std::nullopt;
}

std::variant<wanted_attempts, problem>
read_filter(const query_values& query, const store::attempt_filter& of) {
  wanted_attempts out{of};
  if (auto refused = read_outcome(query, out.attempts.outcome))
    return *std::move(refused);
  if (auto refused = read_span(query, out.attempts.since, out.attempts.until,
                               "after", "before"))
    return *std::move(refused);
  auto content = read_flag(query, "with_content", true);
  if (auto* refused = std::get_if<problem>(&content))
    return std::move(*refused);
  out.with_content = std::get<bool>(content);
  return out;
}

void answer_attempts(const call_ptr& request, std::string_view list,
                     const store::attempt_filter& of) {
  // The client always asks for `expanded_statuses`: those that are there.
  answer_pages(
      request,
      {list,
       3,
       {"status", "after", "before", "with_content", "expanded_statuses"}},
      [&](const query_values& query) { return read_filter(query, of); },
      [](store::catalog& db, const wanted_attempts& by,
         const list_place& place) {
        auto found = attempts_of(db, by.attempts, place);
        list_page<shown_attempt> page{{}, std::move(found.next)};
        for (auto& row : found.rows)
          page.rows.push_back({std::move(row), by.with_content});
        return page;
      },
      [](json_writer& out, const shown_attempt& one) {
        show_attempt(out, one, one.with_content);
      });
}

void get_attempts_of_message(call_ptr request) {
  with_message(request, request->below[0],
               [request](call&, store::catalog&, const store::event_row& row) {
                 store::attempt_filter of;
                 of.event = row.id;
                 answer_attempts(request, "svix-attempts-of-message", of);
               });
}

void get_attempts_of_endpoint(call_ptr request) {
  with_endpoint(
      request, request->below[0],
      [request](call&, store::catalog&, const store::endpoint_row& row) {
        store::attempt_filter of;
        of.endpoint = row.id;
        answer_attempts(request, "svix-attempts-of-endpoint", of);
      });
}

} // namespace

std::vector<route> attempt_routes() {
  return {
      {"GET", "/api/v1/app/{app}/attempt/msg/{msg}", get_attempts_of_message,
       scope::read, belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/attempt/endpoint/{endpoint}",
       get_attempts_of_endpoint, scope::read, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
