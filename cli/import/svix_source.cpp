#include "cli/import/svix_source.hpp"

#include "cli/client/api_session.hpp"
#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"
#include "cli/import/json_parts.hpp"
#include "core/text_encoding.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <thread>

namespace postrider::app {

namespace {

constexpr int max_error_retries = 4;
constexpr int max_throttled_retries = 12;
constexpr int max_source_failures = 20;
constexpr std::chrono::milliseconds max_source_wait{60'000};

std::string svix_base_url(std::string_view text) {
  text = trim_pasted(text);
  // The URL is not quoted, since it may hold the token.
  if (text.find_first_of("@?#") != text.npos
      || std::holds_alternative<url_fault>(parse_url(text)))
    throw failure{exit_usage, "--from must be an http:// or https:// URL "
                              "without credentials or a query"};
  for (const std::string_view suffix : {"/", "/api/v1"})
    if (text.ends_with(suffix))
      text.remove_suffix(suffix.size());
  return std::string{text};
}

std::string svix_token(const std::string& file) {
  if (!file.empty())
    return read_token(file, "--from-token-file");
  const char* variable = std::getenv("SVIX_AUTH_TOKEN");
  const auto token = trim_pasted(variable ? variable : "");
  if (token.empty())
    throw failure{exit_usage, "give Svix's token with --from-token-file FILE "
                              "or SVIX_AUTH_TOKEN"};
  if (std::ranges::any_of(token, [](char c) { return c <= ' ' || c > '~'; }))
    throw failure{exit_usage, "SVIX_AUTH_TOKEN must contain only the token"};
  return std::string{token};
}

/// A connection that breaks in mid-response can leave a 200 with half a body.
bool is_source_error(const api_answer& answer) {
  return answer.status == 0 || answer.status == 408
         || (answer.status >= 500 && answer.status != 501)
         || (answer.status == 200 && answer.body.starts_with('{')
             && !is_json_object(answer.body));
}

svix_response svix_response_of(api_answer answer) {
  if (answer.status == 200 && is_json_object(answer.body))
    return {std::move(answer.body), ""};
  return {"{}",
          answer.status == 200
              ? "Svix's response is not a JSON object"
              : fmt::format("Svix responded with status {}", answer.status),
          is_source_error(answer)};
}

} // namespace

svix_source::svix_source(const svix_import_options& options)
    : url_{svix_base_url(options.from)},
      verbose_{options.verbose},
      client_{url_, svix_token(options.from_token_file), options.timeout,
              options.concurrency, api_trust{options.from_ca_file, ""}} {}

api_answer svix_source::request(const std::string& path) {
  api_answer answer;
  std::unique_lock lock{mutex_};
  for (int errors = 0, throttled = 0;;) {
    const auto start = not_before_;
    lock.unlock();
    std::this_thread::sleep_until(start);
    answer = client_.call("GET", path);
    if (verbose_)
      fmt::print(stderr, "GET {}{} -> {}\n", url_, path,
                 answer.status == 0 ? answer.fault
                                    : std::to_string(answer.status));
    const bool limited = answer.status == 429;
    if (!limited && !is_source_error(answer))
      return answer;
    lock.lock();
    const int retries = limited ? throttled++ : errors++;
    if (retries == (limited ? max_throttled_retries : max_error_retries))
      break;
    // The other threads wait too.
    const auto wait =
        std::max(answer.retry_after, std::chrono::milliseconds{200 << retries});
    not_before_ = std::max(not_before_, std::chrono::steady_clock::now()
                                            + std::min(wait, max_source_wait));
  }
  if (answer.status == 0)
    throw failure{
        answer.fault == "timeout_response" ? exit_timed_out : exit_unreachable,
        fmt::format("Svix at {} is not responding ({}){}", url_, answer.fault,
                    answer.fault.starts_with("tls_")
                        ? "\ntry: --from-ca-file FILE for a private CA"
                        : "")};
  if (answer.status == 429 || ++failures_ >= max_source_failures)
    throw failure{exit_unreachable,
                  fmt::format("Svix at {} keeps failing with status {}", url_,
                              answer.status)};
  return answer;
}

svix_response svix_source::get(const std::string& path) {
  auto answer = request(path);
  if (answer.status == 401 || answer.status == 403)
    throw failure{exit_refused,
                  fmt::format("Svix rejected the token with status {} for {}",
                              answer.status, path.substr(0, path.find('?')))};
  return svix_response_of(std::move(answer));
}

svix_response svix_source::get_optional(const std::string& parent,
                                        const std::string& route) {
  if (const std::lock_guard lock{mutex_}; missing_routes_.contains(route))
    return {"{}", ""};
  auto answer = request(parent + route);
  if (answer.status == 200 || is_source_error(answer))
    return svix_response_of(std::move(answer));
  // An error document would be about this one resource.
  if (answer.status == 404 && !is_json_object(answer.body)) {
    const std::lock_guard lock{mutex_};
    missing_routes_.insert(route);
  }
  return {"{}", ""};
}

std::string svix_source::first_page(const std::string& path) {
  return path + "limit=100&order=ascending";
}

svix_response svix_source::each_page(const std::string& path,
                                     svix_response first,
                                     const page_handler& take) {
  std::set<std::string> iterators;
  auto page = std::move(first);
  while (page.error.empty()) {
    if (json_part(page.body, "data").kind != api::json_kind::array)
      return {"{}", "Svix's response is not a list"};
    std::vector<std::string> rows;
    for (const auto& row : json_list(page.body, "data")) {
      if (row.kind != api::json_kind::object)
        return {"{}", "Svix's response is not a list of objects"};
      rows.emplace_back(row.text);
    }
    take(std::move(rows));
    if (json_member(page.body, "done") == "true")
      break;
    const auto iterator = json_member(page.body, "iterator");
    if (iterator.empty() || !iterators.insert(iterator).second)
      return {"{}", "Svix's list does not advance to its next page"};
    page = get(first_page(path) + "&iterator=" + path_segment(iterator));
  }
  return page;
}

} // namespace postrider::app
