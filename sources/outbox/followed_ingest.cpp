#include "sources/outbox/followed_ingest.hpp"

#include <utility>

namespace postrider::sources {

namespace {

std::string row_id_of(const std::string& key) {
  return key.starts_with(outbox_key_prefix)
             ? key.substr(key.find(':', outbox_key_prefix.size()) + 1)
             : key;
}

void follow_results(std::vector<store::published_row> rows,
                    std::span<ingest_result> results,
                    store::write_back_reader& reader) {
  using status = ingest_result::status;
  std::vector<store::published_row> followed;
  std::vector<ingest_result*> their_results;
  for (std::size_t i = 0; i < results.size(); ++i) {
    rows[i].event = results[i].id;
    rows[i].duplicate = results[i].what == status::duplicate;
    if (rows[i].duplicate
        || (results[i].what == status::accepted && results[i].deliveries > 0)) {
      followed.push_back(std::move(rows[i]));
      their_results.push_back(&results[i]);
    }
  }
  reader.follow(followed);
  // A row that was reset counts as published again.
  for (std::size_t i = 0; i < followed.size(); ++i)
    if (their_results[i]->what == status::duplicate && !followed[i].duplicate)
      *their_results[i] = {status::accepted, followed[i].event, 1};
}

} // namespace

ingest_port followed_ingest(ingest_port ingest,
                            store::write_back_reader& reader) {
  ingest.submit = [submit = std::move(ingest.submit),
                   &reader](std::vector<new_event> events,
                            const during_commit& meanwhile) {
    std::vector<store::published_row> rows;
    rows.reserve(events.size());
    for (const auto& event : events)
      rows.push_back({row_id_of(event.key), event.tenant, event.key, {}});
    auto answer = submit(std::move(events), meanwhile);
    if (answer.what == ingest_status::stored)
      follow_results(std::move(rows), answer.results, reader);
    return answer;
  };
  return ingest;
}

} // namespace postrider::sources
