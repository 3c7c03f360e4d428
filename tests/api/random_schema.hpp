#pragma once

#include <cstddef>
#include <initializer_list>
#include <random>
#include <string>

namespace postrider::testing {

/// Schemas and payloads from one small world, so that they meet: members `a`,
/// `b` and `cc`, few numbers and texts, little depth.
class random_schema {
public:
  explicit random_schema(unsigned seed) : random_{seed} {}

  std::string schema(int depth = 0) {
    if (chance(12))
      return chance(3) ? "false" : "true";
    std::string out = "{";
    const auto member = [&](const char* name, const std::string& value) {
      out +=
          (out.size() > 1 ? ",\"" : "\"") + std::string{name} + "\":" + value;
    };
    switch (pick(depth < 3 ? 20 : 10)) {
    case 0:
    case 1:
      member("type", one_of({R"("integer")", R"("number")", R"("string")",
                             R"(["object","null"])", R"("array")"}));
      break;
    case 2:
      member("enum", '[' + payload(2) + ',' + payload(2) + ']');
      break;
    case 3:
      member("minimum", number());
      member("multipleOf", one_of({"2", "0.5", "3"}));
      break;
    case 4:
      member("exclusiveMaximum", number());
      break;
    case 5:
      member("required", '[' + name() + ']');
      break;
    case 6:
      member("minLength", one_of({"0", "1", "2"}));
      member("pattern", one_of({R"("^a")", R"("\\d$")", R"("^[^ab]*$")"}));
      break;
    case 7:
      member("minProperties", one_of({"1", "2"}));
      member("maxItems", one_of({"0", "1", "2"}));
      break;
    case 8:
      member("uniqueItems", "true");
      member("const", payload(2));
      break;
    case 9:
      member("dependencies", '{' + name() + ":[" + name() + "]}");
      break;
    case 10:
    case 11:
    case 12:
      member("properties", R"({"a":)" + schema(depth + 1) + R"(,"cc":)"
                               + schema(depth + 1) + '}');
      if (chance(2))
        member("patternProperties", R"({"^c":)" + schema(depth + 1) + '}');
      if (chance(2))
        member("additionalProperties", schema(depth + 1));
      break;
    case 13:
      member("items", schema(depth + 1));
      break;
    case 14:
      member("items", '[' + schema(depth + 1) + ']');
      member("additionalItems", schema(depth + 1));
      break;
    case 15:
      member("propertyNames", schema(depth + 1));
      member("contains", schema(depth + 1));
      break;
    case 16:
      member(chance(2) ? "anyOf" : "oneOf",
             '[' + schema(depth + 1) + ',' + schema(depth + 1) + ']');
      break;
    case 17:
      member("allOf", '[' + schema(depth + 1) + ',' + schema(depth + 1) + ']');
      break;
    case 18:
      member("not", schema(depth + 1));
      break;
    default:
      member("if", schema(depth + 1));
      member("then", schema(depth + 1));
      member("else", schema(depth + 1));
    }
    return out + '}';
  }

  std::string payload(int depth = 0) {
    switch (pick(depth < 3 ? 9 : 5)) {
    case 0:
    case 1:
      return number();
    case 2:
    case 3:
      return text();
    case 4:
      return one_of({"null", "true", "false"});
    case 5:
    case 6: {
      std::string out = "[";
      for (auto left = pick(4); left > 0; --left)
        out += payload(depth + 1) + (left > 1 ? "," : "");
      return out + ']';
    }
    default: {
      std::string out = "{";
      for (auto left = pick(4); left > 0; --left)
        out += name() + ':' + payload(depth + 1) + (left > 1 ? "," : "");
      return out + '}';
    }
    }
  }

private:
  std::size_t pick(std::size_t below) { return random_() % below; }
  bool chance(std::size_t one_in) { return pick(one_in) == 0; }
  std::string one_of(std::initializer_list<const char*> what) {
    return *(what.begin() + pick(what.size()));
  }
  std::string number() {
    return one_of({"0", "1", "1.0", "2", "-1", "0.5", "1e1", "10", "3.25"});
  }
  std::string name() {
    return one_of({R"("a")", R"("b")", R"("cc")", R"("\u0061")"});
  }
  std::string text() {
    return one_of(
        {R"("")", R"("a")", R"("ab")", R"("a1")", R"("ä")", R"("2")"});
  }

  std::mt19937 random_;
};

} // namespace postrider::testing
