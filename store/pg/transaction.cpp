#include "store/pg/transaction.hpp"

#include "store/citus/dialect.hpp"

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

std::string transaction::adapt(std::string_view sql) const {
  return distributed_ ? citus::expand(sql) : std::string{sql};
}

} // namespace postrider::store
