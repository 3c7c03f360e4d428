#include "tests/support/http2_peer.hpp"

#include <openssl/ssl.h>

#include <algorithm>
#include <stdexcept>

namespace postrider::testing {

namespace {

constexpr std::size_t frame_head = 9;
constexpr std::size_t max_frame = 16 << 10;

std::string big_endian(std::size_t value, int bytes) {
  std::string out;
  while (bytes-- > 0)
    out += static_cast<char>(value >> (8 * bytes));
  return out;
}

std::uint32_t number_of(std::string_view bytes) {
  std::uint32_t out = 0;
  for (const char each : bytes)
    out = out << 8 | static_cast<unsigned char>(each);
  return out;
}

std::string hpack_string(const std::string& text) {
  constexpr std::size_t prefix = 127;
  std::string out = big_endian(std::min(text.size(), prefix), 1);
  if (text.size() >= prefix) {
    auto rest = text.size() - prefix;
    for (; rest >= 128; rest /= 128)
      out += big_endian(rest % 128 + 128, 1);
    out += big_endian(rest, 1);
  }
  return out + text;
}

nghttp2_hd_inflater* new_inflater() {
  nghttp2_hd_inflater* made = nullptr;
  if (nghttp2_hd_inflate_new(&made) != 0)
    throw std::bad_alloc{};
  return made;
}

int select_http2(SSL*, const unsigned char** chosen, unsigned char* size,
                 const unsigned char* offered, unsigned offered_size, void*) {
  const std::string_view list{reinterpret_cast<const char*>(offered),
                              offered_size};
  if (!list.starts_with("\x02h2"))
    return SSL_TLSEXT_ERR_NOACK;
  *chosen = offered + 1;
  *size = 2;
  return SSL_TLSEXT_ERR_OK;
}

} // namespace

void prefer_http2(ssl_ctx_st* context) {
  SSL_CTX_set_alpn_select_cb(context, select_http2, nullptr);
}

http2_peer::http2_peer(receiver_socket& socket)
    : socket_{socket}, inflater_{new_inflater(), nghttp2_hd_inflate_del} {}

bool http2_peer::fill(std::size_t size) {
  while (pending_.size() < size)
    if (!socket_.read_some(pending_))
      return false;
  return true;
}

bool http2_peer::readable(std::chrono::milliseconds within) const {
  return !pending_.empty() || socket_.readable(within);
}

bool http2_peer::wait_for_preface() {
  if (!fill(NGHTTP2_CLIENT_MAGIC_LEN)
      || !pending_.starts_with(NGHTTP2_CLIENT_MAGIC))
    return false;
  pending_.erase(0, NGHTTP2_CLIENT_MAGIC_LEN);
  return true;
}

bool http2_peer::has_unclaimed_request() {
  while (readable({}) && read_frame()) {
  }
  return !unclaimed_.empty();
}

bool http2_peer::read_frame() {
  if (!fill(frame_head))
    return false;
  const auto head = pending_.substr(0, frame_head);
  const auto size = number_of(head.substr(0, 3));
  if (!fill(frame_head + size))
    return false;
  const auto payload = pending_.substr(frame_head, size);
  pending_.erase(0, frame_head + size);
  const auto type = head[3];
  const bool ends_or_acks = (head[4] & NGHTTP2_FLAG_END_STREAM) != 0;
  const auto id = static_cast<std::int32_t>(number_of(head.substr(5)));
  if (type == NGHTTP2_HEADERS || type == NGHTTP2_CONTINUATION)
    take_fields(id, payload, (head[4] & NGHTTP2_FLAG_END_HEADERS) != 0);
  else if (type == NGHTTP2_DATA)
    take_data(id, payload);
  else if (type == NGHTTP2_SETTINGS && !ends_or_acks)
    take_settings(payload);
  else if (type == NGHTTP2_PING && !ends_or_acks && has_greeted_)
    send(NGHTTP2_PING, NGHTTP2_FLAG_ACK, 0, payload);
  else if (type == NGHTTP2_WINDOW_UPDATE)
    used_[id] -= number_of(payload);
  else if (type == NGHTTP2_RST_STREAM)
    resets[id] = number_of(payload);
  if ((type == NGHTTP2_HEADERS || type == NGHTTP2_DATA) && ends_or_acks)
    complete_.insert(id);
  return true;
}

void http2_peer::take_fields(std::int32_t id, std::string_view block,
                             bool last) {
  auto& request = requests[id];
  request.id = id;
  for (int flags = NGHTTP2_HD_INFLATE_EMIT;
       (flags & NGHTTP2_HD_INFLATE_EMIT) != 0;) {
    nghttp2_nv field{};
    const auto taken = nghttp2_hd_inflate_hd2(
        inflater_.get(), &field, &flags,
        reinterpret_cast<const std::uint8_t*>(block.data()), block.size(),
        last ? 1 : 0);
    if (taken < 0)
      throw std::runtime_error{"the client's HPACK is invalid"};
    block.remove_prefix(static_cast<std::size_t>(taken));
    if ((flags & NGHTTP2_HD_INFLATE_EMIT) == 0)
      break;
    request.headers.push_back({{field.name, field.name + field.namelen},
                               {field.value, field.value + field.valuelen}});
    if ((field.flags & NGHTTP2_NV_FLAG_NO_INDEX) != 0)
      request.never_indexed.insert(request.headers.back().name);
  }
  if (!last)
    return;
  nghttp2_hd_inflate_end_headers(inflater_.get());
  request.target = request.find(":path");
  unclaimed_.insert(id);
}

void http2_peer::take_data(std::int32_t id, std::string_view bytes) {
  requests[id].body += bytes;
  largest_data_frame = std::max(largest_data_frame, bytes.size());
  if (replenish && has_greeted_ && !bytes.empty()) {
    window_update(0, bytes.size());
    window_update(id, bytes.size());
  }
}

void http2_peer::take_settings(std::string_view payload) {
  for (; payload.size() >= 6; payload.remove_prefix(6))
    client_settings[static_cast<std::uint16_t>(
        number_of(payload.substr(0, 2)))] = number_of(payload.substr(2, 4));
  ++acks_owed_;
  acknowledge_settings();
}

void http2_peer::acknowledge_settings() {
  // The server's first frame must be its own SETTINGS.
  for (; has_greeted_ && acks_owed_ > 0; --acks_owed_) {
    resize_table_ = true;
    send(NGHTTP2_SETTINGS, NGHTTP2_FLAG_ACK, 0, {});
  }
}

bool http2_peer::read_until(const std::function<bool()>& condition) {
  while (!condition())
    if (!read_frame())
      return false;
  return true;
}

std::optional<http2_request> http2_peer::next_request(bool whole) {
  auto found = unclaimed_.end();
  if (!read_until([&] {
        found = std::ranges::find_if(unclaimed_, [&](std::int32_t id) {
          return !whole || complete_.contains(id);
        });
        return found != unclaimed_.end();
      }))
    return std::nullopt;
  auto request = requests.at(*found);
  unclaimed_.erase(found);
  request.at = std::chrono::steady_clock::now();
  return request;
}

bool http2_peer::send(std::uint8_t type, std::uint8_t flags, std::int32_t id,
                      std::string_view payload) {
  return socket_.write_all(
      big_endian(payload.size(), 3) + big_endian(type, 1) + big_endian(flags, 1)
      + big_endian(static_cast<std::size_t>(id), 4) + std::string{payload});
}

bool http2_peer::settings(const settings_list& values) {
  std::string payload;
  for (const auto& [id, value] : values)
    payload += big_endian(id, 2) + big_endian(value, 4);
  has_greeted_ = send(NGHTTP2_SETTINGS, 0, 0, payload);
  acknowledge_settings();
  return has_greeted_;
}

bool http2_peer::fields(std::int32_t id, const std::vector<header>& list,
                        bool first, bool last, bool end_stream) {
  std::string block;
  if (first && std::exchange(resize_table_, false))
    block += '\x20'; // a table of size 0
  for (const auto& [name, value] : list)
    block += '\0' + hpack_string(name) + hpack_string(value);
  std::string_view rest = block;
  do {
    const auto piece = rest.substr(0, max_frame);
    rest.remove_prefix(piece.size());
    std::uint8_t flags = 0;
    if (first && end_stream)
      flags |= NGHTTP2_FLAG_END_STREAM;
    if (last && rest.empty())
      flags |= NGHTTP2_FLAG_END_HEADERS;
    if (!send(first ? NGHTTP2_HEADERS : NGHTTP2_CONTINUATION, flags, id, piece))
      return false;
    first = false;
  } while (!rest.empty());
  return true;
}

bool http2_peer::respond(std::int32_t id, int status) {
  return fields(id, {{":status", std::to_string(status)}}, true, true, true);
}

bool http2_peer::data(std::int32_t id, std::string_view bytes,
                      bool end_stream) {
  const auto room = [&] {
    return NGHTTP2_INITIAL_WINDOW_SIZE - std::max(used_[0], used_[id]);
  };
  do {
    if (!read_until([&] { return room() > 0 || resets.contains(id); })
        || resets.contains(id))
      return false;
    const auto piece =
        bytes.substr(0, std::min(max_frame, static_cast<std::size_t>(room())));
    bytes.remove_prefix(piece.size());
    used_[0] += std::ssize(piece);
    used_[id] += std::ssize(piece);
    if (!send(NGHTTP2_DATA, end_stream && bytes.empty() ? 1 : 0, id, piece))
      return false;
  } while (!bytes.empty());
  return true;
}

bool http2_peer::reset(std::int32_t id, std::uint32_t code) {
  return send(NGHTTP2_RST_STREAM, 0, id, big_endian(code, 4));
}

bool http2_peer::goaway(std::int32_t last_id, std::uint32_t code) {
  return send(NGHTTP2_GOAWAY, 0, 0,
              big_endian(static_cast<std::size_t>(last_id), 4)
                  + big_endian(code, 4));
}

bool http2_peer::window_update(std::int32_t id, std::size_t bytes) {
  return send(NGHTTP2_WINDOW_UPDATE, 0, id, big_endian(bytes, 4));
}

} // namespace postrider::testing
