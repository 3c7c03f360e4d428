#include "store/catalog/endpoints/signature_change.hpp"

#include "store/catalog/older_node.hpp"
#include "store/secrets/unsuitable_secret.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

constexpr const char* newest_text_secret_sql = R"(
select sealed from postrider.endpoint_secret
where endpoint = $1::int8 and kind = 'text' and expires_at is null)";

void check_current_secret(const sealing_place& at,
                          const signature_scheme& scheme) {
  for (const auto& row :
       at.work.exec_params(newest_text_secret_sql, at.endpoint)) {
    const auto secret = box_in_force(at.keys)->open(
        pqxx::binarystring{row[0]}.str(), sealing_context(at.id, kinds::text));
    if (const auto why = secret ? scheme.key_error(*secret) : std::nullopt)
      throw unsuitable_secret{*why};
  }
}

} // namespace

signature_scheme check_new_signature(const sealing_place& at,
                                     const std::string& text) {
  auto read = parse_signature_scheme(text);
  if (const auto* why = std::get_if<std::string>(&read))
    throw error{error::kind::conflict, "signature: it " + *why};
  auto scheme = std::get<signature_scheme>(std::move(read));
  if (scheme.needs_feature)
    require_feature(at.work, "signatures", "signature `" + text + "`");
  if (std::ranges::any_of(scheme.headers, [](const auto& how) {
        return how.key == key_encoding::hex || how.key == key_encoding::base64;
      }))
    check_current_secret(at, scheme);
  return scheme;
}

} // namespace postrider::store
