#include "store/maintenance/inspection.hpp"

#include "store/maintenance/database_facts.hpp"
#include "store/maintenance/resealing.hpp"
#include "store/migrate/migrator.hpp"
#include "store/secrets/sealing.hpp"

#include <fmt/format.h>

#include <functional>
#include <utility>

namespace postrider::store {

namespace {

using grade = finding::grade;

finding describe_server(const database_facts& found) {
  return {"database", grade::good,
          fmt::format("{} as {}, PostgreSQL {}", found.name, found.user,
                      found.version)};
}

finding compare(const std::string& url) {
  migrator{url}.check();
  return {"migrations", grade::good, "the schema matches this binary"};
}

finding judge_rights(const database_facts& found) {
  if (found.missing_rights.empty())
    return {"rights", grade::good, "the role has all required privileges"};
  return {"rights", grade::bad,
          fmt::format("the role lacks: {} (connect as the role that ran "
                      "postrider migrate up)",
                      fmt::join(found.missing_rights, ", "))};
}

finding judge_settings(const database_facts& found) {
  if (found.unsafe.empty())
    return {"durability", grade::good, "commits are durable"};
  return {"durability", grade::doubtful,
          fmt::format("{}: a crash can lose accepted events (set it to on)",
                      fmt::join(found.unsafe, ", "))};
}

finding judge_secrets(const std::string& url, const std::string& keys) {
  const auto found = count_sealed(url, box_of(keys));
  if (found.foreign == 0)
    return {"secret_key", grade::good,
            fmt::format("decrypts the {} stored secrets", found.all)};
  return {"secret_key", grade::bad, describe(found)};
}

} // namespace

sealed_secrets count_sealed(const std::string& url, const secret_box& box) {
  sealed_secrets out;
  for (const auto& one : sealing_keys(url, box)) {
    out.all += one.secrets;
    if (!one.at_hand)
      out.foreign += one.secrets;
  }
  return out;
}

std::string describe(const sealed_secrets& found) {
  return fmt::format(
      "storage.secret_key cannot decrypt {} of the {} stored endpoint secrets: "
      "their deliveries would wait (add the key that encrypted them)",
      found.foreign, found.all);
}

std::vector<finding> inspect(const std::string& url,
                             const std::string& secret_key) {
  std::vector<finding> out;
  database_facts found;
  const auto look = [&](const char* name,
                        const std::function<finding()>& question) {
    try {
      out.push_back(question());
    } catch (const std::exception& fault) {
      out.push_back({name, grade::bad, fault.what()});
    }
    return out.back().how != grade::bad;
  };
  if (!look("database", [&] {
        found = facts_of(url);
        return describe_server(found);
      }))
    return out;
  look("durability", [&] { return judge_settings(found); });
  if (!look("migrations", [&] { return compare(url); }))
    return out;
  look("rights", [&] { return judge_rights(found); });
  look("secret_key", [&] { return judge_secrets(url, secret_key); });
  return out;
}

} // namespace postrider::store
