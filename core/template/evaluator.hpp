#pragma once

#include "core/json/json_index.hpp"
#include "core/template/request_template.hpp"
#include "core/template/values.hpp"

#include <optional>
#include <string>

namespace postrider::templates {

/// The limit of a rendered body. Form encoding can triple a payload.
inline std::size_t max_output_bytes(std::size_t payload_size) {
  return (std::size_t{1} << 20U) + 3 * payload_size;
}
inline std::size_t max_output_bytes(const event_content& event) {
  return max_output_bytes(event.payload->size());
}

/// Fills in placeholders for one attempt. After an error it reads no more
/// values, and what it has appended must be discarded.
class evaluator {
public:
  explicit evaluator(const inputs& in) : in_{in} {}

  /// These return false, having appended nothing, for a lone `optional`
  /// placeholder without a value.
  bool append_json(std::string& out, const element& from);
  /// Escapes the placeholders' values; in JSON, the literal text too.
  bool append_text(std::string& out, const text_pattern& from, escaping syntax);

  /// Parses it on first use. Null if it is not JSON.
  const api::indexed_value* payload();

  /// Keeps the first error. It is stored with the attempt, so it never quotes
  /// the event.
  void fail(std::string why);
  const std::string& error() const { return error_; }

private:
  /// Valid until the next one is read.
  struct value {
    std::string_view text;
    bool is_json = false;

    bool is_null() const { return is_json && text == "null"; }
  };

  std::optional<value> evaluate(const placeholder& wanted);
  std::optional<value> first_present(const placeholder& wanted);
  std::optional<value> look_up(const value_reference& wanted);
  std::optional<value> in_payload(const field_path& path);
  value convert(value from, const conversion& how);
  std::string_view as_text(value from);
  value keep(std::string text, bool is_json = false);
  void append_items(std::string& out, const element& from);
  bool spend(std::size_t bytes);

  const inputs& in_;
  std::optional<api::json_index> payload_;
  std::string buffer_;
  std::size_t spent_ = 0;
  std::string error_;
};

} // namespace postrider::templates
