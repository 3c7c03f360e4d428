#include "api/deliveries/begin_operation.hpp"

#include "api/common/views.hpp"
#include "store/error.hpp"

#include <string>

namespace postrider::api {

problem too_many_operations() {
  return {409, "too_many_operations",
          "at most " + std::to_string(store::operation_row::most_of_tenant)
              + " operations can run per tenant and "
              + std::to_string(store::operation_row::most)
              + " in total: wait for one to finish, or cancel one with DELETE "
                "/v1/operations/{id}"};
}

void answer_operation(call& to, int status, const store::operation_row& row) {
  json_writer out;
  write_operation(out, row);
  std::vector<header> headers;
  if (status == 202)
    headers.push_back(
        {"Location", "/v1/operations/" + operation_public_id(row.id)});
  answer_json(to, status, std::move(out), std::move(headers));
}

std::optional<store::operation_row> begin_operation(
    call& to,
    const std::function<std::optional<store::operation_row>()>& make) {
  std::optional<store::operation_row> made;
  try {
    made = make();
  } catch (const store::error& error) {
    if (!error.is_expected_conflict())
      throw;
    answer(to, too_many_operations());
    return std::nullopt;
  }
  if (made)
    to.on->engine.changed();
  else
    answer(to, no_endpoint());
  return made;
}

} // namespace postrider::api
