#include "cli/deliveries/result_filter.hpp"

#include "cli/options.hpp"
#include "core/retry/outcome.hpp"

namespace postrider::app {

void result_filter::add_to(query_text& query) const {
  query.add(code.ends_with("xx") ? "code_class" : "code", code)
      .add("error", error);
}

void add_result_options(CLI::App& command, result_filter& into) {
  command
      .add_option("--code", into.code, "Filter by HTTP status or status class")
      ->type_name("503|5xx");
  command
      .add_option("--error", into.error,
                  "Filter by error, such as connect_refused")
      ->type_name("WORD");
}

void add_reason_option(CLI::App& command, std::string& into) {
  std::vector<std::string> known;
  for (auto i = 1; i <= static_cast<int>(end_reason::payload_erased); ++i)
    known.emplace_back(to_string(static_cast<end_reason>(i)));
  command
      .add_option("--reason", into, "Filter by the reason the delivery ended")
      ->check(one_of(known))
      ->type_name("REASON");
}

void add_type_option(CLI::App& command, std::string& into) {
  command.add_option("--type", into, "Filter by event type")->type_name("TYPE");
}

} // namespace postrider::app
