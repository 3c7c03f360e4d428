#include "config/docs.hpp"

#include "config/environment.hpp"
#include "config/keys.hpp"
#include "config/render.hpp"
#include "config/resources/manual.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::config {

namespace {

constexpr auto introduction = R"(# Configuration

Postrider reads one TOML file, named by `--config FILE` or `POSTRIDER_CONFIG`.
`postrider config example` prints a file with every key and its default.
`postrider config docs` generates this page.

## Precedence

For each key, later sources override earlier ones:

1. the built-in default
2. the file
3. included files: `include = ["conf.d/*.toml"]`, relative to the
   file, in name order
4. the environment: `POSTRIDER_<SECTION>__<KEY>`, so `delivery.lease` is
   `POSTRIDER_DELIVERY__LEASE`. A list is `a,b` or `["a", "b"]`. Surrounding
   whitespace is ignored
5. `--set section.key=value`
6. flags such as `--embedded`

`postrider config show` prints every effective value and its source. It redacts
secrets and lists keys that are set in more than one file.

Variables such as `${NAME}` are not expanded in strings. Keywords such as `info`
may have any letter case. For encodings, see
[input files](cli.md#input-files).

## File limits

A file over a limit is refused, at startup and on reload. At most 50 errors and 50
warnings are reported.

| What | Limit |
|---|---|
| one file | 1 MiB and 1,000 settings, not counting declared resources |
| includes | 200 files, nested 8 deep; none is read once the files have 16 MiB in all |
| nesting of table headers, dotted keys, inline tables and arrays together | 256 levels |
| a key with the names of its tables | 4,096 bytes |
| keys of a resource or of its `headers` and other tables, except `schema`, `sample` and `filter` | 200 |

## Values

| Example | Type |
|---|---|
| `"250ms"`, `"5s"`, `"10 minutes"`, `"1h30m"`, `"1d"` | a duration; write months and years as days |
| `"512B"`, `"256KiB"`, `"64MiB"`, `"1GiB"` | a size |
| `"127.0.0.1:8080"`, `"[::]:8080"` | a listen address |
| `["10.0.0.0/8", "fd00::/8"]` | networks |
| `["5s", "1m", "1h"]` | durations in non-decreasing order |
| `[25, 5432]` | ports |
| `["example.com", "10.0.0.0/8"]`, `"example.com,10.0.0.0/8"` | hosts, as in [`NO_PROXY`](security.md#hosts-that-bypass-the-proxy) |
| `true`, `false` | a boolean |
| `0.5`, `20` | a number; some keys allow fractions |

## Secrets

Each secret can be read from a file: `api.key_file = "/etc/postrider/api.key"`,
`POSTRIDER_API__KEY_FILE`. `credential:NAME` is the file `NAME` in
`$CREDENTIALS_DIRECTORY` (systemd's `LoadCredential=`), or in `/etc/postrider`
if that variable is not set. Setting both a secret
and its file in the same source is an error. So is a secret in `--set`, where
other local users could read it. A world-readable file causes a warning.
Except in `include`, a relative path starts at the working directory.

## Validation

`postrider check-config [FILE]` reads the configuration as `serve` does and
reports every error with its location and a suggested fix:

```
postrider.toml:3:9: error: delivery.lease: "300" is not a duration (write "5m")
    3 | lease = "300"
      |         ^~~~~
postrider.toml:6:1: error: unknown key http.timout (did you mean timeout?)
2 errors; nothing was applied
```

| Option | Effect |
|---|---|
| `--effective` | also print every value and where it was set |
| `--connect` | also test the database (schema, privileges, unsafe settings, and whether `storage.secret_key` decrypts the stored secrets), the CA file, the listen addresses and the login to the mail server |
| `--strict` | exit code 8 when there is a warning, except one about [changed behaviour](upgrading.md#warnings-about-changed-behaviour) or about a [proxy that resolves names](security.md#forward-proxy) |

It exits with 3 on any error. `postrider config schema` prints the
JSON Schema of the file for editors and pipelines.

## Reloading

SIGHUP, `postrider config reload` or `POST /v1/config/reload` rereads the
configuration. The new SSRF rules, trust store, limits and keys are loaded
first, then applied together without interrupting delivery. In-flight requests
finish with the old settings, and connections opened under those are not reused.
If the configuration is invalid, the node logs the errors, returns them with
status 422 and keeps its current configuration.

Keys marked *restart* keep their old value until a restart; the log and response
list those that have changed. `postrider config diff` (`POST /v1/config/check`)
previews a reload; `GET /v1/config` returns the active configuration.

)";

std::string one_line(std::string text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text;
}

std::string row(const key& one) {
  const auto* secret = std::get_if<secret_field>(&one.where);
  const auto name = !secret ? fmt::format("`{}`", one.name)
                    : secret->file_only
                        ? fmt::format("`{}_file`", one.name)
                        : fmt::format("`{0}_file`, `{0}`", one.name);
  return fmt::format("| {} | {} | {} | {} |\n", name,
                     secret ? "" : fmt::format("`{}`", render(one.where)),
                     one.when == applies::on_reload ? "reload" : "restart",
                     one_line(one.comment));
}

} // namespace

std::string documentation() {
  config defaults;
  std::string text = introduction;
  text.append(resources_manual()).append("## Keys\n");
  std::string section;
  for (const auto& one : keys_of(defaults)) {
    if (one.section != section) {
      section = one.section;
      text += fmt::format("\n"
                          "### [{}]\n\n"
                          "| Key | Default | Applied on | Description |\n"
                          "|---|---|---|---|\n",
                          section);
    }
    text += row(one);
  }
  return text;
}

} // namespace postrider::config
