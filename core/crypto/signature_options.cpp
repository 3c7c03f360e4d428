#include "core/crypto/signature_options.hpp"

#include "core/http/header.hpp"

#include <algorithm>

namespace postrider {

namespace {

constexpr std::size_t max_signature_prefix = 64;
constexpr std::size_t max_signature_pattern = 256;

constexpr std::string_view default_signature_options =
    "sha256 hex key=text signed=${body} value=${signature}";
constexpr std::string_view stamp_seconds_options =
    "signed=${timestamp}.${body} value=t=${timestamp},v1=${signature} "
    "separator=,";
constexpr std::string_view stamp_milliseconds_options =
    "signed=${timestamp_ms}.${body} value=t=${timestamp_ms},v1=${signature} "
    "separator=,";

constexpr auto signature_text_options = std::to_array<std::string_view>(
    {"header=", "prefix=", "signed=", "value=", "separator=",
     "timestamp_header=", "id_header="});
constexpr auto signature_separators =
    std::to_array<std::string_view>({"", " ", ",", ", ", ";", "; ", "|", "&"});

/// The option that a word sets, and its value. No option if it is unknown.
std::pair<std::string_view, std::string_view>
signature_option_of(const signature_word& word) {
  const auto name = word.name;
  const auto value = word.value;
  if (std::ranges::count(digest_names, name) > 0)
    return {"digest", name};
  if (std::ranges::count(mac_encoding_names, name) > 0)
    return {"encoding", name};
  if (std::ranges::count(signature_text_options, name) > 0
      || (name == "key=" && std::ranges::count(key_encoding_names, value) > 0)
      || (name == "stamp=" && (value == "s" || value == "ms"))
      || (name == "rotation=" && (value == "newest" || value == "oldest")))
    return {name.substr(0, name.size() - 1), value};
  return {};
}

template <class Enum, class Names>
Enum signature_choice(const Names& names, std::string_view name) {
  return static_cast<Enum>(std::ranges::find(names, name) - names.begin());
}

std::optional<std::string> read_signature_pattern(const std::string& option,
                                                  std::string_view text,
                                                  signature_pattern& out) {
  if (text.size() > max_signature_pattern)
    return "has a " + option + " of more than 256 bytes";
  auto read = parse_signature_pattern(text);
  if (const auto* error = std::get_if<std::string>(&read))
    return "has a " + option + " that " + *error;
  out = std::get<signature_pattern>(std::move(read));
  return std::nullopt;
}

/// `value` is a valid pattern, and no separator occurs inside a placeholder.
std::vector<signature_pattern> split_signature_value(std::string_view value,
                                                     std::string_view at) {
  std::vector<signature_pattern> out;
  while (true) {
    const auto end = at.empty() ? value.npos : value.find(at);
    out.push_back(std::get<signature_pattern>(
        parse_signature_pattern(value.substr(0, end))));
    if (end == value.npos)
      return out;
    value.remove_prefix(end + at.size());
  }
}

/// Sets `chosen` to the one of `forms` that the patterns use.
std::optional<std::string>
choose_signature_field(const header_signature& how,
                       std::initializer_list<signature_field> forms,
                       signature_field& chosen) {
  bool is_chosen = false;
  for (const auto field : forms) {
    if (!how.content.has(field) && !how.value_has(field))
      continue;
    if (is_chosen)
      return "cannot use both " + placeholder_of(chosen) + " and "
             + placeholder_of(field) + " for one header";
    chosen = field;
    is_chosen = true;
  }
  return std::nullopt;
}

} // namespace

std::vector<signature_word> split_signature_words(std::string_view text) {
  std::vector<signature_word> out;
  const auto take = [&text](std::size_t size) {
    const auto taken = text.substr(0, size);
    text.remove_prefix(taken.size());
    return taken;
  };
  while (true) {
    take(text.find_first_not_of(' '));
    if (text.empty())
      return out;
    auto& word = out.emplace_back();
    const auto end = text.find_first_of("= ");
    word.name = take(end != text.npos && text[end] == '=' ? end + 1 : end);
    // In these two options, a quote has always been an ordinary character.
    if ((text.starts_with('"') || text.starts_with('\''))
        && !same_header_name(word.name, "header=")
        && !same_header_name(word.name, "prefix=")) {
      const auto quote = take(1);
      word.value = take(text.find(quote));
      word.has_bad_quotes = take(text.find(' ')) != quote;
    } else {
      word.value = take(text.find(' '));
    }
  }
}

std::optional<std::string> signature_options::add(const signature_word& word) {
  const auto [option, value] = signature_option_of(word);
  if (option.empty())
    return std::string{"has an unexpected option `"}
        .append(word.name)
        .append(word.value)
        .append("`: header=NAME may be followed by sha1, sha256, sha512, hex, "
                "upper_hex, base64, base64url, prefix=TEXT, stamp=s|ms, "
                "signed=PATTERN, value=PATTERN, separator=TEXT, "
                "timestamp_header=NAME, id_header=NAME, "
                "key=text|base64|hex|standard and rotation=newest|oldest. "
                "Quote a pattern that has spaces");
  if (word.has_bad_quotes)
    return "needs a closing quote at the end of " + std::string{word.name};
  if (!values_.emplace(option, value).second)
    return "specifies " + std::string{option} + " twice";
  if (option.ends_with("header"))
    return refuse_header({std::string{value}, ""});
  return std::nullopt;
}

void signature_options::add_defaults(std::string_view words) {
  for (const auto& word : split_signature_words(words))
    values_.insert(signature_option_of(word));
}

std::string_view signature_options::get(std::string_view option) const {
  const auto found = values_.find(option);
  return found == values_.end() ? std::string_view{} : found->second;
}

std::optional<std::string>
signature_options::read_patterns(header_signature& out) const {
  using field = signature_field;
  signature_pattern value;
  if (auto error =
          read_signature_pattern("signed=", get("signed"), out.content))
    return error;
  if (auto error = read_signature_pattern("value=", get("value"), value))
    return error;
  if (!out.content.has(field::body))
    return "needs ${body} in signed=";
  if (out.content.has(field::signature))
    return "cannot have ${signature} in signed=";
  if (!value.has(field::signature))
    return "needs ${signature} in value=";
  for (const auto other : {field::body, field::method, field::url, field::path})
    if (value.has(other))
      return "cannot have " + placeholder_of(other) + " in value=";
  if (get("value").find("\\n") != std::string_view::npos)
    return "cannot have a line feed in value=";
  out.entries = split_signature_value(get("value"), out.separator);
  if (const auto prefix = get("prefix"); !prefix.empty())
    out.entries.assign(1, {std::string{prefix}, {{field::signature, {}}}});
  if (auto error = choose_signature_field(
          out, {field::timestamp, field::timestamp_ms, field::sent_at},
          out.time_field))
    return error;
  return choose_signature_field(out, {field::delivery_id, field::event_id},
                                out.id_field);
}

std::variant<header_signature, std::string> signature_options::build() && {
  if (get("prefix").size() > max_signature_prefix)
    return "has a prefix= of more than 64 bytes";
  for (const std::string other : {"stamp", "value"})
    if (!get("prefix").empty() && values_.contains(other))
      return "can have prefix= or " + other + "=, not both";
  if (const auto stamp = get("stamp"); !stamp.empty())
    add_defaults(stamp == "s" ? stamp_seconds_options
                              : stamp_milliseconds_options);
  add_defaults(defaults_);
  add_defaults(default_signature_options);

  header_signature out;
  out.name = get("header");
  out.algorithm = signature_choice<hmac_digest>(digest_names, get("digest"));
  out.encoding =
      signature_choice<mac_encoding>(mac_encoding_names, get("encoding"));
  out.key = signature_choice<key_encoding>(key_encoding_names, get("key"));
  out.separator = get("separator");
  out.prefers_oldest = get("rotation") == "oldest";
  out.timestamp_header = get("timestamp_header");
  out.id_header = get("id_header");
  if (std::ranges::count(signature_separators, out.separator) == 0)
    return R"(needs a separator= of ",", ", ", ";", "; ", "|", "&" or " ")";
  if (!out.separator.empty() && values_.contains("rotation"))
    return "cannot have rotation= for " + out.name
           + ", which has a signature for every secret";
  if (auto error = read_patterns(out))
    return *std::move(error);
  return out;
}

} // namespace postrider
