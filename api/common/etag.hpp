#pragma once

#include "api/common/call.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>

namespace postrider::api {

/// The ETag of a version.
std::string etag_of(std::int64_t version);

/// What `If-Match` asks for: a version, or anything. A problem (412) when it
/// is no tag of ours, which therefore can't match.
std::variant<std::optional<std::int64_t>, problem>
read_if_match(const call& request);

/// True when the caller has this version already, by `If-None-Match`.
bool is_known(const call& request, std::int64_t version);

/// 304: what the caller has is the present one.
void answer_unchanged(call& to, std::int64_t version);

/// 412.
problem precondition_failed();

/// Runs `change(call, catalog, version from If-Match)` through `ask_store`.
/// Responds with 412 if the resource has a different version.
template <class Change>
void change_guarded(call_ptr request, Change change) {
  auto wanted = read_if_match(*request);
  if (auto* refused = std::get_if<problem>(&wanted))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [change = std::move(change),
             version = std::get<0>(wanted)](call& of, store::catalog& db) {
              try {
                change(of, db, version);
              } catch (const store::error& error) {
                if (!error.is_expected_conflict())
                  throw;
                answer(of, precondition_failed());
              }
            });
}

} // namespace postrider::api
