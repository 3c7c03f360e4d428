#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/kept_answer.hpp"
#include "store/error.hpp"
#include "store/secrets/sealed_kinds.hpp"

#include <nlohmann/json.hpp>

namespace postrider::store {

namespace {

using verdict = call_state::verdict;

// Takes the key when it is free: never seen, too old, or of a call that was
// lost. Of two at once the second waits for the first and finds it taken.
constexpr const char* begin_sql = R"(
insert into postrider.kept_answer as k (caller, key, fingerprint)
values ($1, $2, $3)
on conflict (caller, key) do update
  set fingerprint = excluded.fingerprint, began_at = now(), answer = null
  where k.began_at < now() - $4::int8 * interval '1 s'
     or (k.answer is null and k.fingerprint = excluded.fingerprint
         and k.began_at < now() - $5::int8 * interval '1 s')
returning true)";

constexpr const char* look_sql = R"(
select fingerprint, answer from postrider.kept_answer
where caller = $1 and key = $2)";

constexpr const char* keep_sql = R"(
update postrider.kept_answer set answer = $4
where caller = $1 and key = $2 and fingerprint = $3 and answer is null)";

constexpr const char* forget_sql = R"(
delete from postrider.kept_answer
where caller = $1 and key = $2 and fingerprint = $3 and answer is null)";

// Nobody counts them at every call.
constexpr int calls_between_trims = 1'000;

constexpr const char* trim_sql = R"(
delete from postrider.kept_answer
where ctid = any(array(
  select ctid from postrider.kept_answer
  where began_at <= (select began_at from postrider.kept_answer
                     order by began_at desc offset $1 limit 1)
  order by began_at limit $2 for update skip locked)))";

constexpr const char* trim_tenant_sql = R"(
delete from postrider.kept_answer
where ctid = any(array(
  select ctid from postrider.kept_answer
  where caller = $3
    and (select exists (select from postrider.kept_answer where caller = $3
                        offset $1::int8 / 4)
            and exists (select from postrider.kept_answer offset $1::int8))
  order by began_at limit $2 for update skip locked)))";

std::string packed(const kept_answer& answer) {
  nlohmann::json head{{"status", answer.status}};
  for (const auto& [name, value] : answer.headers)
    head["headers"].push_back({name, value});
  return head.dump() + '\n' + answer.body;
}

kept_answer unpacked(const std::string& text) {
  const auto end = text.find('\n');
  const auto head = nlohmann::json::parse(text.substr(0, end));
  kept_answer out{head.at("status"), {}, text.substr(end + 1)};
  for (const auto& one : head.value("headers", nlohmann::json::array()))
    out.headers.push_back({one.at(0), one.at(1)});
  return out;
}

} // namespace

call_state begin_call(catalog& db, const call_key& call) {
  const auto box = box_in_force(db.state().keys);
  if (++db.state().calls_begun % calls_between_trims == 0)
    trim_answers(db, kept_answer::most, 2 * calls_between_trims, call.caller);
  return db.state().link.run([&](transaction& work) -> call_state {
    const std::chrono::seconds lifetime = kept_answer::lifetime;
    const std::chrono::seconds patience = kept_answer::patience;
    if (!work.exec_params(begin_sql, call.caller, call.key,
                          pqxx::binarystring{call.fingerprint},
                          lifetime.count(), patience.count())
             .empty())
      return {};
    const auto rows = work.exec_params(look_sql, call.caller, call.key);
    if (rows.empty()) // forgotten between the two: the next try will have it
      return {verdict::running, {}};
    if (pqxx::binarystring{rows[0][0]}.str() != call.fingerprint)
      return {verdict::other, {}};
    if (rows[0][1].is_null())
      return {verdict::running, {}};
    const auto text = box->open(pqxx::binarystring{rows[0][1]}.str(),
                                answer_context(call.caller, call.key));
    if (!text)
      return {verdict::lost, {}};
    return {verdict::answered, unpacked(*text)};
  });
}

void keep_answer(catalog& db, const call_key& call, const kept_answer& answer) {
  const auto sealed =
      box_in_force(db.state().keys)
          ->seal(packed(answer), answer_context(call.caller, call.key));
  db.state().link.run([&](transaction& work) {
    work.exec_params0(keep_sql, call.caller, call.key,
                      pqxx::binarystring{call.fingerprint},
                      pqxx::binarystring{sealed});
  });
}

void forget_call(catalog& db, const call_key& call) {
  db.state().link.run([&](transaction& work) {
    work.exec_params0(forget_sql, call.caller, call.key,
                      pqxx::binarystring{call.fingerprint});
  });
}

void trim_answers(catalog& db, int most, int chunk, const std::string& tenant) {
  db.state().link.run([&](transaction& work) {
    if (!tenant.empty())
      work.exec_params0(trim_tenant_sql, most, chunk, tenant);
    work.exec_params0(trim_sql, most, chunk);
  });
}

} // namespace postrider::store
