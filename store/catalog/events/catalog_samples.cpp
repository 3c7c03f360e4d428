#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/queue/reader.hpp"

#include <array>

namespace postrider::store {

// As the holder of its partition reads it, on a connection for the moment.
std::optional<sample_target> find_sample_target(catalog& db, const uuid& id) {
  const auto found = db.state().link.run([&](transaction& work) {
    return work.exec_params(
        "select id, nextval('postrider.delivery_id') as number, "
        "(select max(sequence_offset) from postrider.history) as skipped "
        "from postrider.endpoint "
        "where public_id = $1::uuid and deleted_at is null",
        to_string(id));
  });
  if (found.empty())
    return std::nullopt;
  reader rows{db.state().where};
  rows.use_secret_keys(db.state().keys);
  const auto to = rows.endpoints(std::array{found[0]["id"].as<std::int64_t>()});
  if (to.empty())
    return std::nullopt;
  return sample_target{to.front(), found[0]["number"].as<std::int64_t>(),
                       found[0]["skipped"].as<std::int64_t>()};
}

} // namespace postrider::store
