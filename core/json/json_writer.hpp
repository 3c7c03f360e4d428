#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace postrider::api {

/// Appends JSON to a text. Commas come by themselves; what is written is valid
/// UTF-8 whatever is put in: a byte that is none becomes U+FFFD.
class json_writer {
public:
  json_writer& begin_object();
  json_writer& end_object();
  json_writer& begin_array();
  json_writer& end_array();
  json_writer& key(std::string_view name);

  json_writer& string(std::string_view text);
  json_writer& number(std::int64_t value);
  json_writer& decimal(double value); ///< a finite one, without exponent
  json_writer& seconds(std::int64_t milliseconds); ///< `1.5`
  json_writer& boolean(bool value);
  json_writer& null();
  json_writer& raw(std::string_view json); ///< a value that is JSON already

  /// A member with a text; left out when the text is empty.
  json_writer& text_if(std::string_view name, std::string_view text);

  /// The member `tenant` of something that is this one's.
  json_writer& owner(std::string_view tenant);
  /// The same of what does not show it.
  void note_owner(std::string_view tenant);
  /// Whether any owner that was named is another.
  bool shows_another_than(std::string_view tenant) const;

  std::string take() { return std::move(out_); }

private:
  void separate();

  std::string out_;
  std::string owner_;
  bool of_several_ = false;
};

} // namespace postrider::api
