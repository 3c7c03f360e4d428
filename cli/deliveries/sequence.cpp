#include "cli/client/client_command.hpp"
#include "store/catalog/deliveries/sequences.hpp"

namespace postrider::app {

namespace {

struct sequence_options : client_options {
  std::string endpoint;
  std::int64_t last = 0;
};

std::string sequence_path(const sequence_options& options) {
  if (!options.endpoint.empty())
    return "/v1/endpoints/" + path_segment(options.endpoint) + "/sequence";
  if (options.given.contains("--endpoint"))
    throw failure{exit_usage, "--endpoint must not be empty"};
  return "/v1/sequence";
}

int show_sequence(const sequence_options& options) {
  print_object(options, api_session{options}.get(sequence_path(options)));
  return exit_done;
}

int raise_sequence(const sequence_options& options) {
  print_object(options, api_session{options}.call(
                            "POST", sequence_path(options) + "/raise",
                            fmt::format(R"({{"last":{}}})", options.last)));
  return exit_done;
}

} // namespace

void add_sequence(CLI::App& root, action& chosen) {
  auto* noun =
      add_noun(root, "sequence", "Continue another system's sequence numbers");
  const auto showing = add_client_command<sequence_options>(
      *noun, chosen, "get", "Show the last sequence number",
      "  postrider sequence get\n"
      "  postrider sequence get --endpoint ep_…",
      show_sequence);
  const auto raising = add_client_command<sequence_options>(
      *noun, chosen, "raise", "Continue above a number; cannot be undone",
      "  postrider sequence raise 48291\n"
      "  postrider sequence raise 1200 --endpoint ep_…",
      raise_sequence);
  raising.command
      ->add_option("last", raising.options->last,
                   "The highest number that receivers may have seen")
      ->required()
      ->check(CLI::Range(std::int64_t{0}, store::highest_sequence_start))
      ->type_name("N");
  for (const auto& verb : {showing, raising})
    verb.command
        ->add_option("--endpoint", verb.options->endpoint,
                     "This endpoint's stream sequence, not the global one")
        ->type_name("ID");
}

} // namespace postrider::app
