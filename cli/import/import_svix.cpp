#include "cli/import/import_svix.hpp"

#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"
#include "cli/import/json_parts.hpp"
#include "cli/import/svix_entries.hpp"
#include "core/svix_id.hpp"

#include <fmt/format.h>

#include <atomic>
#include <future>

namespace postrider::app {

namespace {

/// The results of `job` for all inputs, in order. Stops at an exception.
template <class Input, class Job>
auto map_concurrently(const std::vector<Input>& inputs, std::size_t threads,
                      const Job& job) {
  std::vector<std::invoke_result_t<Job, const Input&>> out(inputs.size());
  std::atomic<std::size_t> next{0};
  const auto work = [&] {
    try {
      for (auto i = next++; i < inputs.size(); i = next++)
        out[i] = job(inputs[i]);
    } catch (...) {
      next = inputs.size();
      throw;
    }
  };
  std::vector<std::future<void>> workers(std::min(threads, inputs.size()));
  for (auto& worker : workers)
    worker = std::async(std::launch::async, work);
  for (auto& worker : workers)
    worker.get();
  return out;
}

/// Walks through a Svix environment, a page at a time.
class svix_walk {
public:
  svix_walk(svix_source& source, import_run& run, std::size_t threads)
      : source_{source}, run_{run}, threads_{threads} {}

  void copy_all() {
    read_list("/api/v1/event-type?with_content=true&include_archived=true&",
              "event types", [this](const auto& rows) { copy_types(rows); });
    read_list("/api/v1/app?", "applications",
              [this](const auto& rows) { copy_apps(rows); });
    name_other_products();
  }

private:
  static constexpr std::size_t endpoints_per_round = 100;

  struct application {
    std::string id;
    std::string tenant = {}; ///< empty if it was rejected
    bool existed = false;

    std::string list() const { return svix_app_path(id) + "/endpoint?"; }
  };
  struct listed_endpoint {
    application app;
    std::string row;
  };

  void read_list(const std::string& path, std::string_view what,
                 const svix_source::page_handler& take) {
    const auto last = source_.each_page(
        path, source_.get(svix_source::first_page(path)), take);
    if (!last.error.empty())
      throw failure{
          last.transient ? exit_unreachable : exit_failed,
          fmt::format("cannot list the {}: {}{}", what, last.error,
                      last.transient ? "" : "; is --from the URL of its API?")};
  }

  void copy_types(const std::vector<std::string>& rows) {
    for (auto& entry : map_concurrently(rows, threads_, [&](const auto& row) {
           return svix_type_entry(source_, row);
         }))
      run_.add(std::move(entry));
  }

  void copy_apps(const std::vector<std::string>& rows) {
    auto entries = map_concurrently(rows, threads_, [&](const auto& row) {
      return svix_app_entry(source_, row);
    });
    std::vector<application> apps(rows.size());
    for (std::size_t i = 0; i < rows.size(); ++i) {
      apps[i].id = json_member(rows[i], "id");
      entries[i].accepted = [&app = apps[i]](std::string_view result) {
        app.tenant = json_member(result, "tenant");
        app.existed = json_member(result, "outcome") != "created";
      };
      run_.add(std::move(entries[i]));
    }
    run_.flush();
    auto pages = map_concurrently(apps, threads_, [&](const application& app) {
      return source_.get(svix_source::first_page(app.list()));
    });
    for (std::size_t i = 0; i < apps.size(); ++i)
      list_endpoints(apps[i], std::move(pages[i]));
    copy_listed_endpoints();
  }

  void list_endpoints(const application& app, svix_response first) {
    std::set<std::string> ids;
    const auto last = source_.each_page(
        app.list(), std::move(first), [&](std::vector<std::string> rows) {
          for (auto& row : rows)
            if (ids.insert(json_member(row, "id")).second)
              listed_.push_back({app, std::move(row)});
          if (listed_.size() >= endpoints_per_round)
            copy_listed_endpoints();
        });
    if (!last.error.empty())
      run_.report().problem({"application " + app.id}, "omitted",
                            "cannot list all its endpoints: " + last.error);
    else if (app.existed)
      name_deleted_endpoints(app.tenant, ids);
  }

  void copy_listed_endpoints() {
    const auto convert = [&](const listed_endpoint& one) -> import_entry {
      const auto& [app, row] = one;
      if (!app.tenant.empty())
        return svix_endpoint_entry(source_, app.id, app.tenant, row);
      return {.kind = "endpoints",
              .place = svix_endpoint_place(app.id, json_member(row, "id")),
              .errors = {"its application was rejected"}};
    };
    for (auto& entry : map_concurrently(listed_, threads_, convert))
      run_.add(std::move(entry));
    listed_.clear();
    run_.flush();
  }

  void name_deleted_endpoints(const std::string& tenant,
                              const std::set<std::string>& in_svix) {
    for (std::string iterator;;) {
      const auto page = run_.node().get(
          svix_app_path(tenant) + "/endpoint"
          + query_text{}.add("limit", "250").add("iterator", iterator).text());
      for_each_row(page, [&](std::string_view row) {
        const auto id = json_member(row, "id");
        if (is_svix_id("ep_", id) && !in_svix.contains(id))
          run_.report().problem(svix_endpoint_place(tenant, id), "differs",
                                "it no longer exists in Svix; delete it here");
      });
      iterator = json_member(page, "iterator");
      if (iterator.empty() || json_member(page, "done") == "true")
        return;
    }
  }

  void name_other_products() {
    for (const auto& [route, label] :
         {std::pair{"/api/v1/operational-webhook/endpoint",
                    "operational webhook endpoints"},
          {"/api/v1/stream", "streams"},
          {"/api/v1/connector", "connectors"},
          {"/ingest/api/v1/source", "ingest sources"}}) {
      const auto list = source_.get_optional("", route);
      if (!list.error.empty())
        run_.report().problem({label}, "omitted", list.error);
      else if (!json_list(list.body, "data").empty())
        run_.report().problem({label}, "omitted", "cannot be imported");
    }
  }

  svix_source& source_;
  import_run& run_;
  std::size_t threads_;
  std::vector<listed_endpoint> listed_;
};

} // namespace

int import_svix(const svix_import_options& options) {
  svix_source source{options};
  import_run run{options};
  return run.perform([&] {
    svix_walk{source, run, options.concurrency}.copy_all();
  });
}

} // namespace postrider::app
