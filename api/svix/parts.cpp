#include "api/svix/parts.hpp"

#include "api/portal/endpoint_rules.hpp"
#include "api/routes.hpp"
#include "core/public_id.hpp"
#include "core/svix_id.hpp"
#include "store/catalog/access/portal_refusal.hpp"
#include "store/catalog/foreign.hpp"
#include "store/catalog/imports/svix_ids.hpp"

namespace postrider::api::svix {

std::optional<store::endpoint_row>
endpoint_named(const call& request, store::catalog& db, std::string_view name) {
  const std::string app{request.parameter};
  const auto id = parse_endpoint_id(name);
  auto row = id ? store::find_endpoint(db, *id) : std::nullopt;
  if (is_svix_id("ep_", name))
    row = store::find_imported_endpoint(db, app, std::string{name});
  if (!row || row->tenant != app)
    row = store::find_endpoint_by_uid(db, app, std::string{name});
  if (row && request.who.portal && request.chosen->needs != scope::read)
    if (const auto refused = refuse_operator_endpoint(*row))
      throw store::portal_refusal{refused->detail};
  return row;
}

std::optional<store::event_row>
message_named(const call& request, store::catalog& db, std::string_view name) {
  const std::string app{request.parameter};
  auto row = store::find_event_by_key(db, app, std::string{name});
  if (const auto id = parse_event_id(name); id && !row)
    row = store::find_event(db, *id);
  return row && row->tenant == app ? row : std::nullopt;
}

void with_app(call_ptr request, job_with<store::tenant_row> job) {
  ask_store(
      std::move(request), [job = std::move(job)](call& of, store::catalog& db) {
        const auto row = store::find_tenant(db, std::string{of.parameter});
        row ? job(of, db, *row) : answer(of, no_tenant());
      });
}

void with_endpoint(call_ptr request, job_with<store::endpoint_row> job) {
  ask_store(std::move(request),
            [job = std::move(job)](call& of, store::catalog& db) {
              const auto row = endpoint_named(of, db, of.below[0]);
              row ? job(of, db, *row) : answer(of, no_endpoint());
            });
}

void with_message(call_ptr request, job_with<store::event_row> job) {
  ask_store(std::move(request),
            [job = std::move(job)](call& of, store::catalog& db) {
              const auto row = message_named(of, db, of.below[0]);
              row ? job(of, db, *row) : answer(of, no_event());
            });
}

void retry_on_conflict(const std::function<void()>& job) {
  for (int tries = 0; tries < 20; ++tries) {
    try {
      return job();
    } catch (const store::quota_reached&) {
      throw;
    } catch (const store::foreign_change&) {
      throw;
    } catch (const store::error& error) {
      if (!error.is_expected_conflict())
        throw;
    }
  }
  throw store::error{store::error::kind::transient,
                     "too many concurrent changes"};
}

void answer_no_content(call& to) {
  answer(to, net::server_response{204, {}, {}});
}

} // namespace postrider::api::svix
