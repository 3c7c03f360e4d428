#include "api/common/etag.hpp"

#include "core/ascii.hpp"

#include <algorithm>
#include <charconv>

namespace postrider::api {

std::string etag_of(std::int64_t version) {
  return '"' + std::to_string(version) + '"';
}

std::variant<std::optional<std::int64_t>, problem>
read_if_match(const call& request) {
  auto tag = request.request.find("if-match");
  if (!tag || *tag == "*")
    return std::optional<std::int64_t>{};
  auto digits = *tag;
  // A compressing proxy weakens the tag, and a shell may remove its quotes.
  if (digits.starts_with("W/"))
    digits.remove_prefix(2);
  if (digits.size() > 2 && digits.front() == '"' && digits.back() == '"')
    digits = digits.substr(1, digits.size() - 2);
  std::int64_t version = 0;
  auto* end = digits.data() + digits.size();
  auto [stop, error] = std::from_chars(digits.data(), end, version);
  if (error != std::errc{} || stop != end)
    return problem{412, "precondition_failed",
                   R"(If-Match must be * or a single ETag, such as "3")"};
  return std::optional{version};
}

bool is_known(const call& request, std::int64_t version) {
  const auto header = request.request.find("if-none-match");
  if (!header)
    return false;
  const auto tag = etag_of(version);
  std::string_view rest = *header;
  while (!rest.empty()) {
    const auto end = std::min(rest.find(','), rest.size());
    auto one = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    one = trim(one);
    if (one.starts_with("W/")) // a proxy has packed the answer on the way
      one.remove_prefix(2);
    if (one == "*" || one == tag || one == std::to_string(version))
      return true;
  }
  return false;
}

void answer_unchanged(call& to, std::int64_t version) {
  answer(to, net::server_response{304, {{"ETag", etag_of(version)}}, {}});
}

problem precondition_failed() {
  return {412, "precondition_failed",
          "If-Match does not match the current ETag; fetch the resource again"};
}

} // namespace postrider::api
