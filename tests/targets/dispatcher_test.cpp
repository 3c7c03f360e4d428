#include "targets/dispatcher.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>

namespace postrider::targets {
namespace {

using id_batches = std::vector<std::vector<std::int64_t>>;

/// Records the endpoint ids of each batch that it is asked to send.
struct recording_target : target {
  struct recorder : sender {
    explicit recorder(const recording_target& of) : owner{of} {}
    void send(std::vector<attempt_job> jobs) override {
      auto& batch = owner.batches.emplace_back();
      for (const auto& job : jobs)
        batch.push_back(job.to->id);
    }
    void stop() override { owner.stopped = true; }
    const recording_target& owner;
  };

  bool is_usable(const endpoint&, std::chrono::sys_seconds) const override {
    return true;
  }
  message encode(const attempt_context&, const event_content&,
                 const wire_options&) const override {
    return {};
  }
  classification classify(const attempt_context&,
                          const attempt_result&) const override {
    return {};
  }
  std::unique_ptr<sender>
  make_sender(std::shared_ptr<net::http_client>) const override {
    return std::make_unique<recorder>(*this);
  }

  mutable id_batches batches;
  mutable bool stopped = false;
};

TEST(Dispatcher, GivesEachKindItsJobsInOneOrderedBatchAndStopsThemAll) {
  for (unsigned seed = 0; seed < 50; ++seed) {
    std::array<recording_target, 3> kinds;
    dispatcher subject{
        nullptr, std::array<const target*, 3>{&kinds[0], &kinds[1], &kinds[2]}};
    std::mt19937 random{seed};
    std::array<id_batches, 3> expected;
    std::vector<attempt_job> jobs;
    for (unsigned id = 0; id < seed; ++id) {
      const auto kind = random() % kinds.size();
      auto to = std::make_shared<endpoint>();
      to->id = id;
      to->kind = static_cast<target_kind>(kind);
      jobs.push_back({{}, to});
      expected[kind].resize(1);
      expected[kind][0].push_back(id);
    }
    subject.send(std::move(jobs));
    subject.stop();
    for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
      EXPECT_EQ(kinds[kind].batches, expected[kind]) << "seed " << seed;
      EXPECT_TRUE(kinds[kind].stopped);
    }
  }
}

} // namespace
} // namespace postrider::targets
