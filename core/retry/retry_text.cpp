#include "core/retry/retry.hpp"

#include "core/ascii.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdint>

// Retry policies as endpoints hold them.

namespace postrider {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

constexpr std::size_t most_waits = 50;
constexpr std::size_t most_error_classes = 10;
constexpr int most_attempts = 100;
constexpr int highest_factor = 200; // in percent
constexpr milliseconds least_max_age = 96h;
constexpr milliseconds longest_max_age = 365 * 24h;
constexpr std::size_t longest_shown = 40;

/// What a text says, each part as it was given.
struct parts {
  const retry_policy* named = nullptr;
  std::vector<milliseconds> waits;
  std::optional<int> attempts;
  std::optional<std::pair<int, int>> factors;
  std::optional<milliseconds> max_age;
  class_waits by_class;
  std::string last_class; ///< takes the waits that follow; empty: none
};

using result = std::optional<retry_fault>;

retry_fault fault(std::string_view field, std::string what) {
  return {std::string{field}, std::move(what)};
}

std::string quoted(std::string_view text) {
  std::string out{"`"};
  out.append(text.substr(0, longest_shown));
  out += text.size() > longest_shown ? "…`" : "`";
  return out;
}

std::string folded_word(std::string_view word) {
  std::string out{word};
  std::ranges::transform(out, out.begin(), ascii_lower);
  return out;
}

std::vector<std::string_view> retry_words(std::string_view text) {
  constexpr std::string_view separators = " ,\t\r\n";
  std::vector<std::string_view> words;
  for (auto at = text.find_first_not_of(separators); at != text.npos;) {
    const auto end = text.find_first_of(separators, at);
    words.push_back(text.substr(at, end - at));
    at = text.find_first_not_of(separators, end);
  }
  return words;
}

std::optional<int> whole(std::string_view text, int low, int high) {
  int number = 0;
  const auto* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc{} || stop != end || number < low || number > high)
    return std::nullopt;
  return number;
}

/// In the two largest units, rounded up to the second where it is that long.
std::string shown(milliseconds span) {
  if (span < 1s)
    return std::to_string(span.count()) + "ms";
  auto left = (span + 999ms) / 1s;
  std::string out;
  int units = 0;
  for (const auto& [size, unit] :
       {std::pair{std::int64_t{3600}, "h"}, std::pair{std::int64_t{60}, "m"},
        std::pair{std::int64_t{1}, "s"}}) {
    if (left < size || units == 2)
      continue;
    out += (out.empty() ? "" : " ") + std::to_string(left / size) + unit;
    left %= size;
    ++units;
  }
  return out;
}

/// The least age, in a handy unit, that is not below `span`.
std::string age_above(milliseconds span) {
  if (span <= 2min)
    return std::to_string((span + 999ms) / 1s) + "s";
  if (span <= 2h)
    return std::to_string((span + 1min - 1ms) / 1min) + "m";
  return std::to_string((span + 1h - 1ms) / 1h) + "h";
}

result read_attempts(std::string_view text, parts& into) {
  into.attempts = folded_word(text) == "unlimited"
                      ? unlimited_attempts
                      : whole(text, 1, most_attempts);
  if (into.attempts)
    return std::nullopt;
  return fault("attempts", quoted(text)
                               + " is not a valid number of attempts: 1 to "
                                 "100, such as attempts=7, or unlimited");
}

result read_jitter(std::string_view text, parts& into) {
  const auto wrong = [&] {
    return fault("jitter",
                 quoted(text)
                     + " is not a valid jitter: use jitter=20% (up to 100%), "
                       "or a multiplier range, jitter=50-150% (0 to 200)");
  };
  if (!text.ends_with('%'))
    return wrong();
  const auto number = text.substr(0, text.size() - 1);
  const auto dash = number.find('-');
  if (dash == number.npos) {
    const auto spread = whole(number, 0, 100);
    if (!spread)
      return wrong();
    into.factors = {100 - *spread, 100 + *spread};
    return std::nullopt;
  }
  const auto low = whole(number.substr(0, dash), 0, highest_factor);
  const auto high = whole(number.substr(dash + 1), 0, highest_factor);
  if (!low || !high || *low > *high)
    return wrong();
  into.factors = {*low, *high};
  return std::nullopt;
}

