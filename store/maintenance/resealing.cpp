#include "store/maintenance/resealing.hpp"

#include "core/crypto/base64.hpp"
#include "store/catalog/kept_answer.hpp"
#include "store/catalog/sources/catalog_webhook_sources.hpp"
#include "store/error.hpp"
#include "store/pg/session.hpp"
#include "store/secrets/sealed_kinds.hpp"
#include "store/secrets/webhook_secrets.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

// The format and the key's id are the first five bytes.
constexpr const char* count_sql = R"(
select encode(substring(s.sealed for 5), 'hex'), count(*)
from postrider.endpoint_secret s
join postrider.endpoint e on e.id = s.endpoint and e.deleted_at is null
where s.expires_at is null or s.expires_at > now()
group by 1 order by 1)";

// A rotation locks the secrets of one endpoint in an order of its own: nobody
// waits here, so nobody waits for each other.
constexpr const char* find_sql = R"(
select s.id, e.public_id, s.sealed, s.kind
from postrider.endpoint_secret s
join postrider.endpoint e on e.id = s.endpoint
where s.id > $1::int8 and encode(substring(s.sealed for 5), 'hex') <> $2
order by s.id limit $3::int4
for update of s skip locked)";

constexpr const char* count_answers_sql = R"(
select encode(substring(answer for 5), 'hex'), count(*)
from postrider.kept_answer
where answer is not null and began_at > now() - $1::int8 * interval '1 s'
group by 1)";

constexpr const char* find_answers_sql = R"(
select caller, key, answer from postrider.kept_answer
where (caller, key) > ($1, $2) and answer is not null
  and encode(substring(answer for 5), 'hex') <> $3
order by caller, key limit $4::int4
for update skip locked)";

constexpr const char* write_answers_sql = R"(
update postrider.kept_answer k set answer = decode(n.sealed, 'hex')
from unnest($1::text[], $2::text[], $3::text[]) as n(caller, key, sealed)
where k.caller = n.caller and k.key = n.key)";

constexpr const char* write_sql = R"(
update postrider.endpoint_secret s set sealed = decode(n.sealed, 'hex')
from unnest($1::int8[], $2::text[]) as n(id, sealed)
where s.id = n.id)";

constexpr const char* count_sources_sql = R"(
select encode(substring(secrets for 5), 'hex'), count(*)
from postrider.webhook_source where secrets is not null
group by 1 order by 1)";

constexpr const char* find_sources_sql = R"(
select id, tenant, secrets from postrider.webhook_source
where id > $1 and encode(substring(secrets for 5), 'hex') <> $2
order by id limit $3::int4
for update skip locked)";

/// These commands also run before a database is upgraded.
bool has_webhook_sources(transaction& work) {
  return !work.exec1("select to_regclass('postrider.webhook_source')")[0]
              .is_null();
}

/// Without the format.
std::string key_id(const std::string& label) {
  return label.substr(2);
}

} // namespace

std::vector<sealing_key> sealing_keys(const std::string& url,
                                      const secret_box& box) {
  std::vector<sealing_key> out;
  for (const auto& label : box.labels())
    out.push_back({.id = key_id(encode_hex(label)),
                   .at_hand = true,
                   .seals = out.empty()});
  session link{url, "postrider secrets"};
  link.run([&](transaction& work) {
    const auto count_secrets = [&](const char* statement) {
      for (const auto& row : work.exec_params(statement)) {
        const auto id = key_id(row[0].as<std::string>());
        auto place = std::ranges::find(out, id, &sealing_key::id);
        if (place == out.end())
          place = out.insert(out.end(), {.id = id});
        place->secrets += row[1].as<std::int64_t>();
      }
    };
    count_secrets(count_sql);
    if (has_webhook_sources(work))
      count_secrets(count_sources_sql);
    const std::chrono::seconds lifetime = kept_answer::lifetime;
    for (const auto& row :
         work.exec_params(count_answers_sql, lifetime.count())) {
      const auto id = key_id(row[0].as<std::string>());
      const auto place = std::ranges::find(out, id, &sealing_key::id);
      if (place != out.end() && place->at_hand)
        place->answers = row[1].as<std::int64_t>();
    }
  });
  return out;
}

