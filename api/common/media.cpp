#include "api/common/media.hpp"
#include "api/common/names.hpp"
#include "core/ascii.hpp"

#include <algorithm>

namespace postrider::api {

std::string media_type_of(const call& request) {
  auto type = request.request.find("content-type");
  if (!type)
    return "application/json";
  return ascii_lower(trim(type->substr(0, type->find(';'))));
}

std::optional<problem>
refuse_media_type(const call& request,
                  std::initializer_list<std::string_view> known) {
  auto full = ascii_lower(request.request.find("content-type").value_or(""));
  auto charset = full.find("charset=");
  auto unicode =
      charset == full.npos || full.find("utf-8", charset) != full.npos;
  auto type = media_type_of(request);
  if (unicode && std::find(known.begin(), known.end(), type) != known.end())
    return {};
  std::string wanted;
  for (auto name : known)
    wanted.append(wanted.empty() ? "" : " or ").append(name);
  return problem{415, "unsupported_media_type",
                 "send the body as " + wanted + " in UTF-8"};
}

std::optional<problem> refuse_accept(const call& request) {
  auto accept = request.request.find("accept");
  if (!accept)
    return {};
  auto ranges = ascii_lower(*accept);
  for (auto good :
       {"*/*", "application/*", "application/json", "application/problem+json"})
    if (ranges.find(good) != ranges.npos)
      return {};
  return problem{406, "not_acceptable",
                 "the Accept header must allow application/json"};
}

} // namespace postrider::api
