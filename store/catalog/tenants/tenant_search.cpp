#include "store/catalog/tenants/tenant_search.hpp"

#include "store/catalog/tenants/catalog_tenants.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

constexpr const char* matching_tenants_sql = R"(
select id
from (select id, name from postrider.tenant where id > $1
      order by id limit $3::int4) as t
where strpos(lower(id collate "C"), lower($2::text collate "C")) > 0
   or strpos(lower(name collate {0}), lower($2::text collate {0})) > 0
order by id limit $4::int4)";

/// The database's own locale may know the case of ASCII letters only.
const char* case_folding_collation(transaction& work, std::string_view text) {
  if (std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; }))
    return R"("C")";
  return work.exec1("select to_regcollation('\"und-x-icu\"')")[0].is_null()
             ? R"("default")"
             : R"("und-x-icu")";
}

} // namespace

tenant_matches search_tenants(catalog& db, const std::string& text,
                              const std::string& after, int limit) {
  const int page_size = bounded_limit(limit);
  return db.state().link.run([&](transaction& work) {
    std::vector<std::string> ids;
    for (const auto& row :
         work.exec_params(fmt::format(matching_tenants_sql,
                                      case_folding_collation(work, text)),
                          after, text, max_searched_tenants, page_size + 1))
      ids.push_back(text_of(row[0]));
    tenant_matches out;
    if (std::ssize(ids) > page_size) {
      ids.pop_back();
      out.next = ids.back();
    } else if (const auto last = work.exec_params(
                   "select id from postrider.tenant where id > $1 "
                   "order by id offset $2::int4 - 1 limit 2",
                   after, max_searched_tenants);
               last.size() == 2) {
      out.next = text_of(last[0][0]);
    }
    out.rows = find_tenants(work, ids);
    return out;
  });
}

} // namespace postrider::store
