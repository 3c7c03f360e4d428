#pragma once

#include "api/openapi/shape.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

struct route;

/// A refusal that is this call's own.
struct refusal {
  int status;
  std::string_view code;
};

/// What the document says of a route beside its row in the table. What holds
/// for every call (keys, media types, a database that is away, …) is said once,
/// in `refusals_of`.
struct operation {
  /// What generated clients call it: `verb_noun`.
  std::string_view id = {};
  std::string_view summary = {}; ///< one line
  std::string_view about = {};

  /// Of the query; `answer_list` and `read_query` know these and no others.
  std::vector<member> query = {};
  /// Of the request's body; null: it has none.
  const shape* body = nullptr;
  /// Omitting a field of the body can change or grant more, as with a filter.
  bool body_restricts = false;
  /// One that works, as JSON: a test sends it.
  std::string_view example = {};
  bool may_be_empty = false; ///< the body may be left out

  /// With which statuses it succeeds.
  std::vector<int> statuses = {200};
  /// Of the answer's body; null: it has none.
  const shape* answer = nullptr;
  std::string_view answer_type = "application/json";
  bool page = false; ///< the answer is a list of these, by `limit` and `cursor`
  /// The thing has a version: ETag, If-Match and If-None-Match are known.
  bool versioned = false;
  std::vector<refusal> refusals = {};
  /// The handler checks Idempotency-Key itself, in the event's transaction.
  bool deduplicates = false;
  /// The body may be of any media type, so the handler converts text itself.
  bool takes_cloud_events = false;
  std::vector<member> page_members = {}; ///< beside those of every page
  /// The caller decides how long its queries take; see `asker::slow`.
  bool is_slow = false;
};

/// Every refusal that a route may answer with, without the server's own that
/// come before a route is looked for; sorted.
std::vector<refusal> refusals_of(const route& what);

/// The document (OpenAPI 3.1), made once.
const std::string& openapi();

} // namespace postrider::api
