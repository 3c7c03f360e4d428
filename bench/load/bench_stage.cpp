#include "bench/load/bench_stage.hpp"

#include "bench/load/process_usage.hpp"
#include "bench/load/producer/payload.hpp"
#include "bench/load/report/progress.hpp"
#include "config/secret.hpp"
#include "core/crypto/signature.hpp"
#include "node/embedded/local_keys.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/tenants/tenants.hpp"
#include "store/migrate/migrator.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <fstream>

#include <unistd.h>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

void say(const std::string& what) {
  fmt::print(stderr, "{}\n", what);
}

std::string read_url(const std::string& file) {
  const auto content =
      config::read_secret_file(file, config::process_environment());
  std::string url;
  if (!content.fault.empty())
    throw refused_database{
        fmt::format("--database-url-file {}", content.fault)};
  if (const auto wrong = config::read_line(content.text, url))
    throw refused_database{
        fmt::format("--database-url-file {} {}", file, *wrong)};
  return url;
}

} // namespace

std::string bench_stage::crowd_tenant(std::size_t number) {
  return fmt::format("bench-crowd-{}", number);
}

const std::vector<std::string>& bench_stage::tenants() {
  static const auto all = [] {
    std::vector<std::string> names{tenant};
    for (int number = 1; number <= 9; ++number)
      names.push_back(fmt::format("bench-{}", number));
    for (std::size_t number = 0; number < crowd_size; ++number)
      names.push_back(crowd_tenant(number));
    return names;
  }();
  return all;
}

bench_stage::bench_stage(const stage_options& options)
    : options_{options}, folder_{options.folder, "bench"} {
  if (options_.groups.empty())
    options_.groups = {{.tenant = tenant, .count = options_.endpoints}};
  options_.endpoints = 0;
  for (const auto& one : options_.groups)
    options_.endpoints += one.count;
  open_database();
  config::config keys;
  use_local_keys(folder_.path(), keys);
  api_key_ = keys.api.key;
  secret_key_ = keys.storage.secret_key;
  use_node_database(url_);
  bench_receiver_options receiver;
  receiver.endpoints = options_.endpoints;
  receiver.verify_every = options_.verify_every;
  receiver.fault = options_.fault;
  receiver.seed = options_.seed;
  receiver.fan_out = options_.fan_out;
  receiver.streams = options_.streams;
  receiver_ = std::make_unique<receiver_handle>(
      receiver, (folder_.path() / "receiver.log").string());
  if (!options_.nginx.modes.empty()) {
    options_.verify_every = 0;
    nginx_ = std::make_unique<nginx_receiver>(
        options_.nginx, folder_.path(), options_.endpoints, first_delivery_);
  }
  remove_endpoints();
  add_endpoints(options_.groups);
}

bench_stage::~bench_stage() {
  if (postgres_ && folder_.temporary()) {
    // A temporary cluster is thrown away: nothing need be written down.
    others_.clear();
    node_.reset();
    postgres_->stop_at_once();
    return;
  }
  for (const auto& one : others_)
    one->stop(); // so that their leases are free at once
  if (node_)
    node_->stop();
  receiver_.reset();
  try {
    database_->free_leases();
    remove_endpoints();
  } catch (const std::exception& fault) {
    say(fmt::format("cannot remove the benchmark's endpoints: {}",
                    fault.what()));
  }
}

void bench_stage::open_database() {
  if (options_.database_url_file.empty()) {
    say("starting a private PostgreSQL");
    postgres_ = std::make_unique<embedded_postgres>(folder_.path(), false,
                                                    options_.wal_level);
    url_ = postgres_->url();
  } else {
    std::filesystem::create_directories(folder_.path());
    url_ = read_url(options_.database_url_file);
  }
  pause(0ms);
  store::migrator{url_}.up();
  database_ = std::make_unique<store::workbench>(url_);
  if (!options_.among_foreign && database_->foreign(tenants()))
    throw refused_database{
        "this database contains events or endpoints of other tenants: use a "
        "dedicated database, or pass --among-foreign-data"};
  if (database_->in_use())
    throw refused_database{
        "a node is running on this database, or just exited without releasing "
        "its leases: stop it, or wait for the leases to expire"};
  if (database_->anything_open(tenants()))
    throw refused_database{"this database contains pending deliveries from an "
                           "unfinished benchmark run: use a new database"};
  first_delivery_ = database_->last_delivery();
}

void bench_stage::add_endpoints(const std::vector<endpoint_group>& groups) {
  auto at = targets_.size();
  options_.endpoints = at;
  for (const auto& group : groups)
    options_.endpoints += group.count;
  store::catalog catalog{url_};
  catalog.use_secret_key(secret_key_);
  progress bar{"endpoints", options_.endpoints};
  for (const auto& group : groups) {
    store::put_tenant(catalog, group.tenant, "Benchmark");
    for (std::size_t i = 0; i < group.count; ++i) {
      make_endpoint(catalog, group);
      bar.show(targets_.size());
      if (i % 64 == 0)
        pause(0ms);
    }
  }
  all_ = database_->endpoints(tenants());
  for (const auto& group : groups)
    for (std::size_t i = 0; i < group.count; ++i)
      (group.black_hole ? sick_ : answered_).push_back(all_.at(at++));
}

