#include "api/svix/channel_filter.hpp"

#include "api/svix/body_fields.hpp"
#include "core/ascii.hpp"
#include "core/filter/filter.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace postrider::api::svix {

namespace {

constexpr std::string_view header_name = "svix-channels";
constexpr std::size_t max_endpoint_channels = 10;
constexpr std::size_t max_message_channels = 5;

json_value member_named(const json_value& object, std::string_view name) {
  if (object.kind == json_kind::object)
    for (const auto& [key, value] : members_of(object))
      if (same_header_name(key, name))
        return value;
  return {};
}

/// Sets a member of an object; an empty `json` removes it.
std::string with_member(const json_value& object, std::string_view name,
                        std::string_view json) {
  json_writer out;
  out.begin_object();
  if (object.kind == json_kind::object)
    for (const auto& [key, value] : members_of(object))
      if (!same_header_name(key, name))
        out.key(key).raw(value.text);
  if (!json.empty())
    out.key(name).raw(json);
  const auto text = out.end_object().take();
  return text == "{}" ? "" : text;
}

json_value pattern_of(const std::string& filter) {
  return filter.empty() ? json_value{} : json_value{json_kind::object, filter};
}

std::string channel_array(const channel_list& channels) {
  json_writer out;
  out.begin_array();
  for (const auto& name : channels)
    out.string(name);
  return out.end_array().take();
}

channel_list read_channels(object_reader& body, std::size_t max_count,
                           faults& found) {
  auto names = read_strings(body, "channels", found);
  if (names.size() > max_count)
    body.fail("channels", "out_of_range",
              fmt::format("must contain at most {} items", max_count));
  else if (!std::ranges::all_of(names, is_valid_channel))
    body.fail("channels", "bad_channel",
              "must be names of 1 to 128 of A-Z a-z 0-9 - _ . : +");
  return names;
}

} // namespace

bool is_valid_channel(std::string_view name) {
  return !name.empty() && name.size() <= 128
         && std::ranges::all_of(name, [](char c) {
              return std::isalnum(static_cast<unsigned char>(c)) != 0
                     || std::string_view{"-_.:+"}.find(c) != std::string::npos;
            });
}

channel_list read_endpoint_channels(object_reader& body, faults& found) {
  return read_channels(body, max_endpoint_channels, found);
}

channel_list read_message_channels(object_reader& body, faults& found) {
  return read_channels(body, max_message_channels, found);
}

void set_channels(std::vector<header>& event_headers,
                  const channel_list& channels) {
  if (channels.empty())
    return;
  std::erase_if(event_headers, [](const header& one) {
    return same_header_name(one.name, header_name);
  });
  event_headers.push_back(
      {std::string{header_name}, fmt::to_string(fmt::join(channels, ","))});
}

channel_list channels_of(const std::string& filter) {
  const auto listed =
      member_named(member_named(pattern_of(filter), "headers"), header_name);
  channel_list out;
  if (listed.kind == json_kind::array)
    for (const auto& value : elements_of(listed))
      if (value.kind == json_kind::string)
        out.push_back(unescape(value).value_or(""));
  return out;
}

channel_list channels_of(const std::vector<header>& event_headers) {
  channel_list out;
  for (const auto& [name, value] : event_headers) {
    if (!same_header_name(name, header_name))
      continue;
    for (std::size_t start = 0; start < value.size();) {
      const auto end = std::min(value.find(',', start), value.size());
      out.emplace_back(
          trim(std::string_view{value}.substr(start, end - start)));
      start = end + 1;
    }
  }
  return out;
}

std::optional<std::string> with_channels(const std::string& filter,
                                         const channel_list& channels) {
  const auto pattern = pattern_of(filter);
  auto changed =
      with_member(pattern, "headers",
                  with_member(member_named(pattern, "headers"), header_name,
                              channels.empty() ? "" : channel_array(channels)));
  if (!postrider::filter::compile(changed))
    return std::nullopt;
  return changed;
}

void write_channels(json_writer& out, const channel_list& channels) {
  out.key("channels").raw(channels.empty() ? "null" : channel_array(channels));
}

} // namespace postrider::api::svix
