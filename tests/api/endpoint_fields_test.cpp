#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/endpoint_field_table.hpp"
#include "tests/api/catalog_fixture.hpp"
#include "tests/support/certificates.hpp"

#include <fstream>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

namespace postrider {
namespace {

using nlohmann::json;

/// Test values for one row of the field table.
struct field_case {
  endpoint_field field;
  json valid = {};   ///< differs from the default
  json audited = {}; ///< set if the audit log shows `valid` differently
  std::vector<std::pair<json, std::string>> invalid = {}; ///< with error codes
};

field_case text_case(const endpoint_field& field, const std::string& initial) {
  const auto max = static_cast<std::size_t>(field.max);
  field_case out{field, std::string(max, 'x')};
  out.invalid = {{std::string(max + 1, 'x'), "too_long"}};
  if (field.kind != text_kind::plain)
    out.invalid.emplace_back("", "too_short");
  const auto syntax = [&](std::string_view valid, const char* error) {
    out.valid = valid;
    out.invalid.emplace_back("nonsense", error);
  };
  if (!field.choices.empty())
    syntax(field.choices.at(field.choices[0] == initial), "unknown_value");
  if (field.name == "profile")
    syntax("shop", "unknown_value");
  if (field.kind == text_kind::retry)
    syntax("5s 1m", "bad_retry");
  if (field.kind == text_kind::statuses)
    syntax("408,500-599", "bad_statuses");
  if (field.kind == text_kind::success_statuses)
    syntax("2xx,302", "bad_statuses");
  if (field.kind == text_kind::certificates) {
    const testing::certificates authority;
    std::ifstream file{authority.ca_file()};
    const std::string pem{std::istreambuf_iterator<char>{file}, {}};
    syntax(pem, "bad_certificate");
    out.audited = "sha256:" + encode_hex(sha256(pem));
  }
  if (field.kind == text_kind::signature)
    syntax("v1 v1a", "bad_signature");
  if (field.kind == text_kind::ordering_key)
    syntax("json:/order/id", "unknown_value");
  if (field.kind == text_kind::url) {
    out.valid = "https://other.example/token";
    out.audited = "https://other.example/…";
  }
  return out;
}

template <class T>
field_case case_for(const endpoint_field& field, const T& initial) {
  field_case out{field};
  if constexpr (std::is_same_v<T, std::string>) {
    out = text_case(field, initial);
  } else if constexpr (std::is_same_v<T, bool>) {
    out.valid = !initial;
  } else if constexpr (std::is_same_v<T, std::vector<header>>) {
    out.valid["X-Shop"] = "17";
  } else if constexpr (std::is_same_v<T, std::vector<std::string>>) {
    out.valid.push_back("order.*");
    out.invalid.emplace_back(json::array(), "out_of_range");
  } else {
    using number = std::conditional_t<std::is_same_v<T, int>, int, double>;
    const double step = std::is_same_v<T, int> ? 1 : 0.0001;
    out.valid = static_cast<number>(field.min);
    if constexpr (std::is_same_v<T, std::chrono::milliseconds>)
      out.audited = field.min * 1000;
    else if (out.valid == initial)
      out.valid = static_cast<number>(field.max);
    for (const auto outside : {field.min - step, field.max + step})
      out.invalid.emplace_back(static_cast<number>(outside), "out_of_range");
  }
  out.invalid.emplace_back(out.valid.is_number() ? json("one") : json(1.5),
                           "wrong_type");
  return out;
}

std::vector<field_case> field_cases() {
  std::vector<field_case> out;
  const auto add = [&](const endpoint_field& field, const auto& initial) {
    // See tests/targets/broker_endpoints_test.py and object_fields_test.py.
    if (!field.is_object())
      out.push_back(case_for(field, value_or_zero(initial)));
  };
  for_each_endpoint_field(add, endpoint_values{});
  return out;
}

class api_endpoint_fields : public api_catalog {
protected:
  testing::raw_answer create_with(const std::string& name, const json& value) {
    json body{
        {"tenant", "acme"}, {"url", "https://h.example/"}, {"types", {"*"}}};
    body[name] = value;
    return post("/v1/endpoints", body.dump());
  }

  testing::raw_answer patch(const std::string& path, const std::string& name,
                            const json& value) {
    return call("PATCH", path, json::object({{name, value}}).dump(), as_json);
  }

  json last_audited() {
    return json_of(get("/v1/audit-log?limit=1")).at("data").at(0).at("after");
  }
};

TEST_F(api_endpoint_fields, RoundTripThroughCreateGetPatchAndTheAuditLog) {
  for (const auto& [field, valid, audited, invalid] : field_cases()) {
    const std::string name{field.name};
    const std::string column{field.column};
    const auto& logged = audited.is_null() ? valid : audited;
    SCOPED_TRACE(name);
    const std::string id = json_of(create_with(name, valid), 201).at("id");
    EXPECT_EQ(json_of(get("/v1/endpoints/" + id)).at(name), valid);
    EXPECT_EQ(last_audited().at(column), logged);

    const auto path = add_endpoint();
    const json initial = json_of(get(path)).at(name);
    EXPECT_EQ(json_of(patch(path, name, valid)).at(name), valid);
    auto changes = json::object({{column, logged}});
    if (name == "profile")
      changes.update(json{{"connect_timeout_ms", 10'000},
                          {"health_policy", "shop"},
                          {"retry", "shop"},
                          {"retry_statuses", "404,408,429,500-599"},
                          {"signature", "shop"},
                          {"timeout_ms", 20'000}});
    EXPECT_EQ(last_audited(), changes);

    const auto reset = patch(path, name, nullptr);
    if (field.required)
      expect_fault(reset, 422, "/" + name, "required");
    else
      EXPECT_EQ(json_of(reset).at(name), initial);
  }
}

TEST_F(api_endpoint_fields, RejectValuesOutsideTheirBounds) {
  const auto path = add_endpoint();
  for (const auto& test : field_cases()) {
    const std::string name{test.field.name};
    for (const auto& [value, code] : test.invalid) {
      SCOPED_TRACE(::testing::Message{} << name << " " << code);
      expect_fault(create_with(name, value), 422, "/" + name, code);
      expect_fault(patch(path, name, value), 422, "/" + name, code);
    }
  }
}

} // namespace
} // namespace postrider
