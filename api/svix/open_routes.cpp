#include "api/svix/open_routes.hpp"

#include "api/portal/allowlist.hpp"
#include "api/svix/routes.hpp"
#include "core/ascii.hpp"

#include <map>

namespace postrider::api::svix {

namespace {

void write_path_parameters(json_writer& out, std::string_view path) {
  out.key("parameters").begin_array();
  while (path.find('{') != std::string_view::npos) {
    path.remove_prefix(path.find('{') + 1);
    out.begin_object().key("name").string(path.substr(0, path.find('}')));
    out.key("in").string("path").key("required").boolean(true);
    out.key("schema").raw(R"({"type":"string"})").end_object();
  }
  out.end_array();
}

void write_access(json_writer& out, const route& entry) {
  out.key(ascii_lower(entry.method)).begin_object().key("description");
  out.string("Needs the scope `" + std::string{to_string(entry.needs)} + "`"
             + (refuse_portal_route({{}, false}, entry)
                    ? "."
                    : " or a portal token."));
  out.end_object();
}

/// Lists the supported operations. Their bodies are defined by Svix.
std::string route_document() {
  std::map<std::string_view, std::vector<route>> paths;
  for (const auto& entry : routes())
    paths[entry.path].push_back(entry);
  json_writer out;
  out.begin_object().key("openapi").string("3.1.0");
  out.key("info").raw(
      R"({"title":"The Svix operations that Postrider supports","version":"1"})");
  out.key("components")
      .raw(R"({"securitySchemes":{"key":{"type":"http","scheme":"bearer"}}})");
  out.key("security").raw(R"([{"key":[]}])");
  out.key("paths").begin_object();
  for (const auto& [path, entries] : paths) {
    write_path_parameters(out.key(path).begin_object(), path);
    for (const auto& entry : entries)
      write_access(out, entry);
    out.end_object();
  }
  return out.end_object().end_object().take();
}

} // namespace

std::optional<net::server_response> open_response(const call& request) {
  if (request.request.method != "GET" && request.request.method != "HEAD")
    return std::nullopt;
  auto path = request.path;
  if (path.ends_with('/'))
    path.remove_suffix(1);
  if (path == "/api/v1/health/ping")
    return net::server_response{204, {}, {}};
  if (path != "/api/v1/openapi.json")
    return std::nullopt;
  static const auto document = route_document();
  return net::server_response{
      200, {{"Content-Type", "application/json"}}, document};
}

} // namespace postrider::api::svix
