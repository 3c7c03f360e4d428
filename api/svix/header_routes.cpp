#include "api/common/header_body.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "api/routes.hpp"
#include "api/svix/body_fields.hpp"
#include "api/svix/parts.hpp"
#include "core/http/header_names.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

struct header_change {
  std::vector<header> set; ///< a masked value keeps the stored one
  std::vector<std::string> removed;
};

auto header_called(const std::string& name) {
  return
      [&name](const header& one) { return same_header_name(one.name, name); };
}

std::optional<header_change> read_header_change(call& request) {
  // `sensitive` is ignored so that a response can be sent back.
  return read_body(
      request, {"headers", "deleteHeaders", "sensitive"},
      [&](object_reader& body, faults& found) {
        header_change out{{}, read_strings(body, "deleteHeaders", found)};
        if (request.request.method == "PUT")
          body.require("headers");
        if (const auto* headers = object_field(body, "headers")) {
          out.set =
              read_headers(*headers, "/headers", found, null_member::skipped);
          for (const auto& [name, value] : members_of(*headers))
            if (value.kind == json_kind::null)
              out.removed.push_back(name);
        }
        refuse_prefix(out.set, request.on->options.header_prefix, "/headers",
                      found);
        return out;
      });
}

std::vector<header> apply_header_change(const std::vector<header>& stored,
                                        const header_change& change,
                                        body_use use, faults& found) {
  auto out = use == body_use::change ? stored : std::vector<header>{};
  for (const auto& name : change.removed)
    std::erase_if(out, header_called(name));
  for (const auto& one : change.set) {
    std::erase_if(out, header_called(one.name));
    const auto before = std::ranges::find_if(stored, header_called(one.name));
    if (!is_masked(one))
      out.push_back(one);
    else if (before != stored.end())
      out.push_back(*before);
    else
      found.add(pointer_to("/headers", one.name), "bad_header",
                "is a masked placeholder; provide the actual value");
  }
  if (out.size() > most_headers)
    found.add("/headers", "too_many",
              "would give the endpoint over 50 headers");
  return out;
}

template <body_use use>
void update_headers(call_ptr request) {
  const auto wanted = read_header_change(*request);
  if (!wanted)
    return;
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    retry_on_conflict([&] {
      const auto row = endpoint_named(of, db, of.below[0]);
      if (!row)
        return answer(of, no_endpoint());
      faults found;
      endpoint_fields fields;
      fields.headers = apply_header_change(row->headers, *wanted, use, found);
      if (!found.empty())
        return answer(of, invalid_body(found));
      if (!store::change_endpoint(db, row->id, fields, row->version))
        return answer(of, no_endpoint());
      of.on->engine.changed();
      answer_no_content(of);
    });
  });
}

// Svix leaves sensitive headers out of `headers`. Here they are masked, so that
// sending the response back does not delete them.
void get_headers(call_ptr request) {
  with_endpoint(std::move(request), [](call& of, auto&, const auto& row) {
    const auto is_sensitive = [&](const header& one) {
      return is_secret_header(one.name) || hides_header_values(of.who, row);
    };
    json_writer out;
    out.note_owner(row.tenant);
    out.begin_object().key("headers").begin_object();
    for (const header& one : row.headers)
      out.key(one.name).string(is_sensitive(one) ? masked_value : one.value);
    out.end_object().key("sensitive").begin_array();
    for (const header& one : row.headers)
      if (is_sensitive(one))
        out.string(one.name);
    out.end_array().end_object();
    answer_json(of, 200, std::move(out));
  });
}

} // namespace

std::vector<route> header_routes() {
  return {
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/headers", get_headers,
       scope::read, belongs::to_tenant},
      {"PUT", "/api/v1/app/{app}/endpoint/{endpoint}/headers",
       update_headers<body_use::replace>, scope::manage, belongs::to_tenant},
      {"PATCH", "/api/v1/app/{app}/endpoint/{endpoint}/headers",
       update_headers<body_use::change>, scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
