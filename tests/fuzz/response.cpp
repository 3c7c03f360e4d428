// A receiver's answer is judged the same wherever its bytes are split, keeps a
// status once read, and leaves nothing unread on a connection that is used
// again (M-02).
#include "core/http/redirect.hpp"
#include "net/client/oauth/token_answer.hpp"
#include "net/client/response_reader.hpp"
#include "net/client/response_text.hpp"
#include "net/client/tunnel.hpp"
#include "tests/fuzz/pieces.hpp"

#include <algorithm>
#include <initializer_list>

using namespace postrider;
using namespace postrider::net::client;
using fuzz::always;

namespace {

const response_limits limits{2048, 4096, 256};

struct reading {
  attempt_result result;
  bool reusable = false;
};

reading read(std::string_view text, std::initializer_list<std::size_t> ends) {
  response_reader reader{limits};
  std::size_t from = 0;
  bool had_status = false;
  for (const auto end : ends) {
    if (!reader.finished())
      reader.feed(text.substr(from, end - from));
    always(reader.has_status() || !had_status, "a status stays");
    had_status = reader.has_status();
    from = end;
  }
  reading out;
  if (!reader.finished())
    reader.end_of_stream();
  always(reader.finished(), "an end is an end");
  out.reusable = reader.reusable();
  reader.move_into(out.result);
  return out;
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const auto whole = read(text, {size});
  const auto split = read(text, {fuzz::split_of(text), size});
  always(whole.result.status == split.result.status,
         "the same status however it is split");
  always(whole.result.error == split.result.error,
         "the same fault however it is split");
  always(whole.result.headers == split.result.headers
             && whole.result.body_excerpt == split.result.body_excerpt,
         "the same content however it is split");
  always(!whole.reusable || split.reusable,
         "what may be used again may be so however it is split");
  always(whole.result.body_excerpt.size() <= limits.excerpt,
         "a bounded excerpt");
  if (whole.result.status)
    always(*whole.result.status >= 100 && *whole.result.status <= 599,
           "a status of HTTP");
  else
    always(whole.result.error != attempt_error::none, "a reason without one");
  if (const auto detail = failure_detail(whole.result);
      whole.result.status && detail != whole.result.detail) {
    always(detail.size() < max_shown_location + 64
               && std::ranges::all_of(
                   detail, [](char c) { return c >= ' ' && c <= '~'; }),
           "a Location is shown as bounded, printable text");
    const auto stored = stored_response(whole.result);
    const auto parts = split_stored_response(whole.result.status, stored);
    always(parts.detail == detail && parts.body == whole.result.body_excerpt,
           "a stored redirect is read back");
  }
  auto decoded = whole.result;
  decode_response_text(decoded, limits.excerpt);
  always(decoded.body_excerpt.size() <= limits.excerpt, "bounded decoding");
  const auto granted = read_token(decoded, {});
  if (const auto* token = std::get_if<access_token>(&granted))
    always(header_lines{{"authorization", token->text}}.fault().empty()
               && token->lasts.count() >= 0,
           "a usable token");
  tunnel way{"1.2.3.4", 443, ""};
  if (way.feed(text) == tunnel::state::refused)
    always(!way.refusal().detail.empty()
               && way.refusal().error != attempt_error::none,
           "a refusal says why");
  return 0;
}
