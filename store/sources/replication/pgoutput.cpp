#include "store/sources/replication/pgoutput.hpp"

namespace postrider::store::pgoutput {

namespace {

/// PostgreSQL counts microseconds from 2000.
constexpr std::chrono::sys_seconds year_2000{std::chrono::seconds{946'684'800}};

/// Reads big-endian fields. Past the end it is invalid and yields zeros.
class field_reader {
public:
  explicit field_reader(std::string_view bytes) : rest_{bytes} {}

  std::string_view bytes(std::size_t count) {
    if (count > rest_.size()) {
      invalidate();
      return {};
    }
    const auto out = rest_.substr(0, count);
    rest_.remove_prefix(count);
    return out;
  }

  template <class Number>
  Number number() {
    std::uint64_t out = 0;
    for (const char c : bytes(sizeof(Number)))
      out = out << 8 | static_cast<unsigned char>(c);
    return static_cast<Number>(out);
  }

  std::string_view string() {
    const auto out = bytes(rest_.find('\0'));
    bytes(1);
    return out;
  }

  void skip_rest() { rest_ = {}; }
  void invalidate() { valid_ = false; }
  bool valid() const { return valid_; }
  bool complete() const { return valid_ && rest_.empty(); }

private:
  std::string_view rest_;
  bool valid_ = true;
};

begin read_begin(field_reader& in) {
  in.bytes(8); // position of the commit
  const std::chrono::milliseconds time{in.number<std::int64_t>() / 1000};
  return {year_2000 + time, in.number<std::uint32_t>()};
}

commit read_commit(field_reader& in) {
  in.bytes(1 + 8); // flags, position of the commit
  const commit out{in.number<lsn>()};
  in.bytes(8); // time
  return out;
}

relation read_relation(field_reader& in) {
  relation out;
  out.id = in.number<std::uint32_t>();
  out.schema = in.string();
  out.name = in.string();
  in.bytes(1); // replica identity
  for (auto left = in.number<std::uint16_t>(); left > 0 && in.valid(); --left) {
    in.bytes(1); // flags
    auto& column = out.columns.emplace_back();
    column.name = in.string();
    column.type = in.number<std::uint32_t>();
    in.bytes(4); // type modifier
  }
  return out;
}

insert read_insert(field_reader& in) {
  insert out;
  out.relation = in.number<std::uint32_t>();
  if (in.number<char>() != 'N')
    in.invalidate();
  for (auto left = in.number<std::uint16_t>(); left > 0 && in.valid(); --left) {
    auto& next = out.values.emplace_back();
    const char form = in.number<char>();
    if (form == 't')
      next = {value::form::text, in.bytes(in.number<std::uint32_t>())};
    else if (form == 'u')
      next.is = value::form::omitted;
    else if (form != 'n')
      in.invalidate();
  }
  return out;
}

message read_change(field_reader& in) {
  in.bytes(8 + 8 + 8); // two positions and the server's time
  const char kind = in.number<char>();
  switch (kind) {
  case 'B':
    return read_begin(in);
  case 'C':
    return read_commit(in);
  case 'R':
    return read_relation(in);
  case 'I':
    return read_insert(in);
  default:
    if (std::string_view{"UDTYOM"}.find(kind) == std::string_view::npos)
      in.invalidate();
    in.skip_rest();
    return ignored{};
  }
}

} // namespace

std::optional<message> parse(std::string_view bytes) {
  field_reader in{bytes};
  std::optional<message> out;
  const char kind = in.number<char>();
  if (kind == 'w') {
    out = read_change(in);
  } else if (kind == 'k') {
    out = keepalive{in.number<lsn>()};
    in.bytes(8 + 1); // the server's time, and whether it wants a reply
  }
  if (!in.complete())
    out.reset();
  return out;
}

std::string status_update(lsn written, lsn flushed, bool request_reply,
                          std::chrono::system_clock::time_point now) {
  const auto time = floor<std::chrono::microseconds>(now - year_2000).count();
  std::string out = "r";
  // Written, flushed and applied.
  for (const auto field :
       {written, flushed, flushed, static_cast<std::uint64_t>(time)})
    for (int shift = 56; shift >= 0; shift -= 8)
      out += static_cast<char>(field >> shift);
  return out + (request_reply ? '\1' : '\0');
}

} // namespace postrider::store::pgoutput