result read_max_age(std::string_view text, parts& into) {
  into.max_age = parse_duration(text, longest_max_age);
  if (into.max_age && *into.max_age >= 1s)
    return std::nullopt;
  return fault(
      "max_age",
      quoted(text)
          + " is not a valid maximum age: 1s to 365d, such as max_age=24h");
}

result read_error_class(std::string_view text, parts& into) {
  const auto name = folded_word(text);
  if (!(name.size() == 3 && whole(name, 300, 599)) && name != "3xx"
      && name != "4xx" && name != "5xx" && name != "timeout"
      && name != "network")
    return fault("on", quoted(text)
                           + " is not an error class: use a status from 300 to "
                             "599, 3xx, 4xx, 5xx, timeout or network");
  if (!into.by_class.try_emplace(name).second)
    return fault("on", "`on=" + name + "` is given twice");
  if (into.by_class.size() > most_error_classes)
    return fault("on", "at most 10 error classes are allowed");
  into.last_class = name;
  return std::nullopt;
}

result read_option(std::string_view name, std::string_view text, parts& into) {
  const auto once = [&](bool given, auto read) -> result {
    if (given)
      return fault(name, "`" + std::string{name} + "=` is given twice");
    return read(text, into);
  };
  if (name == "on")
    return read_error_class(text, into);
  if (name == "attempts")
    return once(into.attempts.has_value(), read_attempts);
  if (name == "jitter")
    return once(into.factors.has_value(), read_jitter);
  if (name == "max_age")
    return once(into.max_age.has_value(), read_max_age);
  return fault("", quoted(name)
                       + " is not a retry policy option: use attempts=7, "
                         "jitter=20%, max_age=24h or on=429");
}

std::string policy_names() {
  std::string out;
  for (const auto name : retry_policy_names())
    out.append(out.empty() ? "" : ", ").append(name);
  return out;
}

result read_wait(std::string_view text, parts& into) {
  const auto* named = find_retry_policy(folded_word(text));
  const bool for_class = !into.last_class.empty();
  if (for_class ? named != nullptr
                : into.named || (named && !into.waits.empty()))
    return fault(
        "waits",
        "a named policy can only be combined with attempts=, "
        "jitter=, max_age= and a later on=, not with delays or another name");
  if (named) {
    into.named = named;
    into.waits = named->waits;
    return std::nullopt;
  }
  const auto wait = parse_duration(text);
  if (!wait && (text[0] < '0' || text[0] > '9'))
    return fault("waits", quoted(text) + " is not a retry policy ("
                              + policy_names()
                              + ") or a delay such as 30s, 5m or 2h");
  if (!wait)
    return fault("waits", quoted(text)
                              + " is not a valid delay: 1ms to 30d, such as "
                                "30s, 5m or 1h30m, separated by spaces");
  auto& waits = for_class ? into.by_class[into.last_class] : into.waits;
  if (waits.size() == most_waits)
    return fault(
        "waits",
        "at most 50 delays are allowed: the last one repeats up to attempts=");
  waits.push_back(*wait);
  return std::nullopt;
}

result read_parts(std::string_view text, parts& into) {
  for (const auto word : retry_words(text)) {
    const auto equals = word.find('=');
    auto wrong = equals == word.npos
                     ? read_wait(word, into)
                     : read_option(folded_word(word.substr(0, equals)),
                                   word.substr(equals + 1), into);
    if (wrong)
      return wrong;
  }
  for (const auto& [name, waits] : into.by_class)
    if (waits.empty())
      return fault(
          "on",
          "`on=" + name
              + "` must be followed by its delays, as in 5s 30s on=429 1m 10m");
  return std::nullopt;
}

