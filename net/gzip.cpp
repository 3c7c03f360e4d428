#include "net/gzip.hpp"

#include <zlib.h>

#include <memory>
#include <new>

namespace postrider::net {

std::string gzip(std::string_view bytes) {
  constexpr int gzip_format = MAX_WBITS + 16;
  constexpr int memory_level = 8;
  z_stream stream{};
  if (deflateInit2_(&stream, Z_BEST_SPEED, Z_DEFLATED, gzip_format,
                    memory_level, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
                    sizeof stream)
      != Z_OK)
    throw std::bad_alloc{};
  const std::unique_ptr<z_stream, decltype(&deflateEnd)> end{&stream,
                                                             deflateEnd};
  std::string out(deflateBound(&stream, bytes.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  deflate(&stream, Z_FINISH); // cannot fail with a buffer of this size
  out.resize(stream.total_out);
  return out;
}

} // namespace postrider::net
