#include "store/citus/views.hpp"

#include "store/citus/script.hpp"
#include "store/pg/dialect.hpp"

#include <map>

namespace postrider::store::citus {

std::vector<std::string> marked_views(std::span<const migration> applied) {
  constexpr std::string_view create = "create or replace view ";
  std::map<std::string_view, std::string_view> latest;
  for (const auto& step : applied)
    for (const auto statement : split_statements(step.sql))
      if (const auto start = statement.find(create); start != statement.npos) {
        const auto rest = statement.substr(start + create.size());
        latest[rest.substr(0, rest.find_first_of(" \n("))] =
            statement.substr(start);
      }
  std::vector<std::string> out;
  for (const auto& [name, definition] : latest)
    if (auto expanded = expand(definition); expanded != definition)
      out.push_back(std::move(expanded));
  return out;
}

} // namespace postrider::store::citus
