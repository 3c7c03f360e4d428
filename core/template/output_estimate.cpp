#include "core/template/output_estimate.hpp"

#include "core/template/request_template.hpp"
#include "core/template/values.hpp"

#include <algorithm>

namespace postrider::templates {

namespace {

struct output_estimator {
  std::size_t payload_size;
  std::size_t field_size;

  std::size_t of(const placeholder& wanted) const {
    const auto is_payload = [](const value_reference& one) {
      return one.value->is<payload_source>();
    };
    auto size = std::max(field_size, wanted.fallback.size());
    if (is_payload(wanted)
        || std::ranges::any_of(wanted.alternatives, is_payload))
      size = std::max(size, payload_size);
    // Escaping what is already escaped can double it.
    for (const auto& step : wanted.conversions)
      size *= step.max_length == 0 ? 2 : 1;
    return size;
  }

  std::size_t of(const element& from) const {
    if (!from.constant.empty())
      return from.name.size() + from.constant.size();
    auto size = from.name.size() + from.text.tail.size() + all(from.items);
    for (const auto& [literal, wanted] : from.text.parts)
      size += literal.size() + of(wanted);
    return size;
  }

  std::size_t of(const assignment& field) const {
    // An object can repeat a name, and each occurrence is set.
    const auto repeats = payload_size / (field.name.size() + sizeof R"("":0)");
    return field.name.size() + all(field.fields)
           + (field.value ? (1 + repeats) * of(*field.value) : 0);
  }

  template <class Item>
  std::size_t all(const std::vector<Item>& items) const {
    std::size_t size = 0;
    for (const auto& item : items)
      size += of(item) + 1;
    return size;
  }
};

} // namespace

std::size_t estimate_output(const request_template& from,
                            std::size_t payload_size, std::size_t field_size) {
  const output_estimator sizes{payload_size, field_size};
  auto size = sizes.all(from.headers);
  if (from.body)
    size += sizes.of(*from.body);
  if (!from.set.empty())
    size += payload_size + sizes.all(from.set);
  return size;
}

} // namespace postrider::templates