class resealer::impl {
public:
  impl(const std::string& url, secret_box with)
      : link{url, "postrider secrets"},
        box{std::move(with)},
        label{encode_hex(box.label())} {}

  outcome secrets(transaction& work, int limit) {
    outcome done;
    std::vector<std::int64_t> ids;
    std::vector<std::string> sealed;
    const auto found = work.exec_params(find_sql, now.secret, label, limit);
    for (const auto& row : found) {
      now.secret = row[0].as<std::int64_t>();
      const auto context = sealing_context(id_of(row[1]), text_of(row[3]));
      if (auto anew = sealed_anew(row[2], context)) {
        ids.push_back(now.secret);
        sealed.push_back(*std::move(anew));
      } else {
        ++done.unreadable;
      }
    }
    if (!ids.empty())
      work.exec_params0(write_sql, number_array(ids), text_array(sealed));
    done.resealed = std::ssize(ids);
    if (std::ssize(found) < limit)
      now.in_answers = !has_webhook_sources(work)
                       || sources(work, limit - std::ssize(found), done);
    return done;
  }

  /// Adds to `done`, and returns whether these were the last ones.
  bool sources(transaction& work, std::int64_t limit, outcome& done) {
    work.exec(lock_webhook_sources_sql);
    const auto found =
        work.exec_params(find_sources_sql, now.source, label, limit);
    for (const auto& row : found) {
      now.source = text_of(row[0]);
      const auto anew =
          sealed_anew(row[2], webhook_context(now.source, text_of(row[1])));
      ++(anew ? done.resealed : done.unreadable);
      if (anew)
        work.exec_params0("update postrider.webhook_source "
                          "set secrets = decode($2, 'hex') where id = $1",
                          now.source, *anew);
    }
    return std::ssize(found) < limit;
  }

  outcome answers(transaction& work, int limit) {
    std::vector<std::string> callers;
    std::vector<std::string> keys;
    std::vector<std::string> sealed;
    const auto found =
        work.exec_params(find_answers_sql, now.caller, now.key, label, limit);
    for (const auto& row : found) {
      now.caller = text_of(row[0]);
      now.key = text_of(row[1]);
      if (auto anew =
              sealed_anew(row[2], answer_context(now.caller, now.key))) {
        callers.push_back(now.caller);
        keys.push_back(now.key);
        sealed.push_back(*std::move(anew));
      }
    }
    if (!keys.empty())
      work.exec_params0(write_answers_sql, text_array(callers),
                        text_array(keys), text_array(sealed));
    return {std::ssize(keys), 0, std::ssize(found) < limit};
  }

  /// In hexadecimal; nothing when no key opens it.
  std::optional<std::string> sealed_anew(const pqxx::field& old,
                                         const std::string& context) const {
    const auto plain = box.open(pqxx::binarystring{old}.str(), context);
    if (!plain)
      return std::nullopt;
    return encode_hex(box.seal(*plain, context));
  }

  /// The last ones that were looked at.
  struct place {
    std::int64_t secret = 0;
    std::string source;
    bool in_answers = false; ///< all secrets were
    std::string caller;
    std::string key;
  };

  session link;
  secret_box box;
  std::string label;
  place now;
};

resealer::resealer(const std::string& url, secret_box box)
    : impl_{std::make_unique<impl>(url, std::move(box))} {}
resealer::~resealer() = default;

void resealer::begin_again() {
  impl_->now = {};
}

resealer::outcome resealer::step(int limit) {
  const auto before = impl_->now;
  try {
    return impl_->link.run([&](transaction& work) {
      return before.in_answers ? impl_->answers(work, limit)
                               : impl_->secrets(work, limit);
    });
  } catch (const error&) {
    impl_->now = before;
    throw;
  }
}

} // namespace postrider::store
