#pragma once

#include "core/limits/daily_intake.hpp"
#include "core/model.hpp"
#include "core/public_id.hpp"
#include "store/catalog/api_keys.hpp"
#include "store/catalog/audit.hpp"
#include "store/catalog/dead_letters.hpp"
#include "store/catalog/deliveries.hpp"
#include "store/catalog/delivery_filter.hpp"
#include "store/catalog/endpoints.hpp"
#include "store/catalog/event_types.hpp"
#include "store/catalog/events.hpp"
#include "store/catalog/history.hpp"
#include "store/catalog/kept_answer.hpp"
#include "store/catalog/operations.hpp"
#include "store/catalog/quota.hpp"
#include "store/catalog/secrets.hpp"
#include "store/catalog/statistics.hpp"
#include "store/catalog/tenants.hpp"
#include "store/database.hpp"
#include "store/secrets/sealing.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace postrider::store {

/// A page by key: rows with an id below `before` (0: from the newest).
struct page {
  std::int64_t before = 0;
  int limit = 50;
};

enum class removal { removed, not_found, in_use, reserved };

/// The calm questions and changes of the API. Throws `error`; not thread-safe.
/// After a throw the next call connects again.
class catalog {
public:
  explicit catalog(database where);
  ~catalog();

  /// True when the tenant was made, false when it was there and was changed.
  /// In these three `expected` is the version of an If-Match, and `conflict`
  /// is thrown when the tenant has another one.
  bool put_tenant(const std::string& id, const std::string& name,
                  const tenant_limits& limits = {},
                  std::optional<std::int64_t> expected = {});
  /// False when it was there, and is as it was.
  bool add_tenant(const std::string& id, const std::string& name,
                  const tenant_limits& limits = {});
  /// Nothing when there is none.
  std::optional<tenant_row>
  change_tenant(const std::string& id, const tenant_change& to,
                std::optional<std::int64_t> expected = {});
  std::optional<tenant_row> tenant(const std::string& id);
  struct own_limits {
    std::unordered_map<std::string, double> ingest_rates;
    std::unordered_map<std::string, std::int64_t> daily_bytes;
  };
  /// What the tenants may send that have a limit of their own.
  own_limits intake_limits();
  /// Adds the bytes that each tenant has sent to this node to those of the
  /// present day, and tells what all nodes together have.
  daily_intake::totals add_daily_bytes(const daily_intake::counts& fresh);
  /// By id, those behind `after`; one more than `limit` where there are more.
  std::vector<tenant_row> tenants(const std::string& after, int limit);
  /// `in_use` while it has endpoints, if they are not to go with it as by
  /// `delete_endpoint`. What was sent stays on record. The operators' one is
  /// `reserved`. (H-05)
  removal delete_tenant(const std::string& id, bool with_endpoints = false,
                        std::optional<std::int64_t> expected = {});

  /// Nothing when the tenant is unknown. `conflict` when `uid` is taken. The
  /// secret (`keys`, newest first) is sealed at rest.
  std::optional<endpoint_row>
  create_endpoint(const std::string& tenant, const std::string& uid,
                  const endpoint_fields& fields,
                  const std::vector<signing_key>& keys,
                  first_state state = first_state::enabled);
  std::optional<endpoint_row> endpoint(const uuid& id);
  /// By the caller's own id.
  std::optional<endpoint_row> endpoint_by_uid(const std::string& tenant,
                                              const std::string& uid);
  /// Newest first; the cursor is (version-free) `before` on the internal key.
  struct endpoint_page {
    std::vector<endpoint_row> rows;
    std::int64_t next = 0; ///< 0: no more
  };
  /// With a `type` those that want its events.
  endpoint_page endpoints(const std::optional<std::string>& tenant,
                          const page& where,
                          std::optional<health_filter> health = {},
                          const std::optional<std::string>& type = {});
  /// `expected` is the version of an If-Match. `conflict` when it differs.
  std::optional<endpoint_row>
  change_endpoint(const uuid& id, const endpoint_fields& fields,
                  std::optional<std::int64_t> expected);
  /// Gives it a newest secret; those before it sign for `grace` more, or no
  /// more when that is 0. `expected` is the version of an If-Match. (SIG-04)
  secret_rotation rotate_secret(const uuid& id, const any_signing_key& fresh,
                                std::chrono::seconds grace,
                                std::optional<std::int64_t> expected);
  /// Those that sign for `v1a`, or the others; newest first. Nothing when there
  /// is no such endpoint.
  std::optional<std::vector<live_secret>> secrets(const uuid& id,
                                                  bool asymmetric);
  /// Marks it deleted and cancels its open deliveries in chunks, each on
  /// record; what a node may have in flight is left to that node. False when
  /// there is none; `conflict` when it has another version than `expected`.
  /// (H-01)
  bool delete_endpoint(const uuid& id,
                       std::optional<std::int64_t> expected = {});

