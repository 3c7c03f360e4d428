#include "api/endpoints/secret_body.hpp"
#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "store/catalog/secrets.hpp"

namespace postrider::api::svix {

namespace {

const std::vector<std::string> rotation_members{"key", "gracePeriodSeconds"};

struct new_secret {
  signing_key key;
  std::chrono::seconds grace;
};

new_secret read_new_secret(object_reader& body) {
  constexpr int longest_grace = 7 * 24 * 3600;
  constexpr int usual_grace = 24 * 3600;
  auto key = make_secret();
  if (const auto text = body.text("key")) {
    if (auto given = signing_key::parse(*text))
      key = *std::move(given);
    else
      body.fail("key", "bad_secret",
                "must be whsec_ followed by 24 to 64 base64-encoded bytes");
  }
  return {std::move(key), std::chrono::seconds{
                              body.whole("gracePeriodSeconds", 0, longest_grace)
                                  .value_or(usual_grace)}};
}

void get_secret(call_ptr request) {
  with_endpoint(
      request, request->below[0],
      [](call& of, store::catalog& db, const store::endpoint_row& row) {
        const auto live = store::list_secrets(db, row.id, false);
        if (!live || live->empty())
          return answer(of, no_endpoint());
        const auto& newest = live->front().key;
        if (!newest)
          return answer(of, locked_secret());
        json_writer out;
        out.begin_object()
            .key("key")
            .string(std::get<signing_key>(*newest).text())
            .end_object();
        answer_json(of, 200, std::move(out));
      });
}

void rotate_secret(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto read =
      read_object(*request, rotation_members, [](object_reader& body, faults&) {
        return read_new_secret(body);
      });
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  with_endpoint(
      request, request->below[0],
      [to = std::get<new_secret>(std::move(read))](
          call& of, store::catalog& db, const store::endpoint_row& row) {
        using verdict = store::secret_rotation::verdict;
        const auto done =
            store::rotate_secret(db, row.id, to.key, to.grace, {});
        if (done.what == verdict::no_endpoint)
          return answer(of, no_endpoint());
        if (done.what != verdict::rotated)
          return answer(of, problem{409, "too_many_secrets",
                                    "the endpoint has too many active secrets: "
                                    "wait for the oldest to expire"});
        of.on->engine.changed();
        answer(of, net::server_response{204, {}, {}});
      });
}

} // namespace

std::vector<route> secret_routes() {
  return {
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/secret", get_secret,
       scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/secret/rotate",
       rotate_secret, scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
