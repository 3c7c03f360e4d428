#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

const std::string in_force_after = one_of({"reload", "restart"});

const shape config_shown{
    "Config",
    "",
    {{"config",
      R"({"type":"object","additionalProperties":{"type":"object",)"
      R"("additionalProperties":)"
          + object_of({{"value", a_text,
                        "The value as TOML, with secrets redacted.", always},
                       {"set_by", a_text, "", always},
                       {"in_force_after", in_force_after, "", always}})
          + "}}",
      "Settings by section and key.", always},
     {"files", list_of(a_text), "", always},
     {"conflicts",
      list_of(object_of({{"key", a_text, "", always},
                         {"earlier", a_text, "", always},
                         {"later", a_text, "", always}})),
      "Keys for which one file overrides another.", always},
     {"last_reload_successful", a_flag, "", always},
     {"applied_at", a_time, "", always},
     {"restart_required", list_of(a_text),
      "Changed keys that require a restart.", always}}};

const shape changes_shown{
    "ConfigChanges",
    "",
    {{"changes",
      list_of(object_of({{"key", a_text, "", always},
                         {"before", a_text, "", always},
                         {"after", a_text, "", always},
                         {"in_force_after", in_force_after, "", always}})),
      "", always},
     {"warnings",
      list_of(object_of(
          {{"pointer", a_text, "", always}, {"detail", a_text, "", always}})),
      "", always}}};

} // namespace

std::vector<operation> config_operations() {
  return {
      {.handle = get_config,
       .id = "get_config",
       .summary = "Get the active configuration",
       .answer = &config_shown,
       .refusals = {{404, "not_found"}}},
      {.handle = check_config,
       .id = "check_config",
       .summary = "Preview a configuration reload",
       .answer = &changes_shown,
       .refusals = {{404, "not_found"},
                    {422, "config_invalid"},
                    {422, "validation_failed"}}},
      {.handle = reload_config,
       .id = "reload_config",
       .summary = "Reload the configuration",
       .answer = &changes_shown,
       .refusals = {{404, "not_found"},
                    {422, "config_invalid"},
                    {422, "validation_failed"}}},
  };
}

} // namespace postrider::api
