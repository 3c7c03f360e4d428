#include "sources/webhook/described_signature.hpp"

#include "sources/webhook/header_values.hpp"

namespace postrider::webhook {

namespace {

/// Whether the text after a placeholder cannot be part of its value.
bool is_delimited(const signature_pattern::part& part) {
  const std::string_view delimiters =
      part.field == signature_field::sent_at ? " ,;|&\"'" : " ,;|&\"':.";
  return part.text_after.find_first_of(delimiters) == 0;
}

std::optional<std::string> why_unreadable(const header_signature& how) {
  const auto is_lost = [&](signature_field field, const std::string& name) {
    return how.content.has(field) && name.empty() && !how.value_has(field);
  };
  if (is_lost(how.time_field, how.timestamp_header))
    return "needs timestamp_header=, or " + placeholder_of(how.time_field)
           + " in value=";
  if (is_lost(how.id_field, how.id_header))
    return "needs id_header=, or " + placeholder_of(how.id_field)
           + " in value=";
  for (const auto& entry : how.entries)
    for (const auto& part : entry.parts) {
      if (&part != &entry.parts.back() && !is_delimited(part))
        return "needs a delimiter such as a comma after "
               + placeholder_of(part.field) + " in value=";
      if (&entry != &how.entries.front() && entry.prefix.empty()
          && part.field != signature_field::signature)
        return "needs a label such as t= before " + placeholder_of(part.field)
               + " in value=";
    }
  return std::nullopt;
}

void read_signature_entry(std::string_view text, received_signature& out) {
  for (const auto& entry : out.how->entries) {
    signature_values found;
    if (!entry.match(text, found))
      continue;
    for (const auto& part : entry.parts) {
      if (part.field != signature_field::signature) {
        if (out.values[part.field].empty())
          out.values[part.field] = found[part.field];
      } else if (auto mac = out.how->decode_mac(trim(found[part.field]))) {
        out.macs.push_back(*std::move(mac));
      }
    }
  }
}

} // namespace

std::variant<signature_scheme, std::string>
parse_incoming_scheme(std::string_view text) {
  auto read = parse_signature_scheme(text);
  auto* scheme = std::get_if<signature_scheme>(&read);
  if (!scheme)
    return read;
  if (scheme->v1a)
    return "cannot have v1a, because only HMAC signatures are verified";
  for (const auto& how : scheme->headers)
    if (auto why = why_unreadable(how))
      return *std::move(why);
  if (scheme->v1)
    scheme->headers.insert(scheme->headers.begin(),
                           standard_webhooks_signature());
  return read;
}

std::optional<received_signature> read_signature(const signature_scheme& scheme,
                                                 const request& in) {
  for (const auto& how : scheme.headers) {
    auto rest = in.find(how.name);
    if (rest.empty())
      continue;
    received_signature out{&how};
    out.values[signature_field::body] = in.body;
    out.values[signature_field::method] = in.method;
    out.values[signature_field::path] = in.target;
    out.values[how.time_field] = in.find(how.timestamp_header);
    out.values[how.id_field] = in.find(how.id_header);
    // No header value has a line feed.
    const char separator = how.separator.empty() ? '\n' : how.separator.front();
    while (!rest.empty())
      read_signature_entry(trim(take_until(rest, separator)), out);
    return out;
  }
  return std::nullopt;
}

} // namespace postrider::webhook
