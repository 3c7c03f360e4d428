#include "core/version.hpp"
#include "node/log/log_line.hpp"
#include "node/metrics/families.hpp"
#include "node/notifications/mail_meters.hpp"

namespace postrider::app::metrics {

void add_node(page& to, const sources& from) {
  to.gauge("postrider_build_info", "Build information; always 1.", 1,
           {{"version", std::string{version()}},
            {"compiler", "g++ " __VERSION__},
            {"storage", "postgresql"}});
  const auto now = from.state();
  for (const auto& [state, name] :
       {std::pair{node_state::starting, "starting"},
        std::pair{node_state::ready, "ready"},
        std::pair{node_state::draining, "draining"}})
    to.gauge("postrider_node_state", "1 for the node's current state.",
             state == now ? 1 : 0, {{"state", name}});
  to.gauge("postrider_config_last_reload_successful",
           "1 unless the last configuration reload failed.",
           from.reloads.last_reload_successful ? 1 : 0);
  to.gauge("postrider_config_last_reload_success_timestamp_seconds",
           "Time when the active configuration was loaded.",
           static_cast<double>(from.reloads.last_success_seconds.load()));
  to.gauge("postrider_config_restart_required",
           "1 while a changed key requires a restart.",
           from.reloads.restart_required ? 1 : 0);
  const auto lines = from.lines.counted();
  for (std::size_t i = 0; i < lines.lines.size(); ++i)
    to.counter(
        "postrider_log_lines_total", "Lines written to the log.",
        static_cast<double>(lines.lines[i]),
        {{"level", std::string{to_string(static_cast<actors::level>(i))}}});
  to.counter(
      "postrider_log_lines_dropped_total",
      "Log lines dropped by write failures or the per-component rate limit.",
      static_cast<double>(lines.dropped), {{"reason", "unwritable"}});
  to.counter("postrider_log_lines_dropped_total", "",
             static_cast<double>(lines.left_out), {{"reason", "too_many"}});
  const auto spans = from.spans.counted();
  for (const auto& [result, value] : {std::pair{"exported", spans.exported},
                                      {"failed", spans.failed},
                                      {"dropped", spans.dropped}})
    to.counter("postrider_trace_spans_total",
               "Sampled spans, by what became of them.",
               static_cast<double>(value), {{"result", result}});
  for (const auto& [result, value] : {std::pair{"sent", &mails_counted.sent},
                                      {"failed", &mails_counted.failed},
                                      {"rejected", &mails_counted.rejected},
                                      {"expired", &mails_counted.expired}})
    to.counter("postrider_notification_mails_total",
               "Notification mails, by result. Failed ones are retried.",
               *value, {{"result", result}});
  for (std::size_t i = 0; i < shared_resource_names.size(); ++i)
    to.counter("postrider_tenant_throttled_total",
               "Times that a tenant was slowed or refused for exceeding its "
               "share of a resource.",
               static_cast<double>(from.engine.state().throttled.total(
                   static_cast<shared_resource>(i))),
               {{"resource", std::string{shared_resource_names[i]}}});
  to.counter("postrider_actor_restarts_total",
             "Actor restarts after a failure.",
             static_cast<double>(from.engine.state().restarts));
}

} // namespace postrider::app::metrics
