#include "core/text/input_file.hpp"

#include <algorithm>
#include <cerrno>
#include <system_error>

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

namespace postrider {

namespace {

[[noreturn]] void throw_input_errno() {
  throw input_error{std::generic_category().message(errno)};
}

void check_input_size(std::size_t size, std::size_t limit) {
  if (size <= limit)
    return;
  const auto shown = limit >= 1U << 20U ? std::to_string(limit >> 20U) + " MiB"
                                        : std::to_string(limit >> 10U) + " KiB";
  throw input_error{"it exceeds the " + shown + " limit"};
}

} // namespace

input_file::input_file()
    : descriptor_{::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0)} {
  if (descriptor_ < 0)
    throw_input_errno();
}

input_file::input_file(const std::string& path)
    : descriptor_{::open(path.c_str(), O_RDONLY | O_CLOEXEC)} {
  if (descriptor_ < 0)
    throw_input_errno();
}

input_file::~input_file() {
  ::close(descriptor_);
}

std::string
input_file::read_chunk(const std::function<void()>& while_waiting) const {
  std::string chunk(std::size_t{64} << 10U, '\0');
  for (int timeout_ms = 0;; timeout_ms = 100) {
    pollfd input{descriptor_, POLLIN, 0};
    if (::poll(&input, 1, timeout_ms) == 0) {
      if (while_waiting)
        while_waiting();
      continue;
    }
    const auto size = ::read(descriptor_, chunk.data(), chunk.size());
    if (size >= 0) {
      chunk.resize(static_cast<std::size_t>(size));
      return chunk;
    }
    if (errno != EINTR && errno != EAGAIN)
      throw_input_errno();
  }
}

bool input_file::fill_buffer(const std::function<void()>& while_waiting) {
  // Reported one call late, so that the lines before the error are read first.
  if (malformed_)
    throw input_error{
        "it is truncated or invalid UTF-16 or UTF-32 (save it as UTF-8)"};
  if (at_end_)
    return false;
  const auto chunk = read_chunk(while_waiting);
  at_end_ = chunk.empty();
  malformed_ = !decoder_.decode(chunk, buffer_);
  return true;
}

std::string input_file::read_bytes(std::size_t limit) {
  std::string bytes;
  for (auto chunk = read_chunk({}); !chunk.empty(); chunk = read_chunk({})) {
    check_input_size(bytes.size() + chunk.size(), limit);
    bytes += chunk;
  }
  return bytes;
}

std::string input_file::read_text(std::size_t limit) {
  while (fill_buffer({}))
    check_input_size(buffer_.size(), limit);
  return remove_byte_order_marks(buffer_);
}

std::optional<std::string>
input_file::read_line(std::size_t limit,
                      const std::function<void()>& while_waiting) {
  auto end = buffer_.find('\n', consumed_);
  while (end == std::string::npos) {
    buffer_.erase(0, consumed_);
    consumed_ = 0;
    const auto searched = buffer_.size();
    check_input_size(searched, limit);
    if (!fill_buffer(while_waiting)) {
      if (buffer_.empty())
        return std::nullopt;
      buffer_ += '\n';
    }
    end = buffer_.find('\n', searched);
  }
  const auto line =
      std::string_view{buffer_}.substr(consumed_, end - consumed_);
  check_input_size(line.size(), limit);
  consumed_ = end + 1;
  return remove_byte_order_marks(line);
}

bool input_file::world_readable() const {
  struct stat status {};
  return ::fstat(descriptor_, &status) == 0 && (status.st_mode & S_IROTH) != 0;
}

std::string normalize_lines(std::string_view text) {
  std::string out;
  for (text = trim_whitespace(text); !text.empty();) {
    const auto end = std::min(text.find_first_of("\r\n"), text.size());
    out += trim_whitespace(text.substr(0, end));
    out += '\n';
    text = trim_whitespace(text.substr(end));
  }
  return out;
}

} // namespace postrider
