#include "api/common/query.hpp"
#include "api/common/views.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

void get_profiles(call_ptr received) {
  const auto request = std::move(received);
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  const auto& policies = request->on->options.policies;
  json_writer out;
  begin_page(out);
  for (const auto& [name, fields] : policies.profiles) {
    out.begin_object();
    out.key("name").string(name);
    out.key("built_in").boolean(built_in_profiles().contains(name));
    out.key("default").boolean(name == policies.default_profile);
    write_profile_fields(out.key("fields"), fields);
    out.end_object();
  }
  end_page(out);
  answer_json(*request, 200, std::move(out));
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
                              "The endpoint fields that it sets.", always}})),
          "Profiles, sorted by name.", always},
         {"has_more", a_flag, "", always},
         {"next_cursor", or_null(a_text), "", always},
         {"prev_cursor", or_null(a_text), "", always}})};

} // namespace

std::vector<route> profile_routes() {
  return {{"GET", "/v1/profiles", get_profiles, scope::read, belongs::to_filter,
           operation{.id = "list_profiles",
                     .summary = "List the endpoint profiles of this node",
                     .answer = &profiles_shown}}};
}

} // namespace postrider::api
