#include "api/common/call.hpp"

#include "api/common/names.hpp"
#include "api/common/repeats.hpp"
#include "api/common/response_share.hpp"
#include "api/routes.hpp"
#include "core/ascii.hpp"
#include "core/http/client_address.hpp"
#include "core/http/percent_encoding.hpp"
#include "core/names.hpp"
#include "core/public_id.hpp"
#include "store/catalog/access/portal_refusal.hpp"
#include "store/catalog/endpoints/order_group_conflict.hpp"
#include "store/catalog/foreign.hpp"
#include "store/catalog/older_node.hpp"
#include "store/catalog/query_queue_full.hpp"
#include "store/secrets/unsuitable_secret.hpp"

#include <algorithm>
#include <cstdint>
#include <random>

namespace postrider::api {

namespace {

problem problem_of(const store::error& error) {
  if (error.what_kind() != store::error::kind::transient)
    return {500, "internal",
            "a database statement failed; the node's log has the cause"};
  if (dynamic_cast<const store::query_queue_full*>(&error) != nullptr)
    return try_again("storage_unavailable", error.what());
  return try_again("storage_unavailable",
                   error.is_outage()
                       ? "the database is temporarily unavailable"
                       : "a database statement timed out or was rolled back");
}

/// What is another tenant's and got as far as here.
problem nothing_there() {
  return not_found("resource not found");
}

/// Refused before an event of it was looked at.
bool brings_events(const call& request) {
  return request.chosen && request.chosen->needs == scope::ingest;
}

/// UTF-16 has been converted by now, and ASCII is the same in legacy charsets.
bool has_readable_charset(const call& request) {
  const auto type =
      ascii_lower(request.request.find("content-type").value_or(""));
  const auto charset = type.find("charset=");
  if (charset == type.npos)
    return true;
  for (const auto* name : {"utf-8", "utf8", "utf-16"})
    if (type.find(name, charset) != type.npos)
      return true;
  return std::ranges::all_of(request.request.body,
                             [](unsigned char c) { return c < 0x80; });
}

bool is_sane(std::string_view text) {
  return !text.empty() && text.size() <= 128
         && std::all_of(text.begin(), text.end(), [](char c) {
              return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z')
                     || (c >= 'A' && c <= 'Z') || c == '.' || c == '_'
                     || c == '-';
            });
}

} // namespace

void answer(call& to, net::server_response response) {
  if (to.repeatable)
    return answer_and_keep(to.shared_from_this(), std::move(response));
  if (to.who.tenant)
    hold_to_response_share(to, response);
  to.on->options.meters->answered(to.chosen, response.status,
                                  std::chrono::steady_clock::now() - to.since);
  for (auto& one : to.also)
    response.headers.push_back(std::move(one));
  add_common_headers(response, to.id);
  to.body_reservation.reset();
  to.respond(std::move(response));
}

void set_parameters(call& request, const std::array<std::string_view, 3>& raw) {
  const auto decode = [&](std::size_t i) -> std::string_view {
    if (raw[i].find('%') == std::string_view::npos)
      return raw[i];
    auto& text = request.decoded[i];
    text = percent_decode(raw[i]).value_or("");
    return is_id(text) || is_event_type(text) ? std::string_view{text} : raw[i];
  };
  request.raw_parameter = raw[0];
  request.parameter = decode(0);
  request.below = {decode(1), decode(2)};
}

void answer(call& to, problem what) {
  if (brings_events(to))
    to.on->options.meters->rejected(what.code);
  answer(to, to_response(std::move(what), to.path, to.id));
}

void answer_json(call& to, int status, json_writer body,
                 std::vector<header> headers) {
  if (to.who.tenant && body.shows_another_than(*to.who.tenant))
    return answer(to, nothing_there());
  headers.push_back({"Content-Type", "application/json"});
  answer(to, net::server_response{status, std::move(headers), body.take()});
}

ip_address address_of(const call& request) {
  const std::string_view peer = request.request.peer;
  const auto address = parse_client_address(peer.substr(0, peer.rfind(':')));
  return client_address(address.value_or(ip_address{}), request.request.headers,
                        request.on->options.trusted_proxies);
}

store::author author_of(const call& request) {
  store::author out;
  out.key = request.who.key;
  out.what = "configuration";
  out.address = to_string(address_of(request));
  out.request = request.id;
  out.tenant = request.who.tenant;
  out.may_change_brokers =
      !out.tenant || request.on->options.guard.tenant_brokers;
  if (request.who.portal) {
    out.portal_link = request.who.portal->link;
    out.what = portal_link_public_id(*out.portal_link);
    out.name = "portal";
    out.may_change_brokers = false;
  }
  return out;
}

asker asker_of(const call& request) {
  if (request.who.portal && !request.who.tenant)
    return {request.token_queue};
  // Before its path is looked at, a call asks who it comes from.
  asker out{request.who.tenant.value_or(""), !request.chosen};
  // Publishing never waits among the slow queries.
  if (request.chosen && !brings_events(request)) {
    out.route = name_of(*request.chosen);
    out.slow = request.chosen->spec.is_slow;
  }
  return out;
}

void note_throttled(const call& request, const std::string& tenant,
                    shared_resource resource) {
  if (const auto& note = request.on->engine.note_throttled;
      note && !tenant.empty())
    note(tenant, resource);
}

void ask_store(call_ptr of, std::function<void(call&, store::catalog&)> job) {
  const auto& engine = of->on->engine;
  engine.query(
      asker_of(*of),
      [of, job = std::move(job)](store::catalog& db) {
        db.act_as(author_of(*of));
        db.hold_to(of->on->options.quota);
        try {
          job(*of, db);
        } catch (const store::quota_reached& full) {
          answer(*of, problem{409, "tenant_quota", full.what()});
        } catch (const store::older_node_running& older) {
          answer(*of, problem{409, "upgrade_in_progress", older.what()});
        } catch (const store::order_group_conflict& cause) {
          answer(*of, problem{409, "order_group_conflict", cause.what()});
        } catch (const store::unsuitable_secret& cause) {
          answer(*of, invalid_field("/signature", "bad_secret", cause.what()));
        } catch (const store::operator_only& cause) {
          answer(*of, problem{403, "forbidden", cause.what()});
        } catch (const store::portal_refusal& cause) {
          answer(*of, problem{403, "forbidden", cause.what()});
        } catch (const store::foreign_change&) {
          answer(*of, nothing_there());
        }
      },
      [of](const store::error& error) { answer(*of, problem_of(error)); });
}

std::string make_request_id() {
  // It only has to differ from others in the logs; nobody gains by guessing.
  thread_local std::mt19937_64 random{
      std::uint64_t{std::random_device{}()} << 32 | std::random_device{}()};
  constexpr std::string_view digits = "0123456789abcdefghjkmnpqrstvwxyz";
  std::string id = "req_";
  for (int part = 0; part < 2; ++part) {
    auto bits = random();
    for (int i = 0; i < 13; ++i, bits >>= 5)
      id += digits[bits & 31];
  }
  return id;
}

std::string request_id_from(std::optional<std::string_view> given) {
  return given && is_sane(*given) ? std::string{*given} : make_request_id();
}

void add_common_headers(net::server_response& to, const std::string& id) {
  to.headers.push_back({"X-Request-Id", id});
  to.headers.push_back({"X-Content-Type-Options", "nosniff"});
  to.headers.push_back({"Cache-Control", "no-store"});
}

std::string media_type_of(const call& request) {
  auto type = request.request.find("content-type");
  if (!type)
    return "application/json";
  auto name = ascii_lower(trim(type->substr(0, type->find(';'))));
  for (const std::string_view alias : {"/ndjson", "jsonl", "jsonlines"})
    if (name.ends_with(alias))
      return "application/x-ndjson";
  return name;
}

std::optional<problem>
refuse_media_type(const call& request,
                  std::initializer_list<std::string_view> known) {
  // Many clients declare a form for a POST without a body.
  if (request.request.body.empty())
    return {};
  const auto type = media_type_of(request);
  if (std::ranges::count(known, type) > 0 && has_readable_charset(request))
    return {};
  std::string wanted;
  for (auto name : known)
    wanted.append(wanted.empty() ? "" : " or ").append(name);
  return problem{415, "unsupported_media_type",
                 "send the body as " + wanted
                     + " in UTF-8, and say so in Content-Type"};
}

std::optional<problem> refuse_accept(const call& request) {
  auto accept = request.request.find("accept");
  if (!accept || accept->empty())
    return {};
  auto ranges = ascii_lower(*accept);
  for (auto good :
       {"*/*", "application/*", "application/json", "application/problem+json"})
    if (ranges.find(good) != ranges.npos)
      return {};
  return problem{406, "not_acceptable",
                 "the Accept header must allow application/json"};
}

} // namespace postrider::api
