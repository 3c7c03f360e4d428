#include "api/deliveries/status_filter.hpp"

#include "api/common/names.hpp"
#include "api/deliveries/delivery_schemas.hpp"
#include "config/nearest.hpp"
#include "core/attempt.hpp"
#include "core/retry/outcome.hpp"

#include <fmt/format.h>

#include <charconv>

namespace postrider::api {

namespace {

/// What `postrider.failure` says of attempts: what their status means, or else
/// what has kept one from coming, or why there was none.
std::vector<std::string_view> failures() {
  std::vector<std::string_view> out{"http_5xx", "http_4xx", "http_429",
                                    "gone_410", "redirect_refused"};
  for (auto i = 1; i <= static_cast<int>(attempt_error::internal); ++i)
    out.push_back(to_string(static_cast<attempt_error>(i)));
  for (const auto reason : end_reasons())
    if (std::find(out.begin(), out.end(), reason) == out.end())
      out.push_back(reason);
  return out;
}

std::string word_fault(const std::string& given,
                       const std::vector<std::string_view>& known) {
  if (std::find(known.begin(), known.end(), given) != known.end())
    return {};
  const std::vector<std::string> words{known.begin(), known.end()};
  return fmt::format("must be one of {}{}", fmt::join(known, ", "),
                     config::did_you_mean(given.substr(0, 64), words));
}

} // namespace

std::optional<store::status_span> parse_status_class(std::string_view text) {
  if (text.size() != 3 || !text.ends_with("xx") || text[0] < '1'
      || text[0] > '5')
    return std::nullopt;
  const int first = (text[0] - '0') * 100;
  return store::status_span{first, first + 99};
}

std::string end_reason_fault(const std::string& reason) {
  return word_fault(reason, end_reasons());
}

std::string failure_fault(const std::string& error) {
  return word_fault(error, failures());
}

std::optional<problem> read_failure(const query_values& query,
                                    std::optional<std::string>& into) {
  if (const auto text = query.find("error"))
    into = ascii_lower(*text);
  if (into)
    if (const auto fault = failure_fault(*into); !fault.empty())
      return bad_query("error " + fault);
  return std::nullopt;
}

std::optional<problem> read_end_reason(const query_values& query,
                                       std::optional<std::string>& into) {
  into = query.find("reason");
  if (into)
    if (const auto fault = end_reason_fault(*into); !fault.empty())
      return bad_query("reason " + fault);
  return std::nullopt;
}

std::optional<problem> read_status(const query_values& query,
                                   std::optional<store::status_span>& into) {
  const auto code = query.find("code");
  const auto whole = query.find("code_class");
  if (code && whole)
    return bad_query("code and code_class are mutually exclusive");
  if (whole) {
    into = parse_status_class(*whole);
    if (!into)
      return bad_query("code_class must be 1xx, 2xx, 3xx, 4xx or 5xx");
    return std::nullopt;
  }
  if (!code)
    return std::nullopt;
  int status = 0;
  const auto* end = code->data() + code->size();
  const auto [stop, error] = std::from_chars(code->data(), end, status);
  if (error != std::errc{} || stop != end || status < 100 || status > 599)
    return bad_query("code must be an HTTP status from 100 to 599");
  into = store::status_span{status, status};
  return std::nullopt;
}

std::vector<member> result_parameters() {
  return {{"code", whole_number(100, 599), "HTTP status code of the response."},
          {"code_class", one_of({"1xx", "2xx", "3xx", "4xx", "5xx"}), ""},
          {"error", a_text,
           "Error code, such as `http_5xx` or `connect_refused`."}};
}

} // namespace postrider::api
