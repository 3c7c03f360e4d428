#pragma once

#include "api/api.hpp"
#include "api/common/problem.hpp"
#include "core/access.hpp"
#include "core/json/json_writer.hpp"
#include "net/http_server.hpp"
#include "store/catalog/access/audit.hpp"
#include "store/catalog/kept_answer.hpp"

#include <array>
#include <chrono>
#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace postrider {
class change_budget;
}

namespace postrider::net::server {
class body_budget;
}

namespace postrider::webhook {
class rejection_log;
}

namespace postrider::api {

namespace svix {
class app_directory;
}
class handler_pool;
class key_directory;
class stranger_watch;
class token_owners;
class waiting_room;
class webhook_directory;

/// What all calls share, until the options are exchanged; never changes.
struct service {
  api_options options;
  ports engine;
  std::string key_digest;              ///< SHA-256 of the configuration's key
  std::shared_ptr<key_directory> keys; ///< the others
  std::shared_ptr<stranger_watch> strangers;
  std::shared_ptr<waiting_room> room; ///< for outcomes
  std::shared_ptr<webhook_directory> webhooks;
  std::shared_ptr<webhook::rejection_log> rejections;
  std::shared_ptr<svix::app_directory> apps;
  std::shared_ptr<handler_pool> handlers;
  std::shared_ptr<token_owners> tokens;
  std::shared_ptr<change_budget> changes;
  /// Of the responses that tenants have yet to read.
  std::shared_ptr<net::server::body_budget> responses;
};

struct route;

/// One request on its way through the API.
struct call : std::enable_shared_from_this<call> {
  std::shared_ptr<const service> on;
  net::server_request request;
  net::http_server::respond respond;
  std::string id;             ///< the request's id
  std::string_view path;      ///< of `request.target`
  std::string_view query;     ///< of `request.target`, without `?`
  std::string_view parameter; ///< what stands for `{id}` in the path
  /// For the placeholders behind the first.
  std::array<std::string_view, 2> below;
  std::string_view raw_parameter;     ///< `parameter` before percent-decoding
  std::array<std::string, 3> decoded; ///< storage for `parameter` and `below`
  std::string app_alias; ///< the Svix name that `parameter` was resolved from
  const route* chosen = nullptr;
  access who;               ///< what its key is good for
  std::vector<header> also; ///< of its answer, whatever that is
  /// Until a portal token is looked up: whose queue that query waits in.
  std::string token_queue;
  /// Set while its answer has to be kept for repeats.
  std::optional<store::call_key> repeatable;
  /// While set, the body counts against the limit on buffered bytes.
  std::shared_ptr<net::server::body_reservation> body_reservation;
  std::chrono::steady_clock::time_point since =
      std::chrono::steady_clock::now();
};
using call_ptr = std::shared_ptr<call>;

/// Sets `parameter` and `below` from parts of the path. A part is
/// percent-decoded if that gives an id or an event type, so no other bytes
/// enter this way.
void set_parameters(call& request, const std::array<std::string_view, 3>& raw);

/// Answers with what every answer carries beside its own headers.
void answer(call& to, net::server_response response);
void answer(call& to, problem what);
/// A JSON body.
void answer_json(call& to, int status, json_writer body,
                 std::vector<header> headers = {});

/// The client's address, looking through trusted proxies.
ip_address address_of(const call& request);

/// Whom the audit log names for what a call changes.
store::author author_of(const call& request);

/// Reports a tenant that is over its share; does nothing if it is empty.
void note_throttled(const call& request, const std::string& tenant,
                    shared_resource resource);

/// Whose questions those of a call are.
asker asker_of(const call& request);

/// Runs `job` where it may block and use the catalog, as the author of the
/// call; it has to answer. A `store::error` it lets through becomes 503 or 500.
void ask_store(call_ptr of, std::function<void(call&, store::catalog&)> job);

/// Like `ask_store`, and passes `job` the parsed `{id}` of the path. Responds
/// with `missing()` if the id is malformed.
template <class Parse, class Job>
void ask_store_by_id(call_ptr request, Parse parse, problem (*missing)(),
                     Job job) {
  const auto id = parse(request->parameter);
  if (!id)
    return answer(*request, missing());
  ask_store(std::move(request),
            [id = *id, job = std::move(job)](call& of, store::catalog& db) {
              job(of, db, id);
            });
}

/// Serializes one row as a response body.
template <class Write, class Row>
json_writer render(Write write, const Row& row) {
  json_writer out;
  write(out, row);
  return out;
}

/// `given` when it is 1 to 128 characters of `[A-Za-z0-9._-]`, else a new one.
std::string request_id_from(std::optional<std::string_view> given);

/// `req_` and 26 characters.
std::string make_request_id();

/// Adds what every answer says of itself: the request that it is for, and that
/// nobody may keep it or guess at its type.
void add_common_headers(net::server_response& to, const std::string& id);

/// The media type of the request's body in lower case, without parameters;
/// `application/json` when the header is absent.
std::string media_type_of(const call& request);

/// 415 unless the body is of one of these types and in UTF-8.
std::optional<problem>
refuse_media_type(const call& request,
                  std::initializer_list<std::string_view> known);

/// 406 when the caller accepts neither JSON nor anything.
std::optional<problem> refuse_accept(const call& request);

} // namespace postrider::api