  /// What an operator does. Nothing when there is no such endpoint; `conflict`
  /// when `expected` is another version than the present one.
  std::optional<endpoint_row> operate(const uuid& id, health_action what,
                                      const std::string& note,
                                      std::optional<std::int64_t> expected);
  /// What it takes to send to an endpoint, and a delivery's number that nobody
  /// else gets; nothing when there is no such endpoint.
  struct sample_target {
    endpoint_ptr to;
    std::int64_t number = 0;
  };
  std::optional<sample_target> aim(const uuid& id);
  /// Five minutes each, oldest first, those without anything left out: of an
  /// endpoint, a tenant, or all. Nothing when there is no such endpoint.
  std::optional<std::vector<tally_row>> tallies(const tally_filter& of);
  /// The same for each that had any, by its id. Nothing when there are more
  /// than `tally_group::most`. The filter names no endpoint.
  std::optional<std::vector<tally_group>> tallies(const tally_filter& of,
                                                  tally_groups by);
  /// Since when the oldest event waits that is open for it.
  std::optional<time_ms> oldest_open(const uuid& endpoint);
  /// What waits there; nothing when there is no such endpoint.
  std::optional<open_row> open(const uuid& id);

  std::optional<event_row> event(const uuid& id);
  /// By the caller's own id.
  std::optional<event_row> event_by_key(const std::string& tenant,
                                        const std::string& key);
  std::optional<payload_row> payload(const uuid& id);
  /// Erases its payload and headers, and what receivers have answered to it;
  /// ends its open deliveries. False when there is no such event. (H-06)
  bool erase_payload(const uuid& event);
  /// Newest first, below `before`. Looks at a bounded number of events, so
  /// a page may hold few and still have a next one.
  struct event_page {
    std::vector<event_row> rows;
    std::optional<uuid> next; ///< nothing: no more
  };
  event_page events(const event_filter& filter,
                    const std::optional<uuid>& before, int limit);
  /// Those of them that are there.
  std::vector<event_row> events(const std::vector<uuid>& ids);

  /// Those of them whose deliveries have all ended; in one question.
  std::vector<uuid> ended_events(const std::vector<uuid>& of);

  std::optional<delivery_row> delivery(const delivery_ref& id);
  struct delivery_page {
    std::vector<delivery_row> rows; ///< newest first
    std::int64_t next = 0;
  };
  delivery_page deliveries(const delivery_filter& filter, const page& where);
  /// Adds to each what the filter asks for, in one question for all.
  void complete(std::vector<delivery_row>& rows, const delivery_filter& by);
  /// Oldest first; empty when the delivery is unknown.
  std::vector<attempt_row> attempts(const delivery_ref& id);
  /// The last ten of each, oldest first.
  std::vector<attempt_row>
  last_attempts(const std::vector<std::int64_t>& deliveries);
  /// Of all deliveries, the latest first.
  attempt_page attempts(const attempt_filter& filter,
                        const std::optional<attempt_key>& before, int limit);
  std::optional<attempt_row> attempt(const attempt_ref& id);

  /// Puts a failed or cancelled delivery back with at most three more
  /// attempts, or makes a retrying one due now. Same id, same `webhook-id`.
  /// Nothing is done for an endpoint that is disabled. With `arrived` also one
  /// that succeeded is sent again.
  retry_answer retry(const delivery_ref& id, bool arrived = false);

  /// Ends an open one as cancelled. `conflict` when too many of its endpoint
  /// are left to a node already.
  withdrawal_answer cancel(const delivery_ref& id);

