#include "core/supervision/connection_board.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

class ConnectionBoard : public ::testing::Test {
protected:
  static constexpr connection_user reader{"reader", connection_need::delivery,
                                          true};
  static constexpr connection_user ingest{"ingest", connection_need::requests};
  static constexpr connection_user tallies{"tallies",
                                           connection_need::background};
  static constexpr peer_health healthy_peer{true, true};

  void fail(const connection_user& user) {
    board_.failed(&user, user, "lost", now_);
  }
  void refuse(const connection_user& user) {
    fail(user);
    board_.probed(now_, login_refusal{"too many clients"}, now_);
  }
  void admit() { board_.probed(now_, std::nullopt, now_); }
  /// A second later; returns whether the node yields its partitions.
  bool beat(peer_health peers = healthy_peer, bool delivers = true) {
    board_.heartbeat(peers, delivers, 2s, now_ += 1s);
    return board_.status().yields_partitions;
  }
  int beats_until(bool yields) {
    int count = 1;
    while (beat() != yields && count < 100)
      ++count;
    return count;
  }

  connection_board board_;
  connection_board::time_point now_{1h};
};

TEST_F(ConnectionBoard, ADroppedConnectionIsMissingOnlyIfALoginIsRefused) {
  fail(ingest);
  EXPECT_TRUE(board_.status().ready);
  EXPECT_EQ(board_.probe_due(now_), std::vector{ingest.name});
  refuse(ingest);
  EXPECT_FALSE(board_.status().ready);
  EXPECT_EQ(board_.status().cause,
            "no database connection for ingest: too many clients");
  admit();
  EXPECT_TRUE(board_.status().ready);
  EXPECT_TRUE(board_.probe_due(now_ + 1h).empty());
}

TEST_F(ConnectionBoard, AnUnavailableWorkerIsTheCauseUntilAProbeReachesIt) {
  fail(ingest);
  board_.probed(now_, login_refusal{"worker db1", true}, now_);
  fail(ingest);
  EXPECT_EQ(board_.status().cause, "worker db1");
  board_.succeeded(&ingest, now_);
  EXPECT_EQ(board_.status().cause, "worker db1");
  EXPECT_FALSE(board_.status().ready);
  EXPECT_FALSE(board_.probe_due(now_ + 2s).empty());
  admit();
  EXPECT_TRUE(board_.status().ready);
  EXPECT_EQ(board_.status().cause, "");
}

TEST_F(ConnectionBoard, OneThatKeepsFailingIsMissingThoughLoginsWork) {
  for (int second = 0; second <= 3; ++second, now_ += 1s) {
    EXPECT_TRUE(board_.status().ready);
    fail(ingest);
    admit();
  }
  EXPECT_FALSE(board_.status().ready);
  EXPECT_TRUE(board_.succeeded(&ingest, now_));
  EXPECT_TRUE(board_.status().ready);
}

TEST_F(ConnectionBoard, OneSuccessDoesNotClearAUserOfSeveralConnections) {
  refuse(reader);
  EXPECT_FALSE(board_.succeeded(&reader, now_ + 1s));
  EXPECT_FALSE(board_.status().ready);
  EXPECT_TRUE(board_.succeeded(&reader, now_ + 3s));
  EXPECT_TRUE(board_.status().ready);
}

TEST_F(ConnectionBoard, LoginsAndProbesBackOff) {
  int logins = 0;
  int probes = 0;
  for (const auto end = now_ + 60s; now_ < end; now_ += 1ms) {
    if (!board_.backoff(&ingest, now_)) {
      ++logins;
      fail(ingest);
    }
    if (!board_.probe_due(now_).empty()) {
      ++probes;
      board_.probed(now_, login_refusal{"refused"}, now_);
    }
  }
  EXPECT_NEAR(logins, 70, 5);
  EXPECT_NEAR(probes, 33, 2);
  admit();
  EXPECT_FALSE(board_.backoff(&ingest, now_));
}

TEST_F(ConnectionBoard, PartitionsMoveAndReturnAfterADelay) {
  refuse(reader);
  EXPECT_EQ(beats_until(true), 3);
  admit();
  EXPECT_EQ(beats_until(false), 5);
}

TEST_F(ConnectionBoard, TimeWithoutAHeartbeatDoesNotCount) {
  refuse(reader);
  beat();
  board_.heartbeat_failed();
  now_ += 1min;
  EXPECT_EQ(beats_until(true), 3);
}

TEST_F(ConnectionBoard, PartitionsStayOrReturnIfNoPeerCanDeliver) {
  refuse(reader);
  for (int i = 0; i < 10; ++i)
    EXPECT_FALSE(beat({}));
  EXPECT_EQ(beats_until(true), 3);
  EXPECT_FALSE(beat({}));
}

TEST_F(ConnectionBoard, IngestMovesSourcesButNoPartitions) {
  refuse(ingest);
  EXPECT_FALSE(board_.status().yields_sources);
  EXPECT_EQ(beats_until(true), 100);
  EXPECT_TRUE(board_.status().yields_sources);
}

TEST_F(ConnectionBoard, BackgroundWorkCostsReadinessOnlyBesideAHealthyPeer) {
  refuse(tallies);
  refuse(reader); // which an API node does not use
  beat({}, false);
  EXPECT_TRUE(board_.status().ready);
  EXPECT_NE(board_.status().cause, "");
  beat(healthy_peer, false);
  EXPECT_FALSE(board_.status().ready);
}

} // namespace
} // namespace postrider
