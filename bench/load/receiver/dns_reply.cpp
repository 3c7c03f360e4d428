#include "bench/load/receiver/dns_reply.hpp"

namespace postrider::app {

std::string dns_reply(std::string_view query, const address_lookup& look_up) {
  using namespace std::string_view_literals;
  constexpr std::size_t header_size = 12;
  constexpr auto type_a_class_in = "\0\1\0\1"sv;
  const auto label_size = [&](std::size_t at) -> std::size_t {
    return static_cast<unsigned char>(query[at]);
  };
  auto name_end = header_size;
  while (name_end < query.size() && query[name_end] != 0)
    name_end += 1 + label_size(name_end);
  const auto question_end = name_end + 1 + type_a_class_in.size();
  if (question_end > query.size())
    return {};

  std::optional<ipv4_bytes> address;
  if (query.substr(name_end + 1).starts_with(type_a_class_in))
    address = look_up(query.substr(header_size + 1, label_size(header_size)));
  std::string reply{query.substr(0, 2)}; // the id
  reply += "\x85\x80\0\1"sv; // authoritative, no error, one question
  reply += address ? "\0\1\0\0\0\0"sv : "\0\0\0\0\0\0"sv; // record counts
  reply += query.substr(header_size, question_end - header_size);
  if (address) {
    reply += "\xc0\x0c"sv; // points to the name in the question
    reply += type_a_class_in;
    reply += "\0\0\0\0\0\4"sv; // the TTL and the address's length
    reply.append(address->begin(), address->end());
  }
  return reply;
}

} // namespace postrider::app
