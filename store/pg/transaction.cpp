#include "store/pg/transaction.hpp"

#include "store/pg/dialect.hpp"

namespace postrider::store {

std::string transaction::quote(const std::string& text) const {
  std::string out;
  for (const char c : work_.quote(text)) {
    // SQL joins literals that are separated by a line break.
    if (c == '*')
      out += "'\n'*'\n'";
    else
      out += c;
  }
  return out;
}

void transaction::reuse_plans() {
  reuses_plans_ = !distributed_;
  // Earlier plans may be for much smaller tables.
  if (reuses_plans_)
    work_.exec("set local plan_cache_mode = force_generic_plan; discard plans");
}

const std::string* transaction::prepared_name(std::string_view sql) {
  return reuses_plans_ ? statements_.name_of(work_.conn(), adapt(sql))
                       : nullptr;
}

std::string transaction::adapt(std::string_view sql) const {
  return distributed_ ? citus::expand(sql) : std::string{sql};
}

} // namespace postrider::store
