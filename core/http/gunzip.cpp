#include "core/http/gunzip.hpp"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <memory>
#include <new>

namespace postrider {

bool declares_gzip(const header& field) {
  return same_header_name(field.name, "content-encoding")
         && (same_header_name(field.value, "gzip")
             || same_header_name(field.value, "x-gzip"));
}

std::variant<std::string, gunzip_error> gunzip(std::string_view bytes,
                                               std::size_t limit) {
  return gunzip_within(bytes, limit);
}

std::variant<std::string, gunzip_error> gunzip_within(std::string_view bytes,
                                                      std::size_t& budget) {
  const auto limit = std::min(budget, max_inflated_size);
  constexpr int gzip_format = MAX_WBITS + 16;
  z_stream stream{};
  if (inflateInit2_(&stream, gzip_format, ZLIB_VERSION, sizeof stream) != Z_OK)
    throw std::bad_alloc{};
  const std::unique_ptr<z_stream, decltype(&inflateEnd)> end{&stream,
                                                             inflateEnd};
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  std::string out;
  std::array<char, 16384> chunk{};
  for (;;) {
    stream.next_out = reinterpret_cast<Bytef*>(chunk.data());
    stream.avail_out = static_cast<uInt>(chunk.size());
    const int status = inflate(&stream, Z_NO_FLUSH);
    const auto added = chunk.size() - stream.avail_out;
    budget -= std::min(budget, added);
    if (status != Z_OK && status != Z_STREAM_END)
      return gunzip_error::malformed;
    if (out.size() + added > limit)
      return gunzip_error::too_large;
    out.append(chunk.data(), added);
    if (status == Z_STREAM_END) {
      if (stream.avail_in == 0)
        return out;
      inflateReset(&stream);
    }
  }
}

std::optional<std::string> inflated_payload(std::span<const header> headers,
                                            std::string_view payload) {
  if (std::ranges::none_of(headers, declares_gzip))
    return std::nullopt;
  auto result = gunzip(payload, max_inflated_size);
  if (auto* plain = std::get_if<std::string>(&result))
    return std::move(*plain);
  return std::nullopt;
}

} // namespace postrider
