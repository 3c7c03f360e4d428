// A database URL is rejected with an error, or gives values for C strings.
#include "store/sources/mysql/mysql_url.hpp"

#include "store/error.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  try {
    const auto url = store::parse_mysql_url(fuzz::text_of(data, size));
    fuzz::always(url.port != 0 && !url.host.empty(), "there is an address");
    for (const auto& part :
         {url.user, url.password, url.host, url.database, url.socket})
      fuzz::always(part.find('\0') == std::string::npos, "no part has a NUL");
  } catch (const store::error&) {
    return 0;
  }
  return 0;
}
