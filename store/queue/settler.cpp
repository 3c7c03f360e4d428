#include "store/queue/settler.hpp"

#include "core/failpoint.hpp"
#include "store/pg/pg.hpp"
#include "store/queue/settle_parameters.hpp"
#include "store/queue/settler_statements.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

bool plain_success(const settlement& one) {
  return one.state == delivery_state::succeeded && one.sent
         && one.then == settlement::step::none && !one.moved_from;
}

bool has_address(const settlement& one) {
  return one.location != 0;
}

pg::array addresses(std::span<const settlement> batch) {
  pg::array out{pg::type::tid};
  for (const auto& one : batch)
    out.tid(one.location);
  return out;
}

} // namespace

class settler::impl {
public:
  impl(database where, uuid node, std::string node_name)
      : link_{std::move(where),
              {.application_name = "postrider settler",
               .settings = statements::settler_settings()}},
        node_{node},
        name_{std::move(node_name)} {}

  settled settle(std::span<const settlement> batch) {
    if (batch.empty())
      return {};
    if (!std::ranges::all_of(batch, plain_success))
      return write(statements::settle, parameters(batch, true), batch.size());
    if (!std::ranges::all_of(batch, has_address))
      return write_by_key(batch);
    auto given = parameters(batch, false);
    given.add(addresses(batch));
    auto out = write(statements::settle_by_address, given, batch.size());
    retry_by_key(batch, out.hit);
    return out;
  }

private:
  pg::params parameters(std::span<const settlement> batch, bool full) const {
    pg::params given;
    given.id(node_).bytes(name_);
    add_settlements(given, batch, std::chrono::steady_clock::now(), full);
    return given;
  }

  settled write_by_key(std::span<const settlement> batch) {
    return write(statements::settle_succeeded, parameters(batch, false),
                 batch.size());
  }

  /// A row that was not at its address may only have moved.
  void retry_by_key(std::span<const settlement> batch, std::vector<bool>& hit) {
    std::vector<settlement> missed;
    for (std::size_t i = 0; i < batch.size(); ++i)
      if (!hit[i])
        missed.push_back(batch[i]);
    if (missed.empty())
      return;
    const auto again = write_by_key(missed).hit;
    for (std::size_t i = 0, next = 0; i < batch.size(); ++i)
      if (!hit[i])
        hit[i] = again[next++];
  }

  settled write(const pg::statement& what, const pg::params& given,
                std::size_t size) {
    settled out{std::vector<bool>(size, false)};
    for (const auto index : run(what, given).int8s(0, 0))
      if (index >= 0)
        out.hit[static_cast<std::size_t>(index)] = true;
      else
        ++out.gap_timeouts;
    return out;
  }

  pg::rows run(const pg::statement& what, const pg::params& given) {
    POSTRIDER_IF_FAILS(
        "defect.unfenced",
        return link_.run({what.name, failpoint::altered(what.sql, ") is true",
                                                        ") is not null")},
                         given));
    return link_.run(what, given);
  }

  pg::connection link_;
  uuid node_;
  std::string name_;
};

settler::settler(database where, uuid node, std::string node_name)
    : impl_{
        std::make_unique<impl>(std::move(where), node, std::move(node_name))} {}

settler::~settler() = default;

settled settler::settle(std::span<const settlement> batch) {
  return impl_->settle(batch);
}

} // namespace postrider::store
