#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace postrider::app::wire {

/// A message of PostgreSQL's protocol.
struct message {
  char type = 0; ///< 0 for the first message of a client, which has none
  std::string body;

  /// The `index`th null-terminated string of the body.
  std::string text(int index) const;
  /// The columns of a DataRow.
  std::vector<std::string> columns() const;
};

using messages = std::vector<message>;

message query(const std::string& sql);
/// Bind, Describe and Execute for a prepared statement without parameters.
messages execution(const std::string& statement);

/// A blocking Unix socket. Throws `std::runtime_error` once it is closed.
class stream {
public:
  /// Takes over the result of `socket` or `accept`.
  explicit stream(int descriptor);
  ~stream();
  stream(const stream&) = delete;
  stream& operator=(const stream&) = delete;

  int descriptor() const noexcept { return descriptor_; }
  void connect(const std::string& path);
  void listen(const std::string& path);
  /// Ends a wait in another thread.
  void shut_down() noexcept;

  bool has_buffered() const noexcept { return taken_ < buffer_.size(); }
  message read(bool typed = true);
  /// Up to and including the first message of one of these types.
  messages read_until(std::string_view types);
  void write(const messages& all);

private:
  std::string take(std::size_t bytes);

  int descriptor_;
  std::string buffer_;
  std::size_t taken_ = 0;
};

} // namespace postrider::app::wire
