#pragma once

#include "core/template/request_template.hpp"
#include "core/template/values.hpp"

#include <string>
#include <vector>

namespace postrider::templates {

struct rendered {
  std::vector<header> headers; ///< valid as they are
  bytes_ptr body;              ///< the event's own, if it is unchanged
  std::string error;           ///< if set, there is nothing else
};

rendered render(const request_template& from, const inputs& in);

} // namespace postrider::templates