void bench_stage::make_endpoint(store::catalog& catalog,
                                const endpoint_group& group) {
  const auto number = targets_.size();
  const load_target to{group.tenant, group.type.empty()
                                         ? fmt::format("bench.order.{}", number)
                                         : group.type};
  const auto key = *signing_key::from_bytes(random_bytes(32));
  auto fields = group.fields;
  fields.url = group.black_hole ? receiver_->black_hole_url(number)
                                : receiver_->url(number);
  if (nginx_ && !group.black_hole)
    fields.url = nginx_->url(group.mode, number);
  if (!group.url.empty())
    fields.url = group.url;
  fields.types = {to.type};
  if (!fields.ordering)
    fields.ordering = group.fifo ? "fifo" : "none";
  if (group.rate > 0)
    fields.rate = group.rate;
  if (!group.retry.empty())
    fields.retry = group.retry;
  store::create_endpoint(catalog, to.tenant, fmt::format("bench-{}", number),
                         fields, {key});
  receiver_->key(number, key.text());
  keys_.push_back(key);
  targets_.push_back(to);
}

load_targets bench_stage::targets(std::size_t first, std::size_t count) const {
  const auto from = targets_.begin() + static_cast<std::ptrdiff_t>(first);
  const auto many = std::min(count, targets_.size() - first);
  return {from, from + static_cast<std::ptrdiff_t>(many)};
}

void bench_stage::remove_endpoints() {
  store::catalog catalog{url_};
  for (const auto& one : database_->with_endpoints(tenants())) {
    store::page where;
    do {
      const auto found = store::list_endpoints(catalog, one, where);
      for (const auto& row : found.rows)
        store::delete_endpoint(catalog, row.id);
      where.before = found.next;
    } while (where.before != 0);
  }
}

arrival_totals bench_stage::arrivals() {
  return nginx_ ? nginx_->log().totals() : receiver_->totals();
}

std::vector<const node_handle*> bench_stage::nodes() const {
  std::vector<const node_handle*> all{node_.get()};
  for (const auto& one : others_)
    all.push_back(one.get());
  return all;
}

pid_t bench_stage::receiver_pid() const {
  return nginx_ ? nginx_->pid() : receiver_->pid();
}

std::vector<std::string> bench_stage::node_arguments() const {
  std::vector<std::string> words;
  for (const auto& one : options_.settings)
    words.insert(words.end(), {"--set", one});
  if (nginx_)
    words.insert(words.end(),
                 {"--set", "http.ca_file=" + nginx_->ca_file().string()});
  if (name_server_port_ != 0)
    words.insert(words.end(),
                 {"--name-server-port", std::to_string(name_server_port_)});
  return words;
}

void bench_stage::use_node_database(const std::string& url) {
  std::ofstream{folder_.path() / "database-url"} << url << '\n';
}

void bench_stage::start_node(const std::string& extra_config,
                             const std::vector<std::string>& variables) {
  auto config_file = options_.config_file;
  if (!extra_config.empty()) {
    const auto includes =
        config_file.empty()
            ? nlohmann::json::array()
            : nlohmann::json::array(
                {std::filesystem::absolute(config_file).string()});
    config_file = folder_.path() / "node.toml";
    std::ofstream{config_file} << "include = " << includes << '\n'
                               << extra_config;
  }
  node_ = std::make_unique<node_handle>(options_.node_binary, config_file,
                                        node_arguments(), folder_.path(),
                                        "node.log", variables);
  say(fmt::format("the node is process {}, the receiver {}", node_->pid(),
                  receiver_pid()));
}

void bench_stage::stop(node_handle& one) {
  if (!one.stop())
    throw std::runtime_error{
        fmt::format("the node did not shut down gracefully; last log lines:\n"
                    "{}",
                    one.last_words())};
}

void bench_stage::stop_node() {
  for (; !others_.empty(); others_.pop_back())
    stop(*others_.back());
  stop(*node_);
  node_.reset();
}

void bench_stage::wait_until_leased() {
  while (!database_->leased())
    pause(20ms);
}

void bench_stage::start_at_work(std::size_t nodes) {
  start_node();
  for (std::size_t i = 2; i <= nodes; ++i)
    others_.push_back(std::make_unique<node_handle>(
        options_.node_binary, options_.config_file, node_arguments(),
        folder_.path(), fmt::format("node-{}.log", i)));
  settle();
  node_->go();
  for (const auto& one : others_)
    one->go();
  while (!database_->shared_by(static_cast<int>(nodes)))
    pause(20ms);
}

void bench_stage::settle() {
  if (!database_->settle())
    say("this database role cannot run CHECKPOINT: a checkpoint may occur "
        "during the measurement");
}

meter bench_stage::start_meter(const std::vector<metered>& others) {
  std::vector<metered> processes;
  if (node_)
    processes.push_back({"node", node_->pid(), false});
  for (const auto& one : others_)
    processes.push_back(
        {fmt::format("node {}", processes.size() + 1), one->pid(), false});
  const auto server =
      postgres_ ? postgres_->pid() : parent_of_same_name(database_->backend());
  if (server != 0)
    processes.push_back({"postgresql", server, true});
  processes.push_back({"receiver", receiver_pid(), false});
  processes.push_back({"load", ::getpid(), false});
  for (const auto& other : others) {
    std::erase_if(processes,
                  [&](const metered& one) { return one.name == other.name; });
    processes.push_back(other);
  }
  return meter{std::move(processes), *database_};
}

void bench_stage::pause(std::chrono::milliseconds time) {
  if (signals_.wait_for(time))
    throw interrupted{};
  if (node_)
    node_->check();
  for (const auto& one : others_)
    one->check();
}

} // namespace postrider::app
