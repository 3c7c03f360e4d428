#include "store/secrets/webhook_secrets.hpp"

namespace postrider::store {

std::string webhook_context(std::string_view source, std::string_view tenant) {
  return std::string{"source "}.append(source).append(" ").append(tenant);
}

std::string seal_webhook_secrets(const secret_box& box, std::string_view source,
                                 std::string_view tenant,
                                 const webhook_secrets& secrets) {
  return box.seal(secrets.current + '\n' + secrets.previous,
                  webhook_context(source, tenant));
}

webhook_secrets open_webhook_secrets(const secret_box& box,
                                     std::string_view source,
                                     std::string_view tenant,
                                     std::string_view sealed) {
  const auto lines =
      box.open(sealed, webhook_context(source, tenant)).value_or("\n");
  const auto end = lines.find('\n');
  return {lines.substr(0, end), lines.substr(end + 1)};
}

} // namespace postrider::store