retry_policy assemble(parts from) {
  milliseconds sum{0};
  for (const auto wait : from.waits)
    sum += wait;
  const auto attempts = static_cast<int>(from.waits.size()) + 1;
  auto out = from.named ? *from.named
                        : retry_policy{std::move(from.waits), attempts, 1.0,
                                       1.0, std::max(least_max_age, 2 * sum)};
  out.max_attempts = from.attempts.value_or(out.max_attempts);
  out.unlimited = out.max_attempts == unlimited_attempts;
  out.by_class = std::move(from.by_class);
  if (from.factors) {
    out.jitter_low = from.factors->first / 100.0;
    out.jitter_high = from.factors->second / 100.0;
  }
  out.max_age = from.max_age.value_or(out.max_age);
  return out;
}

retry_fault too_slow(const retry_policy& policy) {
  const auto worst = postrider::slowest(policy);
  return fault("max_age", "the delays total " + shown(worst)
                              + " in the worst case but max_age is "
                              + shown(policy.max_age)
                              + ", so the last attempts might never run: use "
                              + (worst <= longest_max_age
                                     ? "max_age=" + age_above(worst) + ", or "
                                     : "")
                              + "fewer or shorter delays");
}

std::string in_one_unit(milliseconds span) {
  using unit = std::pair<milliseconds, const char*>;
  for (const auto& [length, name] :
       {unit{1h, "h"}, unit{1min, "m"}, unit{1s, "s"}})
    if (span % length == 0ms)
      return std::to_string(span / length) + name;
  return std::to_string(span.count()) + "ms";
}

std::string expanded_text(const retry_policy& policy) {
  std::string out;
  for (const auto wait : policy.waits)
    out += in_one_unit(wait) + ' ';
  out +=
      "attempts="
      + (policy.unlimited ? "unlimited" : std::to_string(policy.max_attempts));
  const auto low = std::lround(policy.jitter_low * 100);
  const auto high = std::lround(policy.jitter_high * 100);
  if (low != 100 || high != 100)
    out += " jitter=" + std::to_string(low) + '-' + std::to_string(high) + '%';
  out += " max_age=" + in_one_unit(policy.max_age);
  for (const auto& [name, waits] : policy.by_class) {
    out += " on=" + name;
    for (const auto wait : waits)
      out += ' ' + in_one_unit(wait);
  }
  return out;
}

/// Keeps a duration's unit if it is already canonical.
std::string canonical_word(std::string_view word) {
  auto out = folded_word(word);
  const auto start = out.starts_with("max_age=") ? out.find('=') + 1 : 0;
  const auto span = parse_duration(word.substr(start), longest_max_age);
  if (!span)
    return out;
  const auto unit = out.substr(out.find_first_not_of("0123456789", start));
  for (const auto* canonical : {"ms", "s", "m", "h", "d"})
    if (unit == canonical)
      return out;
  return out.substr(0, start) + in_one_unit(*span);
}

} // namespace

std::variant<retry_policy, retry_fault>
read_retry_policy(std::string_view text) {
  if (const auto* named = find_retry_policy(text))
    return *named;
  parts given;
  if (auto wrong = read_parts(text, given))
    return *std::move(wrong);
  if (given.waits.empty() && given.attempts != 1)
    return fault("waits", "no delays specified: list them, such as 5s 30s 5m, "
                          "or use attempts=1 to disable retries");
  auto policy = assemble(std::move(given));
  if (!policy.unlimited && postrider::slowest(policy) > policy.max_age)
    return too_slow(policy);
  return policy;
}

std::string canonical_retry_text(std::string_view text) {
  const auto words = retry_words(text);
  std::string out;
  for (const auto word : words) {
    if (words.size() > 1 && find_retry_policy(folded_word(word)))
      return expanded_text(parse_retry_policy(text).value());
    out.append(out.empty() ? "" : " ").append(canonical_word(word));
  }
  return out;
}

std::optional<retry_policy> parse_retry_policy(std::string_view text) {
  auto read = read_retry_policy(text);
  if (auto* policy = std::get_if<retry_policy>(&read))
    return std::move(*policy);
  return std::nullopt;
}

} // namespace postrider
