#include "api/ui/pages.hpp"

#include "api/common/names.hpp"
#include "api/ui/assets.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace postrider::api {

namespace {

constexpr std::string_view portal_path = "/ui/portal";

const ui_asset* find_asset(std::string_view path) {
  const auto name = path == "/ui/" || path == portal_path
                        ? std::string_view{"index.html"}
                        : path.substr(path.find('/', 1) + 1);
  const auto assets = ui_assets();
  const auto found = std::ranges::find(assets, name, &ui_asset::name);
  return found == assets.end() ? nullptr : &*found;
}

std::string content_security_policy(const call& request) {
  std::string ancestors;
  if (request.path == portal_path)
    for (const auto& origin : request.on->options.portal.frame_origins)
      ancestors.append(" ").append(origin);
  return "default-src 'none'; script-src 'self'; style-src 'self'; "
         "img-src 'self' data:; connect-src 'self'; base-uri 'none'; "
         "form-action 'none'; require-trusted-types-for 'script'; "
         "frame-ancestors"
         + (ancestors.empty() ? " 'none'" : ancestors);
}

/// True if `Accept-Encoding` lists gzip with a weight other than zero.
bool accepts_gzip(const call& request) {
  const auto codings =
      ascii_lower(request.request.find("accept-encoding").value_or(""));
  const auto start = codings.find("gzip");
  if (start == std::string::npos)
    return false;
  const auto entry = codings.substr(start, codings.find(',', start) - start);
  return entry.find("q=") == std::string::npos
         || entry.find_first_of("123456789") != std::string::npos;
}

/// Like `answer`, but a browser may keep the response if it revalidates it.
void respond_revalidated(call& to, net::server_response response) {
  to.on->options.meters->answered(nullptr, response.status,
                                  std::chrono::steady_clock::now() - to.since);
  response.headers.insert(
      response.headers.end(),
      {{"X-Request-Id", to.id},
       {"X-Content-Type-Options", "nosniff"},
       {"Cache-Control", "no-cache"},
       {"Referrer-Policy", "no-referrer"},
       {"Content-Security-Policy", content_security_policy(to)}});
  to.respond(std::move(response));
}

void respond_with_asset(call& to, const ui_asset& asset) {
  const bool gzip = accepts_gzip(to);
  const auto etag = '"' + std::string{asset.digest} + (gzip ? "-gzip\"" : "\"");
  net::server_response response{
      304, {{"ETag", etag}, {"Vary", "Accept-Encoding"}}, {}};
  const auto cached = to.request.find("if-none-match").value_or("");
  if (cached != "*" && cached.find(etag) == std::string_view::npos) {
    response.status = 200;
    response.headers.push_back(
        {"Content-Type", std::string{asset.content_type}});
    if (gzip)
      response.headers.push_back({"Content-Encoding", "gzip"});
    response.body = gzip ? asset.gzipped : asset.plain;
  }
  respond_revalidated(to, std::move(response));
}

/// `location` is relative, so that it holds under a proxy's path prefix.
void redirect_to(call& to, std::string location) {
  respond_revalidated(to, {308, {{"Location", std::move(location)}}, {}});
}

} // namespace

void serve_ui(call& request) {
  const auto& method = request.request.method;
  if (method != "GET" && method != "HEAD")
    return answer(request, problem{405,
                                   "method_not_allowed",
                                   "only GET is allowed for this path",
                                   {},
                                   {{"Allow", "GET, HEAD"}}});
  if (request.path == "/ui")
    return redirect_to(request, "ui/");
  if (request.path == "/ui/portal/")
    return redirect_to(request, "../portal");
  const auto* asset = find_asset(request.path);
  if (asset == nullptr)
    return answer(request, not_found("path not found"));
  respond_with_asset(request, *asset);
}

} // namespace postrider::api