  dead_letter_summary dead_letters(const dead_letter_filter& filter);
  /// Starts a walk over dead letters when there are `expected` of them; else
  /// gives nothing, and `found` how many there are.
  std::optional<dead_letter_place>
  count_dead_letters(const dead_letter_filter& filter, std::int64_t expected,
                     std::int64_t& found);
  /// Where a walk over all there are by now begins.
  dead_letter_place all_dead_letters();
  /// Puts a bounded number of them back as `retry` does, or removes all record
  /// of them but their events. Each chunk commits by itself.
  dead_letter_progress treat_dead_letters(dead_letter_action action,
                                          const dead_letter_filter& filter,
                                          const dead_letter_place& from);

  /// Looks at a bounded number of rows. Nothing when an endpoint is not there.
  std::optional<replay_count> count_replay(const replay_filter& filter);
  /// Begins to make new deliveries, so many a second at most: a `replayer` does
  /// it. Nothing when an endpoint is not there; `conflict` when too many
  /// operations are running.
  std::optional<operation_row> replay(const replay_filter& filter, double rate);
  /// Puts back what an endpoint was not brought, as `retry` does: the first
  /// thousands at once, and what is left by a `replayer`. The filter names the
  /// endpoint and may name times. Nothing when it is not there; `conflict` when
  /// too many operations are running for the rest.
  std::optional<operation_row> recover(const dead_letter_filter& filter);
  std::optional<operation_row> operation(const uuid& id);
  struct operation_page {
    std::vector<operation_row> rows; ///< newest first
    std::int64_t next = 0;
  };
  operation_page operations(const std::optional<std::string>& tenant,
                            const page& where,
                            const std::optional<std::string>& state = {});
  /// What it has made stays.
  cancel_operation_answer cancel_operation(const uuid& id);

  /// Nothing when its tenant is unknown; `conflict` when there are too many.
  std::optional<api_key_row> create_api_key(const new_api_key& wanted);
  /// The same where there is no key yet; false where there is one.
  bool create_first_api_key(const new_api_key& wanted);
  std::optional<api_key_row> api_key(const uuid& id);
  struct api_key_page {
    std::vector<api_key_row> rows; ///< newest first
    std::int64_t next = 0;
  };
  api_key_page api_keys(const page& where,
                        const std::optional<std::string>& tenant = {});
  /// False when there is none.
  bool delete_api_key(const uuid& id);
  /// All that are good; nothing when `known_generation` is the present one.
  std::optional<known_api_keys> known_keys(std::int64_t known_generation);

  /// `expected` is the version of an If-Match; `conflict` when it differs.
  event_type_change put_event_type(const std::string& name,
                                   const event_type_fields& fields,
                                   std::optional<std::int64_t> expected = {});
  std::optional<event_type_row> event_type(const std::string& name);
  /// By name, those behind `after`; one more than `limit` where there are more.
  std::vector<event_type_row> event_types(const std::string& after, int limit);
  /// False when there is none.
  bool delete_event_type(const std::string& name,
                         std::optional<std::int64_t> expected = {});
  /// All that are judged; nothing when `known_generation` is the present one.
  std::optional<judged_types> judged_event_types(std::int64_t known_generation);
  /// Whether a call with an Idempotency-Key is still to be made.
  call_state begin_call(const call_key& call);
  /// For its repeats.
  void keep_answer(const call_key& call, const kept_answer& answer);
  /// It came to nothing and may be made again.
  void forget_call(const call_key& call);
  /// Forgets the oldest of more than `most`, up to `chunk` of them.
  /// `begin_call` does so now and then.
  void trim_answers(int most, int chunk);

  /// By name; those that have left are not among them.
  std::vector<node_row> nodes();
  /// Wants one drained, or no more: it hears of it by its next heartbeat.
  /// Nothing when there is no such node.
  std::optional<node_row> drain_node(uuid id, bool drain);

  /// Whose the changes from now on are. Each is written into the audit log, in
  /// its own transaction.
  void act_as(author by);
  /// What new endpoints and keys are held to; more are `quota_reached`.
  void hold_to(const tenant_quota& quota);
  /// Notes in the audit log what was done to something that is in no database.
  /// `after` is a JSON object.
  void record(std::string_view action, const std::string& object,
              const std::string& after);
  audit_page audit_log(const audit_filter& filter,
                       const std::optional<audit_key>& before, int limit);

  /// Secrets are sealed with these, as they are at the time of each.
  void use_secret_keys(secret_keys_ptr keys);
  /// The same with master keys that stay, 32 bytes each.
  void use_secret_key(std::string_view keys);

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
