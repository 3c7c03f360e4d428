#include "net/client/response_text.hpp"

#include "core/ascii.hpp"
#include "core/text/text_decoder.hpp"
#include "core/text_encoding.hpp"
#include "core/utf8.hpp"

#include <zlib.h>

#include <algorithm>

namespace postrider::net::client {

namespace {

std::string lowercase_header(const attempt_result& result,
                             std::string_view name) {
  std::string out{find_header(result.headers, name).value_or("")};
  std::ranges::transform(out, out.begin(), ascii_lower);
  return out;
}

/// Inflates the first `limit` bytes in place. The input may be truncated.
bool inflate_prefix(std::string& body, int window_bits, std::size_t limit) {
  std::string out(limit, '\0');
  z_stream stream{};
  if (inflateInit2(&stream, window_bits) != Z_OK)
    return false;
  stream.next_in = reinterpret_cast<Bytef*>(body.data());
  stream.avail_in = static_cast<uInt>(body.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  const int status = inflate(&stream, Z_SYNC_FLUSH);
  out.resize(stream.total_out);
  inflateEnd(&stream);
  if (status != Z_OK && status != Z_STREAM_END)
    return false;
  body = std::move(out);
  return true;
}

void decompress_body(std::string& body, const std::string& coding,
                     std::size_t limit) {
  if (coding.empty() || coding == "identity")
    return;
  constexpr int gzip_or_zlib = MAX_WBITS + 32;
  constexpr int raw_deflate = -MAX_WBITS;
  if (inflate_prefix(body, gzip_or_zlib, limit)
      || (coding == "deflate" && inflate_prefix(body, raw_deflate, limit)))
    return;
  // Some servers put a charset in this header, or label plain text as gzip.
  if (!coding.starts_with("utf")
      && find_invalid_utf8(body) != std::string::npos)
    body = "[cannot decode Content-Encoding: " + coding.substr(0, 32) + "]";
}

/// Servers often declare Latin-1 by default while sending UTF-8.
bool is_latin1(const attempt_result& result) {
  const auto& body = result.body_excerpt;
  const auto invalid = find_invalid_utf8(body);
  if (invalid == std::string::npos
      || (result.body_truncated && body.size() - invalid < 4))
    return false;
  auto type = lowercase_header(result, "content-type");
  std::erase(type, '"');
  return type.ends_with("=iso-8859-1") || type.ends_with("=latin1")
         || type.ends_with("=windows-1252");
}

} // namespace

void decode_response_text(attempt_result& result, std::size_t limit) {
  auto& body = result.body_excerpt;
  if (body.empty())
    return;
  // One extra byte reveals truncation.
  decompress_body(body, lowercase_header(result, "content-encoding"),
                  limit + 1);
  result.body_truncated = result.body_truncated || body.size() > limit;
  if (is_wide_text(body)) {
    std::string text;
    if (text_decoder{}.decode(body, text))
      body = without_bom(text);
  } else if (is_latin1(result)) {
    body = windows1252_to_utf8(body);
  }
  if (body.size() > limit) {
    body.resize(limit);
    result.body_truncated = true;
  }
}

} // namespace postrider::net::client
