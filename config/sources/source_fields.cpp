#include "config/sources/source_fields.hpp"

#include "config/advice.hpp"
#include "config/nearest.hpp"
#include "config/size.hpp"
#include "core/json/faults.hpp"
#include "core/names.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::config {

source_fields::source_fields(const resource& table, std::vector<fault>& found)
    : table_{table},
      found_{found},
      body_(nlohmann::json::parse(table.body())) {}

std::string source_fields::name() {
  // Leaves room for the prefix of the default slot name.
  constexpr std::size_t max_size = 48;
  auto given = text("name").value_or("");
  if (!body_.contains("name"))
    fail("/name", "is missing");
  else if (!is_plain_id(given) || given.size() > max_size)
    fail("/name", fmt::format("must be 1 to {} characters of A-Z a-z 0-9 _ -",
                              max_size));
  return given;
}

std::optional<bool> source_fields::flag(const std::string& key) {
  if (!body_.contains(key))
    return std::nullopt;
  if (body_[key].is_boolean())
    return body_[key].get<bool>();
  fail("/" + key, "must be true or false, without quotes");
  return std::nullopt;
}

std::optional<std::chrono::milliseconds>
source_fields::duration(const std::string& key, std::chrono::milliseconds least,
                        std::chrono::milliseconds most,
                        std::string_view range) {
  if (!body_.contains(key))
    return std::nullopt;
  const auto given = parse_any_duration(table_.text(key));
  if (given && *given >= least && *given <= most)
    return *given;
  fail("/" + key, fmt::format("must be a duration from {}", range));
  return std::nullopt;
}

std::optional<std::size_t> source_fields::size(const std::string& key) {
  if (!body_.contains(key))
    return std::nullopt;
  const auto given =
      body_[key].is_string() ? text(key).value_or("") : body_[key].dump();
  if (const auto bytes = parse_size(given == "0" ? "0B" : given))
    return bytes;
  fail("/" + key, "must be 0 or a size in B, KiB, MiB or GiB (write "
                      + advise_size(given) + ")");
  return std::nullopt;
}

std::optional<std::size_t>
source_fields::choice(const std::string& key,
                      std::span<const std::string_view> words) {
  const auto given = text(key);
  if (!given)
    return std::nullopt;
  const auto word = fold_case(*given);
  if (const auto at = std::ranges::find(words, word); at != words.end())
    return static_cast<std::size_t>(at - words.begin());
  const std::vector<std::string> known{words.begin(), words.end()};
  fail("/" + key, fmt::format("must be one of {}{}", fmt::join(known, ", "),
                              did_you_mean(word, known)));
  return std::nullopt;
}

std::optional<std::string> source_fields::text(const std::string& key) {
  return body_.contains(key) ? string_at(body_[key], "/" + key) : std::nullopt;
}

std::optional<std::string>
source_fields::string_at(const nlohmann::json& given,
                         const std::string& pointer) {
  if (!given.is_string())
    fail(pointer, "is not a string (put it in quotes)");
  else if (const auto content = given.get<std::string>();
           content.find('\0') != std::string::npos)
    fail(pointer, "contains a NUL character");
  else
    return std::string{trim_whitespace(content)};
  return std::nullopt;
}

void source_fields::reject_unknown(const nlohmann::json& object,
                                   std::string_view parent,
                                   const std::vector<std::string>& known) {
  for (const auto& field : object.items()) {
    if (std::ranges::count(known, field.key()) > 0)
      continue;
    const auto hint = did_you_mean(field.key(), known);
    fail(api::pointer_to(parent, field.key()),
         "is an unknown field"
             + (hint.empty()
                    ? fmt::format(" (use one of {})", fmt::join(known, ", "))
                    : hint));
  }
}

void source_fields::fail(const std::string& pointer, std::string_view what) {
  found_.push_back(table_.error(pointer, what));
}

} // namespace postrider::config
