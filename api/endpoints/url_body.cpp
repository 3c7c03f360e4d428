#include "api/endpoints/url_body.hpp"

#include "api/endpoints/target_url.hpp"
#include "core/destination.hpp"
#include "core/http/url_credentials.hpp"
#include "store/pg/member_json.hpp"

namespace postrider::api {

amqp_options check_url(object_reader& body, const address_guard& guard,
                       endpoint_fields& fields) {
  if (!fields.url)
    return {};
  auto taken = take_credentials(*fields.url);
  auto options = take_amqp_options(*fields.url);
  auto error = refuse_target(*fields.url, guard);
  if (const auto* invalid = std::get_if<url_fault>(&taken))
    error = url_refusal{"bad_url", invalid->what};
  else if (const auto* option = std::get_if<url_fault>(&options))
    error = url_refusal{"bad_url", option->what};
  else if (error && error->code == "bad_url"
           && kind_of_url(*fields.url) == target_kind::http
           && fields.url->find('@') != std::string::npos)
    error->what += " (in a password, / ? and # must be percent-encoded)";
  if (error) {
    body.fail("url", error->code, error->what);
    fields.url.reset();
    return {};
  }
  if (auto& auth = std::get<auth_members>(taken); !auth.empty()) {
    fields.auth = std::move(auth);
    fields.auth_from_url = true;
  }
  return std::get<amqp_options>(std::move(options));
}

void apply_amqp_options(amqp_options options, endpoint_fields& fields) {
  if (!fields.timeout)
    fields.timeout = options.timeout;
  if (!fields.connect_timeout)
    fields.connect_timeout = options.connect_timeout;
  if (options.target.empty())
    return;
  auto target = store::parse_members(fields.target.value_or(""));
  target.merge(options.target);
  fields.target = store::format_members(target);
}

void merge_auth(object_reader& body, auth_members given,
                endpoint_fields& fields) {
  if (!fields.auth)
    fields.auth = std::move(given);
  else if (!given.empty() && given != *fields.auth
           && given != masked(*fields.auth))
    body.fail("auth", "not_together",
              "conflicts with the user name and password in the URL; give only "
              "one of them");
}

} // namespace postrider::api
