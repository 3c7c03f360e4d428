#include "config/fault_limit.hpp"

#include <fmt/format.h>

namespace postrider::config {

namespace {

constexpr std::size_t max_faults = 50;
constexpr std::size_t max_fault_bytes = 1'000;

/// Cuts out the middle, since the cause often follows a long name or value.
void shorten_message(std::string& text) {
  if (text.size() <= max_fault_bytes)
    return;
  const auto character_start = [&](std::size_t at) {
    while (at > 0 && (static_cast<unsigned char>(text[at]) & 0xc0U) == 0x80U)
      --at;
    return at;
  };
  constexpr auto kept = max_fault_bytes / 4;
  const auto from = character_start(kept);
  text.replace(from, character_start(text.size() - kept) - from, "…");
}

} // namespace

void limit_faults(std::vector<fault>& found) {
  if (found.size() > max_faults) {
    found.resize(max_faults + 1);
    auto& note = found.back();
    note.what = fmt::format("too many {}; only the first {} are shown",
                            note.warning ? "warnings" : "errors", max_faults);
    note.excerpt.clear();
    note.key.clear();
  }
  for (auto& one : found)
    for (auto* text : {&one.where, &one.what, &one.key})
      shorten_message(*text);
}

} // namespace postrider::config
