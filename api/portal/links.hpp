#pragma once

#include "api/common/call.hpp"
#include "api/common/object_reader.hpp"
#include "store/catalog/access/portal_links.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace postrider::api {

/// Followed by 48 hexadecimal digits. No release takes it for an API key.
inline constexpr std::string_view portal_token_prefix = "prt_";

struct issued_link {
  store::portal_link_row row;
  std::string token;
  std::string url;
};

/// Reads a link's lifetime from the field `name`, if it is given.
void read_link_lifetime(object_reader& body, std::string_view name,
                        store::new_portal_link& into);

/// Creates a link to the tenant in the request's path. Nothing if an error
/// response was sent.
std::optional<issued_link> issue_link(call& request, store::catalog& db,
                                      store::new_portal_link wanted);

/// Revokes the portal token that the request came with, and responds.
void sign_out(call_ptr request);

} // namespace postrider::api
