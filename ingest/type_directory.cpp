#include "ingest/type_directory.hpp"

namespace postrider::api {

type_directory::answer type_directory::find(clock::time_point now) const {
  constexpr auto never = clock::time_point::min();
  answer out;
  if (any_)
    out.types = now_.load();
  const auto read_at = read_at_.load();
  if (read_at != never && now - read_at < good_age)
    return out;
  const auto asked_at = asked_at_.load();
  const bool silent = asked_at != never && now - asked_at >= patience;
  out.read_again = true;
  out.wait = (read_at == never || now - read_at >= most_age)
             && (!silent || knows_nothing());
  return out;
}

void type_directory::read(store::catalog& db) {
  const std::lock_guard lock{reader_};
  const auto began = clock::now();
  const auto forgotten = forgotten_.load();
  const auto history = db.history_generation();
  auto changed = store::judged_event_types(
      db, history_ == history ? generation_.load() : -1);
  history_ = history;
  if (changed) {
    const auto before = now_.load();
    auto fresh = std::make_shared<known_types>();
    for (auto& one : changed->types) {
      known_type known{one.version, one.validate, nullptr};
      if (one.rules)
        known.rules = payload_rules::read(*std::move(one.rules));
      else if (before)
        if (const auto old = before->find(one.name); old != before->end())
          known.rules = old->second.rules;
      fresh->emplace(std::move(one.name), std::move(known));
    }
    const bool any = !fresh->empty();
    now_ = std::move(fresh);
    any_ = any;
    generation_ = changed->generation;
  }
  read_at_ = began;
  // What has changed behind this reading is not in it.
  if (forgotten_ != forgotten)
    read_at_ = clock::time_point::min();
}

void type_directory::missed() {
  if (!knows_nothing())
    read_at_ = clock::now();
}

bool type_directory::begin_reading() {
  auto nobody = clock::time_point::min();
  return asked_at_.compare_exchange_strong(nobody, clock::now());
}

void type_directory::done_reading() {
  asked_at_ = clock::time_point::min();
}

void type_directory::forget() {
  ++forgotten_;
  read_at_ = clock::time_point::min();
}

} // namespace postrider::api
