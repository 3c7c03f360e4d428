#include "core/retry/retry_statuses.hpp"

#include "core/ascii.hpp"

#include <algorithm>
#include <optional>

namespace postrider {

namespace {

constexpr int highest = 599;
constexpr std::size_t longest_expression = 1'000;

/// How the expressions of `retry_statuses` and `success_statuses` differ.
struct status_syntax {
  int lowest;
  std::string_view example;
  status_set usual; ///< what an expression with only exclusions starts from
};

struct range {
  int first;
  int last;
};

// Three digits, as every status has.
std::optional<int> read_status(std::string_view text) {
  if (text.size() != 3 || !std::ranges::all_of(text, is_digit))
    return std::nullopt;
  return (text[0] - '0') * 100 + (text[1] - '0') * 10 + (text[2] - '0');
}

// As far as the form goes; the bounds are judged afterwards.
std::optional<range> read_status_range(std::string_view text, int lowest) {
  if (text.size() == 3 && is_digit(text[0])
      && (text.substr(1) == "xx" || text.substr(1) == "XX")) {
    auto first = (text[0] - '0') * 100;
    return range{first, first + 99};
  }
  auto dash = text.find('-');
  if (dash == std::string_view::npos) {
    auto status = read_status(text);
    if (!status)
      return std::nullopt;
    return range{*status, *status};
  }
  auto from = text.substr(0, dash);
  auto to = text.substr(dash + 1);
  if (from.empty() && to.empty())
    return std::nullopt;
  range out{lowest, highest};
  if (!from.empty()) {
    auto status = read_status(from);
    if (!status)
      return std::nullopt;
    out.first = *status;
  }
  if (!to.empty()) {
    auto status = read_status(to);
    if (!status)
      return std::nullopt;
    out.last = *status;
  }
  return out;
}

// What a caller sent goes back in one line and not at length.
std::string shown(std::string_view item) {
  constexpr std::size_t most = 20;
  std::string out{item.substr(0, most)};
  for (char& c : out)
    if (c < ' ' || c > '~')
      c = '?';
  return out + (item.size() > most ? "..." : "");
}

status_set with_range(status_set out, range span) {
  for (int status = span.first; status <= span.last; ++status)
    out.set(status);
  return out;
}

status_set usual_set() {
  status_set out;
  for (int status : {404, 408, 425, 429})
    out.set(status);
  return with_range(out, {500, 599});
}

std::variant<status_set, std::string>
parse_statuses(std::string_view text, const status_syntax& syntax) {
  const int lowest = syntax.lowest;
  const std::string example{syntax.example};
  if (trim(text).empty())
    return "empty: expected status codes, like " + example;
  if (text.size() > longest_expression)
    return "longer than " + std::to_string(longest_expression)
           + " characters; use ranges, like " + example;
  status_set in;
  status_set out;
  bool only_out = true;
  int number = 0;
  for (std::size_t at = 0; at <= text.size();) {
    auto end = std::min(text.find(',', at), text.size());
    auto item = trim(text.substr(at, end - at));
    at = end + 1;
    ++number;
    const auto refusal = [&](const std::string& what) {
      return "item " + std::to_string(number) + ", \"" + shown(item) + "\", "
             + what + "; example: " + example;
    };
    if (item.empty())
      return refusal("is empty");
    bool taken_out = item.front() == '!';
    auto span = read_status_range(item.substr(taken_out ? 1 : 0), lowest);
    if (!span)
      return refusal("is not a status, range or class");
    if (span->first < lowest || span->first > highest || span->last < lowest
        || span->last > highest)
      return refusal("is not within " + std::to_string(lowest) + " to 599");
    if (span->first > span->last)
      return refusal("ends before it begins");
    if (taken_out && span->first < 300)
      return refusal("excludes a 2xx status, which always counts as success");
    only_out = only_out && taken_out;
    auto& set = taken_out ? out : in;
    set = with_range(set, *span);
  }
  if (only_out)
    in = syntax.usual;
  for (int status = lowest; status <= highest; ++status)
    if (out.has(status))
      in.set(status, false);
  return in;
}

} // namespace

const status_set& usual_retry_statuses() {
  static const auto usual = usual_set();
  return usual;
}

std::variant<status_set, std::string>
parse_retry_statuses(std::string_view text) {
  return parse_statuses(
      text, {300, "408,425,429,500-599,!501", usual_retry_statuses()});
}

std::variant<status_set, std::string>
parse_success_statuses(std::string_view text) {
  auto parsed = parse_statuses(text, {200, "2xx,302", {}});
  if (auto* set = std::get_if<status_set>(&parsed))
    *set = with_range(*set, {200, 299});
  return parsed;
}

} // namespace postrider
