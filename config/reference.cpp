#include "config/reference.hpp"

#include "config/keys.hpp"
#include "config/render.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

namespace postrider::config {

namespace {

constexpr auto resources_example = R"(
# Resources are applied at start, on reload and by `postrider apply`. There are
# also [[event_type]], [[profile]], [[retry_policy]] and [[health_policy]].
# [[tenant]]
# id = "acme"
#
# [[endpoint]]
# tenant = "acme"
# uid = "orders"
# url = "https://shop.example/hooks"
# types = ["order.*"]
# secret_file = "credential:orders-secret"
)";

void comment(std::string& text, std::string_view lines) {
  while (!lines.empty()) {
    const auto end = std::min(lines.find('\n'), lines.size());
    text += fmt::format("# {}\n", lines.substr(0, end));
    lines.remove_prefix(std::min(end + 1, lines.size()));
  }
}

} // namespace

std::string reference_file() {
  config defaults;
  std::string text;
  comment(
      text,
      "postrider.toml: every key with its default.\n"
      "(L): applied on reload (SIGHUP or `postrider config reload`).\n"
      "(R): applied on restart.\n"
      "Environment variables override this file:\n"
      "delivery.lease is POSTRIDER_DELIVERY__LEASE. Durations are written "
      "250ms,\n"
      "5s, 2h; sizes 256KiB, 64MiB. Secrets are read from the file named by\n"
      "<key>_file; credential:NAME is a file in $CREDENTIALS_DIRECTORY.\n");
  text += "\n";
  comment(text,
          "Files to include, in name order; their values override this file.");
  text += "# include = [\"conf.d/*.toml\"]\n";
  std::string section;
  for (const auto& key : keys_of(defaults)) {
    if (key.section != section) {
      section = key.section;
      text += fmt::format("\n[{}]\n", section);
    }
    comment(text,
            fmt::format("({}) {}", key.when == applies::on_reload ? "L" : "R",
                        key.comment));
    if (const auto* secret = std::get_if<secret_field>(&key.where)) {
      text += fmt::format("# {}_file = \"{}\"\n", key.name, secret->example);
      if (!secret->file_only)
        text += fmt::format("# {} = \"…\"\n", key.name);
    } else {
      text += fmt::format("{} = {}\n", key.name, render(key.where));
    }
  }
  return text + resources_example;
}

} // namespace postrider::config
