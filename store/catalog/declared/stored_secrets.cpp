#include "store/catalog/declared/stored_secrets.hpp"

#include "core/template/header_values.hpp"
#include "store/catalog/endpoints/catalog_secrets.hpp"
#include "store/error.hpp"
#include "store/pg/member_json.hpp"

namespace postrider::store {

namespace {

constexpr std::chrono::hours declared_secret_grace{24};

// Those with an expiry time have been replaced.
constexpr const char* current_secrets_sql = R"(
select s.kind, s.sealed from postrider.endpoint_secret s
join postrider.endpoint e on e.id = s.endpoint
where e.public_id = $1::uuid and s.expires_at is null order by s.id)";

constexpr const char* drop_oldest_secrets_sql = R"(
delete from postrider.endpoint_secret where id in (
  select s.id from postrider.endpoint_secret s
  join postrider.endpoint e on e.id = s.endpoint
  where e.public_id = $1::uuid and s.kind in ('v1', 'text')
  order by s.id desc offset $2::int4))";

} // namespace

stored_secrets read_stored_secrets(catalog& db, transaction& work,
                                   const endpoint_row& of) {
  const auto box = box_in_force(db.state().keys);
  stored_secrets out;
  out.request_template = of.request_template;
  text_members secret_headers;
  for (const auto& row :
       work.exec_params(current_secrets_sql, to_string(of.id))) {
    const auto kind = text_of(row["kind"]);
    const auto sealed = pqxx::binarystring{row["sealed"]}.str();
    if (!box->knows(sealed))
      throw error{error::kind::conflict,
                  "its stored secrets are encrypted with a master key that is "
                  "missing from storage.secret_key_file"};
    // A damaged value differs from the file's, which then replaces it.
    const auto plain =
        box->open(sealed, sealing_context(of.id, kind)).value_or("");
    if (kind == kinds::auth)
      out.auth = parse_members(plain);
    else if (kind == kinds::headers)
      secret_headers = parse_members(plain);
    else if (kind == kinds::request_template)
      out.request_template =
          templates::restore_credentials(of.request_template, plain)
              .value_or(of.request_template);
    else if (kind == kinds::certificate)
      out.certificate_key = plain;
    else if (const auto key = signing_key_of(kind, plain);
             key && kind != kinds::v1a)
      out.signing = std::get<signing_key>(*key).text();
  }
  out.headers = of.headers;
  for (auto& [name, value] : out.headers)
    if (const auto found = secret_headers.find(name);
        found != secret_headers.end())
      value = found->second;
  return out;
}

void rotate_declared_secret(catalog& db, transaction& work, const uuid& id,
                            const signing_key& fresh) {
  work.exec_params0(drop_oldest_secrets_sql, to_string(id),
                    secret_rotation::most - 1);
  if (rotate_secret(db, work, id, fresh, declared_secret_grace, {}).what
      != secret_rotation::verdict::rotated)
    throw error{error::kind::transient,
                "an endpoint was changed while its secret was being replaced",
                error_class::serialization, remedy::again};
}

} // namespace postrider::store
