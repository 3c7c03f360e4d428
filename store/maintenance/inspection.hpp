#pragma once

#include "core/crypto/secret_box.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace postrider::store {

/// The live secrets of the endpoints that are not deleted.
struct sealed_secrets {
  std::int64_t all = 0;
  std::int64_t foreign = 0; ///< sealed with a key that is not at hand
};
/// Throws `error`.
sealed_secrets count_sealed(const std::string& url, const secret_box& box);
/// What a foreign one means and what is to be done.
std::string describe(const sealed_secrets& found);

/// One thing that was looked at.
struct finding {
  enum class grade { good, doubtful, bad }; ///< the worst last

  std::string name;
  grade how = grade::good;
  std::string detail;
  bool advisory = false; ///< a warning that does not affect the exit code
};

/// Whether a node could work on this database: reachable, the schema that of
/// this program, the role's rights, settings under which accepted is not
/// durable, and whether the master keys open the secrets. Changes nothing. What
/// can't be found out because something before it is bad is left out. Does not
/// throw.
std::vector<finding> inspect(const std::string& url,
                             const std::string& secret_key);

} // namespace postrider::store
