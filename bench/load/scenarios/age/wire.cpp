#include "bench/load/scenarios/age/wire.hpp"

#include <array>
#include <cerrno>
#include <cstdint>
#include <system_error>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace postrider::app::wire {

namespace {

std::uint32_t big_endian(std::string_view bytes) {
  std::uint32_t value = 0;
  for (const char byte : bytes)
    value = value << 8 | static_cast<unsigned char>(byte);
  return value;
}

void require(bool done, const std::string& what) {
  if (!done)
    throw std::system_error{errno, std::generic_category(), what};
}

void call_with_address(int (*call)(int, const sockaddr*, socklen_t),
                       int descriptor, const std::string& path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  const auto* general = reinterpret_cast<const sockaddr*>(&address);
  require(call(descriptor, general, sizeof address) == 0, path);
}

} // namespace

std::string message::text(int index) const {
  std::size_t start = 0;
  for (; index > 0; --index)
    start = body.find('\0', start) + 1;
  return body.c_str() + start;
}

std::vector<std::string> message::columns() const {
  std::vector<std::string> all;
  for (std::size_t at = 2; at < body.size(); at += 4 + all.back().size()) {
    const auto size = big_endian(body.substr(at, 4));
    all.push_back(body.substr(at + 4, size == UINT32_MAX ? 0 : size));
  }
  return all;
}

message query(const std::string& sql) {
  return {'Q', sql + '\0'};
}

messages execution(const std::string& statement) {
  return {{'B', '\0' + statement + std::string(7, '\0')},
          {'D', {'P', '\0'}},
          {'E', std::string(5, '\0')}};
}

stream::stream(int descriptor) : descriptor_{descriptor} {
  require(descriptor >= 0, "socket");
}

stream::~stream() {
  ::close(descriptor_);
}

void stream::connect(const std::string& path) {
  call_with_address(::connect, descriptor_, path);
}

void stream::listen(const std::string& path) {
  ::unlink(path.c_str());
  call_with_address(::bind, descriptor_, path);
  require(::listen(descriptor_, SOMAXCONN) == 0, path);
}

void stream::shut_down() noexcept {
  ::shutdown(descriptor_, SHUT_RDWR);
}

std::string stream::take(std::size_t bytes) {
  while (buffer_.size() - taken_ < bytes) {
    buffer_.erase(0, taken_);
    taken_ = 0;
    std::array<char, 65536> chunk;
    const auto got = ::read(descriptor_, chunk.data(), chunk.size());
    require(got > 0, "read");
    buffer_.append(chunk.data(), static_cast<std::size_t>(got));
  }
  taken_ += bytes;
  return buffer_.substr(taken_ - bytes, bytes);
}

message stream::read(bool typed) {
  const char type = typed ? take(1)[0] : '\0';
  return {type, take(big_endian(take(4)) - 4)};
}

messages stream::read_until(std::string_view types) {
  messages all{read()};
  while (types.find(all.back().type) == types.npos)
    all.push_back(read());
  return all;
}

void stream::write(const messages& all) {
  std::string bytes;
  for (const auto& one : all) {
    if (one.type != 0)
      bytes += one.type;
    for (const int shift : {24, 16, 8, 0})
      bytes += static_cast<char>((one.body.size() + 4) >> shift);
    bytes += one.body;
  }
  for (std::string_view left = bytes; !left.empty();) {
    const auto sent =
        ::send(descriptor_, left.data(), left.size(), MSG_NOSIGNAL);
    require(sent > 0, "send");
    left.remove_prefix(static_cast<std::size_t>(sent));
  }
}

} // namespace postrider::app::wire
