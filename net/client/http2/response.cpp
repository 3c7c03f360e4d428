#include "net/client/http2/response.hpp"

#include "net/client/response_text.hpp"

#include <utility>

namespace postrider::net::client::http2 {

namespace {

/// Whether the reader would take the field for another one, or for several.
bool is_ambiguous(std::string_view name, std::string_view value) {
  return name.starts_with(' ') || name.starts_with('\t')
         || name.find(':') != std::string_view::npos
         || name.find('\n') != std::string_view::npos
         || value.find('\n') != std::string_view::npos;
}

} // namespace

void response::add_field(std::string_view name, std::string_view value) {
  if (has_head())
    return;
  if (!std::exchange(in_block_, true)) {
    if (name != ":status" || value.size() != 3)
      return reject();
    success_ = value.starts_with('2');
    reader_.feed("HTTP/1.1 ");
  } else if (is_ambiguous(name, value)) {
    value = "?"; // a line without a colon is skipped and noted
  } else if (same_header_name(name, "transfer-encoding")) {
    return; // DATA frames are never chunked
  } else {
    reader_.feed(name);
    reader_.feed(": ");
  }
  reader_.feed(value);
  reader_.feed("\r\n");
}

void response::end_fields() {
  if (has_head())
    return;
  if (std::exchange(in_block_, false))
    reader_.feed("\r\n");
  else
    reject();
}

void response::add_data(std::string_view bytes) {
  if (has_head())
    reader_.feed(bytes);
  else
    reject();
}

void response::end() {
  ended_ = true;
  reader_.end_of_stream();
}

void response::cut() {
  // The reader would take the end of a body without a length as regular.
  if (!reader_.in_body())
    reader_.end_of_stream();
}

void response::move_into(attempt_result& result, bool as_text) {
  reader_.move_into(result);
  if (as_text)
    decode_response_text(result, reader_.excerpt_limit());
}

} // namespace postrider::net::client::http2
