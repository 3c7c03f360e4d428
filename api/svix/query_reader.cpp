#include "api/svix/query_reader.hpp"

#include "api/common/names.hpp"
#include "api/svix/channel_filter.hpp"
#include "api/svix/unsupported.hpp"
#include "core/ascii.hpp"

#include <algorithm>
#include <sstream>

namespace postrider::api::svix {

query_reader::query_reader(call& request, std::vector<std::string> names)
    : request_{request} {
  std::vector<std::string> unsupported{"tag"};
  if (std::ranges::count(names, "channel") == 0)
    unsupported.emplace_back("channel");
  names.insert(names.end(), unsupported.begin(), unsupported.end());
  auto read = read_parameters(request, names, {"event_types"});
  if (auto* error = std::get_if<problem>(&read))
    fail(std::move(*error));
  else
    values_ = std::get<query_values>(std::move(read));
  for (const auto& name : unsupported)
    if (text(name))
      fail(not_supported(std::string{"filtering by "} + name));
}

std::optional<std::string> query_reader::text(std::string_view name) const {
  return values_.find(name);
}

bool query_reader::flag(std::string_view name, bool otherwise) {
  const auto given = text(name);
  const auto value = given ? parse_boolean(*given) : otherwise;
  if (!value)
    fail(bad_query(std::string{name} + " must be true or false"));
  return value.value_or(otherwise);
}

std::optional<int>
query_reader::choice(std::string_view name,
                     const std::vector<std::string_view>& choices) {
  const auto given = text(name);
  if (!given)
    return std::nullopt;
  const auto found =
      std::find(choices.begin(), choices.end(), ascii_lower(*given));
  if (found != choices.end())
    return static_cast<int>(found - choices.begin());
  auto detail = std::string{name} + " must be one of";
  for (const auto one : choices)
    detail.append(one == choices.front() ? " " : ", ").append(one);
  fail(bad_query(std::move(detail)));
  return std::nullopt;
}

std::optional<message_status> query_reader::status() {
  if (const auto index = choice("status", {"0", "1", "2", "3", "4"}))
    return static_cast<message_status>(*index);
  return std::nullopt;
}

std::optional<std::string> query_reader::event_types() {
  const auto given = text("event_types");
  if (!given)
    return std::nullopt;
  std::istringstream list{*given};
  std::string out;
  int count = 0;
  for (std::string type; std::getline(list, type, ',');) {
    if (++count > 100 || !is_event_type(trim(type)))
      fail(bad_query(
          "event_types must be 1 to 100 event types, separated by commas"));
    out.append(out.empty() ? "" : ",").append(trim(type));
  }
  return out;
}

std::optional<std::string> query_reader::channel() {
  auto given = text("channel");
  if (given && !is_valid_channel(*given))
    fail(bad_query("channel must be 1 to 128 of A-Z a-z 0-9 - _ . : +"));
  return given;
}

void query_reader::span(const char* since_name, std::optional<time_ms>& since,
                        const char* until_name, std::optional<time_ms>& until) {
  if (auto error = read_span(values_, since, until, since_name, until_name))
    fail(*std::move(error));
}

page_request query_reader::page(std::string list, std::size_t numbers,
                                bool descending) {
  page_request out;
  const auto order = choice("order", {"ascending", "descending"});
  out.descending = order ? *order == 1 : descending;
  out.list =
      std::move(list) + (out.descending == descending ? "" : "-reversed");
  auto place = read_place(values_, out.list, numbers);
  if (auto* error = std::get_if<problem>(&place))
    fail(std::move(*error));
  else
    out.limit = std::get<list_place>(place).limit;
  if (const auto iterator = text("iterator")) {
    const auto key = read_cursor(out.list, *iterator);
    if (key && (numbers == 0 || numbers_of(*key, numbers)))
      out.key = *key;
    else
      fail({400, "bad_cursor",
            "iterator must be a value returned by this list, in the same "
            "order"});
  }
  return out;
}

bool query_reader::refused() {
  if (error_)
    answer(request_, *error_);
  return error_.has_value();
}

void query_reader::fail(problem what) {
  if (!error_)
    error_ = std::move(what);
}

} // namespace postrider::api::svix
