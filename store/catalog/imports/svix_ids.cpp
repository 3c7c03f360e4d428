#include "store/catalog/imports/svix_ids.hpp"

#include "core/svix_id.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"

namespace postrider::store {

std::optional<std::string> tenant_of_application(catalog& db,
                                                 const std::string& id) {
  return db.state().link.run([&](transaction& work) {
    return optional_text_of(work.exec_params1(
        "select coalesce((select id from postrider.tenant where id = $1), "
        "(select tenant from postrider.imported_application where id = $1), "
        "(select tenant from postrider.application_uid where uid = $1))",
        id)[0]);
  });
}

std::optional<endpoint_row> find_imported_endpoint(catalog& db,
                                                   const std::string& tenant,
                                                   const std::string& id) {
  return db.state().link.run([&](transaction& work) {
    const auto rows = work.exec_params(
        "select e.public_id from postrider.imported_endpoint i "
        "join postrider.endpoint e on e.id = i.endpoint "
        "where i.tenant = $1 and i.key = $2",
        tenant, id);
    return rows.empty() ? std::nullopt : find_endpoint(work, id_of(rows[0][0]));
  });
}

std::map<uuid, std::string> svix_endpoint_ids(catalog& db,
                                              const std::vector<uuid>& ids) {
  std::vector<std::string> texts;
  texts.reserve(ids.size());
  for (const auto& id : ids)
    texts.push_back(to_string(id));
  const auto rows = db.state().link.run([&](transaction& work) {
    return work.exec_params(
        "select e.public_id, i.key from postrider.endpoint e "
        "join postrider.imported_endpoint i on i.endpoint = e.id "
        "where e.public_id = any($1::uuid[])",
        text_array(texts));
  });
  std::map<uuid, std::string> out;
  for (const auto& row : rows)
    if (is_svix_id("ep_", row[1].c_str()))
      out.emplace(id_of(row[0]), text_of(row[1]));
  return out;
}

} // namespace postrider::store
