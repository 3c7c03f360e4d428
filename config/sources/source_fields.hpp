#pragma once

#include "config/resources/resource.hpp"

#include <nlohmann/json.hpp>

#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::config {

/// Typed access to the keys of a `[[source]]`. An invalid value adds a fault
/// and reads as absent.
class source_fields {
public:
  source_fields(const resource& table, std::vector<fault>& found);

  const nlohmann::json& body() const { return body_; }
  std::string name();
  std::optional<std::string> text(const std::string& key);
  std::optional<bool> flag(const std::string& key);
  /// The position of the value in `words`, in any case.
  std::optional<std::size_t> choice(const std::string& key,
                                    std::span<const std::string_view> words);
  /// `range` describes the bounds for the error.
  std::optional<std::chrono::milliseconds>
  duration(const std::string& key, std::chrono::milliseconds least,
           std::chrono::milliseconds most, std::string_view range);
  /// A number of bytes.
  std::optional<std::size_t> size(const std::string& key);
  std::optional<std::string> string_at(const nlohmann::json& given,
                                       const std::string& pointer);
  void reject_unknown(const nlohmann::json& object, std::string_view parent,
                      const std::vector<std::string>& known);
  void fail(const std::string& pointer, std::string_view what);

private:
  const resource& table_;
  std::vector<fault>& found_;
  const nlohmann::json body_;
};

} // namespace postrider::config
