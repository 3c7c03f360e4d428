#include "ingest/judged_ingest.hpp"

#include "core/http/gunzip.hpp"
#include "core/json/json_text.hpp"
#include "ingest/type_directory.hpp"

#include <algorithm>
#include <utility>

namespace postrider::api {

namespace {

/// `application/json`, or a type that is written in JSON.
bool is_json(std::string_view content_type) {
  const auto name = content_type.substr(0, content_type.find(';'));
  const auto trimmed = name.substr(0, name.find_last_not_of(' ') + 1);
  constexpr std::string_view folder = "application/";
  return same_header_name(trimmed, "application/json")
         || (trimmed.size() > folder.size() + 5
             && same_header_name(trimmed.substr(0, folder.size()), folder)
             && same_header_name(trimmed.substr(trimmed.size() - 5), "+json"));
}

/// `inflatable` is what the call's events may still inflate to, so that a batch
/// of small payloads cannot cost gigabytes of work.
std::optional<schema_mismatch>
judge(const known_type& type, const new_event& event, std::size_t& inflatable) {
  if (!type.rules)
    return schema_mismatch{
        {},
        {},
        "has a schema that this node cannot load: PUT the event type again"};
  if (!event.payload.starts_with("\x1f\x8b")
      || std::ranges::none_of(event.headers, declares_gzip))
    return judge_payload(*type.rules, event.payload, event.content_type);
  const auto result = gunzip_within(event.payload, inflatable);
  if (const auto* plain = std::get_if<std::string>(&result))
    return judge_payload(*type.rules, *plain, event.content_type);
  if (std::get<gunzip_error>(result) == gunzip_error::malformed)
    return schema_mismatch{{}, {}, "is not valid gzip"};
  return schema_mismatch{
      {}, {}, "makes the request's payloads inflate to over 4 MiB"};
}

/// What became of a call's events before the engine is asked.
struct sorted {
  /// One for each event; those that are refused are done with.
  std::vector<ingest_result> results;
  std::vector<new_event> taken; ///< the others, in order
};

sorted judge_all(const known_types& types, std::vector<new_event> events) {
  using status = ingest_result::status;
  sorted out;
  out.results.reserve(events.size());
  // One budget for each name, since an event can have a schema under both.
  auto for_type = max_inflated_size;
  auto for_original = max_inflated_size;
  for (auto& event : events) {
    auto& result = out.results.emplace_back();
    if (event.rule == batch_rule::strict
        && out.taken.size() + 1 < out.results.size()) {
      result.what = status::deferred;
      continue;
    }
    for (const auto* name : {&event.type, &event.original_type}) {
      const auto type = types.find(*name);
      if (type == types.end() || result.what == status::schema_mismatch)
        continue;
      if (auto found = judge(type->second, event,
                             name == &event.type ? for_type : for_original)) {
        result.mismatch =
            std::make_shared<const schema_mismatch>(*std::move(found));
        if (type->second.validate == store::validation::reject)
          result.what = status::schema_mismatch;
      }
    }
    if (result.what != status::schema_mismatch)
      out.taken.push_back(std::move(event));
  }
  return out;
}

/// Puts the engine's results where the events stood.
void merge(std::vector<ingest_result>& all, std::vector<ingest_result> stored) {
  auto next = stored.begin();
  for (auto& one : all) {
    if (one.what != ingest_result::status::accepted || next == stored.end())
      continue;
    next->mismatch = std::move(one.mismatch);
    one = std::move(*next++);
  }
}

bool has_schema(const known_types* types,
                const std::vector<new_event>& events) {
  return types && std::ranges::any_of(events, [&](const new_event& one) {
           return types->contains(one.type)
                  || types->contains(one.original_type);
         });
}

class judge_of_events : public std::enable_shared_from_this<judge_of_events> {
public:
  judge_of_events(ingest_fn ingest, query_fn query)
      : ingest_{std::move(ingest)}, query_{std::move(query)} {}

  void take(std::vector<new_event> events, ingest_callback done,
            const resume_fn& resume) {
    const auto known = types_.find(type_directory::clock::now());
    if (known.wait)
      return wait(std::move(events), std::move(done), resume);
    if (known.read_again)
      read_beside();
    pass_on(known.types.get(), std::move(events), std::move(done));
  }

  void forget() { types_.forget(); }

private:
  void pass_on(const known_types* types, std::vector<new_event> events,
               ingest_callback done) {
    if (!has_schema(types, events))
      return ingest_(std::move(events), std::move(done));
    auto [results, taken] = judge_all(*types, std::move(events));
    if (taken.empty())
      return done({ingest_status::stored, std::move(results)});
    ingest_(std::move(taken),
            [results = std::move(results),
             done = std::move(done)](ingest_answer said) mutable {
              if (said.what == ingest_status::stored) {
                merge(results, std::move(said.results));
                said.results = std::move(results);
              }
              done(std::move(said));
            });
  }

  /// Reads the types first: an event must not slip past a schema because the
  /// node has slept.
  void wait(std::vector<new_event> events, ingest_callback done,
            const resume_fn& resume) {
    const auto waiting =
        std::make_shared<std::pair<std::vector<new_event>, ingest_callback>>(
            std::move(events), std::move(done));
    const auto go_on = [self = shared_from_this(), waiting,
                        resume](ingest_status if_unknown) {
      auto& [held, answer] = *waiting;
      if (self->types_.knows_nothing())
        return answer({if_unknown, {}});
      const auto known = self->types_.find(type_directory::clock::now());
      const auto job = [self, waiting, types = known.types] {
        self->pass_on(types.get(), std::move(waiting->first),
                      std::move(waiting->second));
      };
      if (resume && has_schema(known.types.get(), held))
        resume(std::string{held.front().tenant}, job);
      else
        job();
    };
    types_.begin_reading();
    ask(go_on);
  }

  void read_beside() {
    if (types_.begin_reading())
      ask([](ingest_status) {});
  }

  /// `then` gets the status to report if the types are still unknown.
  void ask(const std::function<void(ingest_status)>& then) {
    query_(
        {.tenant = "", .first = true},
        [self = shared_from_this(), then](store::catalog& db) {
          self->read(db);
          self->types_.done_reading();
          then(ingest_status::unavailable);
        },
        [self = shared_from_this(), then](const store::error& fault) {
          self->types_.missed();
          self->types_.done_reading();
          then(fault.what_kind() == store::error::kind::transient
                   ? ingest_status::unavailable
                   : ingest_status::failed);
        });
  }

  void read(store::catalog& db) {
    if (!types_.find(type_directory::clock::now()).read_again)
      return; // somebody before this call has
    // That the server has cut a connection shows only when it is used.
    try {
      types_.read(db);
    } catch (const store::error&) {
      types_.read(db);
    }
  }

  ingest_fn ingest_;
  query_fn query_;
  type_directory types_;
};

} // namespace

std::optional<schema_mismatch> judge_payload(const payload_rules& rules,
                                             std::string_view payload,
                                             std::string_view content_type) {
  if (!is_json(content_type))
    return schema_mismatch{{}, {}, "must be JSON: the type has a schema"};
  // What came as base64 has not been looked at yet.
  if (std::holds_alternative<json_fault>(read_json(payload)))
    return schema_mismatch{{}, {}, "is not valid JSON"};
  return rules.judge(payload);
}

validating_ingest with_judged_events(ingest_fn next, query_fn query) {
  const auto judge =
      std::make_shared<judge_of_events>(std::move(next), std::move(query));
  return {std::bind_front(&judge_of_events::take, judge),
          [judge] { judge->forget(); }};
}

} // namespace postrider::api
