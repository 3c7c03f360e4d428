#pragma once

#include "tests/api/catalog_fixture.hpp"

namespace postrider {

/// The API with keys of its own beside the configuration's.
class keyed_catalog : public api_catalog {
protected:
  /// A new key with what `more` says of it, such as `"tenant":"acme"`.
  nlohmann::json make_key(const std::string& scopes,
                          const std::string& more = "") {
    return json_of(post("/v1/api-keys", R"({"scopes":[)" + scopes + "]"
                                            + (more.empty() ? "" : ",") + more
                                            + "}"),
                   201);
  }

  /// A call that comes with `key` and no other.
  testing::raw_answer with(const std::string& key, std::string_view method,
                           std::string_view target, std::string_view body = "",
                           std::string_view headers = as_json) {
    std::string text{method};
    text.append(" ").append(target).append(" HTTP/1.1\r\nHost: h\r\n");
    text.append("Authorization: Bearer ").append(key).append("\r\n");
    text.append(headers);
    if (!body.empty())
      text.append("Content-Length: ")
          .append(std::to_string(body.size()))
          .append("\r\n");
    return send(text.append("\r\n").append(body), method == "HEAD");
  }
};

} // namespace postrider
