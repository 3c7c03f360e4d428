#include "api/common/list.hpp"
#include "api/common/query.hpp"
#include "api/common/views.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

/// Writes the fields that an update to the profile `name` would set.
void write_profile_switch(json_writer& out, const store::endpoint_row& row,
                          const std::string& name,
                          const named_policies& policies) {
  endpoint_fields change;
  change.profile = name;
  faults unused;
  apply_profile_change(change, row, policies, unused);
  write_profile_fields(out, change);
}

void answer_profiles(call& to, const store::endpoint_row* endpoint) {
  const auto& policies = to.on->options.policies;
  json_writer out;
  out.begin_object();
  if (endpoint != nullptr)
    write_profile_switch(out.key("removal_changes"), *endpoint, "", policies);
  out.key("data").begin_array();
  for (const auto& [name, fields] : policies.profiles) {
    out.begin_object();
    out.key("name").string(name);
    out.key("built_in").boolean(!policies.declared_profiles.contains(name));
    out.key("default").boolean(name == policies.default_profile);
    write_profile_fields(out.key("fields"), fields);
    if (endpoint != nullptr)
      write_profile_switch(out.key("changes"), *endpoint, name, policies);
    out.end_object();
  }
  end_page(out);
  answer_json(to, 200, std::move(out));
}

void get_profiles(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  std::optional<uuid> id;
  if (auto refused = read_endpoint_id(std::get<query_values>(query), id))
    return answer(*request, std::move(*refused));
  if (!id)
    return answer_profiles(*request, nullptr);
  ask_store(std::move(request), [id = *id](call& of, store::catalog& db) {
    const auto row = store::find_endpoint(db, id);
    if (!row || !may_see(of, *row))
      return answer(of, no_endpoint());
    answer_profiles(of, &*row);
  });
}

const shape profiles_shown{
    "Profiles",
    object_of(
        {{"data",
          list_of(object_of({{"name", a_text, "", always},
                             {"built_in", a_flag, "", always},
                             {"default", a_flag,
                              "Whether it is `api.default_profile`.", always},
                             {"fields", R"({"type":"object"})",
                              "The endpoint fields that it sets.", always},
                             {"changes", R"({"type":"object"})",
                              "With `endpoint`: the fields that switching to "
                              "this profile would set."}})),
          "Profiles, sorted by name.", always},
         {"removal_changes", R"({"type":"object"})",
          "With `endpoint`: the fields that removing its profile would set."},
         {"has_more", a_flag, "", always},
         {"next_cursor", or_null(a_text), "", always},
         {"prev_cursor", or_null(a_text), "", always}})};

} // namespace

std::vector<route> profile_routes() {
  return {
      {"GET", "/v1/profiles", get_profiles, scope::read, belongs::to_filter,
       operation{
           .id = "list_profiles",
           .summary = "List the endpoint profiles of this node",
           .query =
               {{"endpoint", id_of_kind("ep"),
                 "Also show what each profile would change in this endpoint."}},
           .answer = &profiles_shown,
           .refusals = {{404, "not_found"}}}}};
}

} // namespace postrider::api
