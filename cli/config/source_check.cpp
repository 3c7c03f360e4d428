#include "cli/config/source_check.hpp"

#include "node/engine_settings.hpp"
#include "sources/queue/queue_reader.hpp"
#include "store/catalog/tenants/tenants.hpp"
#include "store/error.hpp"
#include "store/sources/outbox/outbox_reader.hpp"

#include <algorithm>

namespace postrider::app {

namespace {

bool is_unknown_tenant(const std::string& tenant, const config::reading& read) {
  const auto declares_it = [&](const config::resource& one) {
    return one.kind == config::resource_kind::tenant
           && one.text("id") == tenant;
  };
  if (tenant.empty() || read.whole.storage.url.empty()
      || std::ranges::any_of(read.resources, declares_it))
    return false;
  try {
    store::catalog db{read.whole.storage.url};
    return !store::find_tenant(db, tenant);
  } catch (const store::error&) {
    return false; // the checks of our own database report it
  }
}

store::outbox_check check_source(const source_settings& source,
                                 const config::config& settings) {
  if (!is_queue(source.kind))
    return store::check_outbox(source);
  try {
    sources::open_queue(source, live_options(settings).http);
    return {};
  } catch (const std::runtime_error& error) {
    return {.problems = {error.what()}};
  }
}

} // namespace

std::vector<store::finding> check_sources(const config::reading& read) {
  using source_grade = store::finding::grade;
  std::vector<store::finding> out;
  for (const auto& source : read.whole.sources) {
    const auto name = "source " + source.name;
    auto [problems, upgrade_warning] = check_source(source, read.whole);
    if (is_unknown_tenant(source.tenant, read))
      problems.push_back("tenant " + source.tenant
                         + " does not exist (declare it with [[tenant]], or "
                           "run postrider tenants create)");
    if (problems.empty())
      out.push_back({name, source_grade::good,
                     (is_queue(source.kind) ? source.queue.name : source.table)
                         + " is usable"});
    for (auto& problem : problems)
      out.push_back({name, source_grade::bad, std::move(problem)});
    if (!upgrade_warning.empty())
      out.push_back({.name = name,
                     .how = source_grade::doubtful,
                     .detail = std::move(upgrade_warning),
                     .advisory = true});
  }
  return out;
}

} // namespace postrider::app
