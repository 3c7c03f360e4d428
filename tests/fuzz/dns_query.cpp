// The benchmark's name server: a reply repeats the query's id and question.
#include "bench/load/receiver/dns_reply.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  constexpr std::size_t header_size = 12;
  const std::string_view query = fuzz::text_of(data, size);
  const auto reply = app::dns_reply(query, [&](std::string_view label) {
    always(query.substr(header_size + 1).starts_with(label),
           "the first label is looked up");
    return std::nullopt;
  });
  if (reply.empty())
    return 0;
  always(query.starts_with(reply.substr(0, 2)), "the id is repeated");
  always(query.substr(header_size).starts_with(reply.substr(header_size)),
         "the question is repeated");
  return 0;
}
