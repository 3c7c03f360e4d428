#include "tests/support/http2_translator.hpp"

#include "core/ascii.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace postrider::testing {

bool http2_translator::write(std::string_view text) {
  pending_ += text;
  while (alive_ && advance()) {
  }
  if (!fields_.empty())
    send_fields(false);
  while (alive_ && peer_.readable({}) && !peer_.resets.contains(id_))
    alive_ = peer_.read_frame();
  return alive_ && !peer_.resets.contains(id_);
}

void http2_translator::finish() {
  if (phase_ == phase::body && !left_)
    peer_.data(id_, {}, true);
}

std::optional<std::string> http2_translator::take_line() {
  const auto end = pending_.find("\r\n");
  if (end == std::string::npos)
    return std::nullopt;
  auto line = pending_.substr(0, end);
  pending_.erase(0, end + 2);
  return line;
}

bool http2_translator::advance() {
  if (phase_ == phase::done)
    return false;
  if (phase_ == phase::body || phase_ == phase::chunk)
    return send_body();
  const auto line = take_line();
  if (!line)
    return false;
  if (phase_ != phase::chunk_size) {
    take_head_line(*line);
  } else if (!line->empty()) {
    left_ = std::strtoul(line->c_str(), nullptr, 16);
    phase_ = phase::chunk;
    if (left_ == 0U) {
      phase_ = phase::done;
      peer_.data(id_, {}, true);
    }
  }
  return true;
}

void http2_translator::take_head_line(const std::string& line) {
  if (phase_ == phase::status) {
    status_ = line.substr(std::min<std::size_t>(line.size(), 9), 3);
    fields_.push_back({":status", status_});
    phase_ = phase::fields;
    return;
  }
  if (line.empty())
    return send_fields(true);
  const auto colon = std::min(line.find(':'), line.size() - 1);
  header field{line.substr(0, colon),
               std::string{trim(line.substr(colon + 1))}};
  std::ranges::transform(field.name, field.name.begin(), ascii_lower);
  if (field.name == "content-length")
    left_ = std::strtoul(field.value.c_str(), nullptr, 10);
  if (field.name == "transfer-encoding")
    chunked_ = true;
  else if (field.name != "connection")
    fields_.push_back(std::move(field));
}

void http2_translator::send_fields(bool last) {
  const bool interim = status_.starts_with('1');
  const bool empty = last && !interim && (status_ == "204" || left_ == 0U);
  const bool first = !std::exchange(block_begun_, !last);
  alive_ = peer_.fields(id_, std::exchange(fields_, {}), first, last, empty);
  if (empty && !first)
    peer_.data(id_, {}, true);
  if (!last)
    return;
  if (interim)
    phase_ = phase::status;
  else if (empty)
    phase_ = phase::done;
  else
    phase_ = chunked_ ? phase::chunk_size : phase::body;
}

bool http2_translator::send_body() {
  if (pending_.empty())
    return false;
  const auto piece = pending_.substr(0, left_.value_or(pending_.size()));
  pending_.erase(0, piece.size());
  if (left_)
    *left_ -= piece.size();
  if (left_ == 0U)
    phase_ = chunked_ ? phase::chunk_size : phase::done;
  alive_ = peer_.data(id_, piece, phase_ == phase::done);
  return true;
}

} // namespace postrider::testing
