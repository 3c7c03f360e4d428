#include "cli/admin/database_command.hpp"
#include "cli/client/output.hpp"
#include "cli/client/work_progress.hpp"
#include "store/maintenance/resealing.hpp"
#include "store/secrets/sealing.hpp"

#include <algorithm>
#include <numeric>

namespace postrider::app {

namespace {

struct secrets_options : database_options {
  int batch = 500;
};

using secrets_verb = int (*)(const secrets_options&, const std::string& url,
                             secret_box);

/// Opens the configured database with the configured keys.
int with_keys(const secrets_options& options, secrets_verb work) {
  const auto config = load_database_config(options);
  if (!config)
    return exit_config;
  const auto& [url, keys] =
      std::tie(config->storage.url, config->storage.secret_key);
  if (url.empty() || keys.empty())
    throw failure{
        exit_config,
        "database or master key not configured: set "
        "storage.url_file and storage.secret_key_file, or use --embedded"};
  return work(options, url, store::box_of(keys));
}

std::string_view meaning(const store::sealing_key& one) {
  if (!one.at_hand)
    return "missing: add it to the key file to resume deliveries to its "
           "endpoints";
  if (one.seals)
    return "encrypts new secrets";
  return one.secrets + one.answers > 0
             ? "decrypts only; to re-encrypt, run postrider secrets reseal"
             : "no longer needed";
}

int status(const secrets_options& options, const std::string& url,
           secret_box box) {
  const auto keys = store::sealing_keys(url, box);
  if (options.json) {
    api::json_writer out;
    out.begin_object().key("keys").begin_array();
    for (const auto& one : keys) {
      out.begin_object();
      out.key("id").string(one.id);
      out.key("secrets").number(one.secrets);
      out.key("answers").number(one.answers);
      out.key("at_hand").boolean(one.at_hand);
      out.key("seals").boolean(one.seals);
      out.end_object();
    }
    out.end_array().end_object();
    fmt::print("{}\n", out.take());
  } else {
    for (const auto& one : keys)
      fmt::print("{}  {:>9} secrets  {}\n", one.id, one.secrets, meaning(one));
  }
  const bool whole = std::ranges::all_of(keys, &store::sealing_key::at_hand);
  return whole ? exit_done : exit_not_met;
}

/// How many live ones another key has sealed that is at hand.
std::int64_t to_do(const std::string& url, const secret_box& box) {
  std::int64_t out = 0;
  for (const auto& one : store::sealing_keys(url, box))
    out += one.at_hand && !one.seals ? one.secrets + one.answers : 0;
  return out;
}

int reseal(const secrets_options& options, const std::string& url,
           secret_box box) {
  std::int64_t done = 0;
  std::int64_t unreadable = 0;
  {
    work_progress shown{options, "resealed",
                        static_cast<std::uint64_t>(to_do(url, box))};
    store::resealer work{url, box};
    // A round finds what others held or have made during the one before.
    for (bool more = true; more;) {
      work.begin_again();
      more = false;
      unreadable = 0;
      for (store::resealer::outcome now; !now.over;) {
        now = work.step(options.batch);
        done += now.resealed;
        unreadable += now.unreadable;
        more |= now.resealed > 0;
        shown.advance_to(static_cast<std::uint64_t>(done));
      }
    }
  }
  if (options.json)
    fmt::print("{{\"resealed\":{},\"unreadable\":{}}}\n", done, unreadable);
  else
    fmt::print("re-encrypted {}; {}\n", done,
               unreadable > 0
                   ? fmt::format("{} cannot be decrypted with the configured "
                                 "keys: postrider secrets status",
                                 unreadable)
                   : "all secrets now use the first key");
  return unreadable > 0 ? exit_partly : exit_done;
}

void add_secrets_verb(CLI::App& noun, action& chosen, const std::string& name,
                      const std::string& description,
                      const std::string& example, secrets_verb work) {
  const auto [made, given] = add_database_command<secrets_options>(
      noun, chosen, name, description, example,
      [work](const auto& options) { return with_keys(options, work); });
  if (work == reseal) {
    made->add_option("--batch", given->batch, "Secrets per transaction")
        ->check(CLI::Range(1, 10'000))
        ->type_name("N");
    made->add_flag("-q,--quiet", given->quiet, "Do not show progress");
  }
}

} // namespace

void add_secrets(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "secrets",
                        "Manage the master keys that encrypt endpoint secrets");
  add_secrets_verb(*noun, chosen, "status",
                   "Show the master keys in use; exit code 8 if one is missing",
                   "postrider secrets status --config postrider.toml", status);
  add_secrets_verb(*noun, chosen, "reseal",
                   "Re-encrypt all secrets with the first key in the file; "
                   "safe to interrupt and rerun while nodes are running",
                   "postrider secrets reseal --config postrider.toml", reseal);
}

} // namespace postrider::app
