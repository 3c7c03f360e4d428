#pragma once

#include "core/model.hpp"
#include "core/ordering/endpoint_turns.hpp"
#include "core/ordering/flood_watch.hpp"
#include "core/ordering/handover.hpp"
#include "core/ordering/late_watch.hpp"
#include "core/ordering/payload_budget.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace postrider {

struct read_limits {
  std::size_t rows = 4'000;       ///< read and not yet settled, in all
  std::size_t bytes = 64 << 20;   ///< of their payloads and headers
  std::size_t per_endpoint = 128; ///< share of one endpoint, at most
  /// Ids that one statement walks past, whatever stands there: some 60 ms, in
  /// which nothing else is read.
  std::int64_t walk = 1 << 16;
};

/// A range of ids to be read: `after < id <= upto`, the lowest `limit`.
struct read_range {
  std::int64_t after = 0;
  std::int64_t upto = 0;
  int limit = 0;
  /// Nearly all of it is left out: to be asked of each other endpoint what its
  /// first row is, instead of walking past. The answer is the same. It ends
  /// short of the last ids, among which others may be writing.
  bool leap = false;
};

/// An endpoint whose rows are read by the second index, from `after` on.
struct read_share {
  std::uint16_t partition = 0;
  std::int64_t endpoint = 0;
  std::int64_t after = 0;
  int limit = 0;
  bool held = false;      ///< those that are held too
  bool trial = false;     ///< its oldest alone, whatever it is
  std::uint64_t gate = 0; ///< under which it is asked for
  bool unattempted = false; ///< only deliveries without an attempt
};

/// How the rows of an endpoint are to be read, by the word of its breaker.
enum class read_gate : std::uint8_t {
  /// Not at all, until another word.
  park,
  /// What is held stays so. The rows that leave the window are held by a
  /// statement of their own; what is queued later comes, to be held.
  hold,
  /// As `hold`, and its oldest delivery once: the trial.
  trial,
  /// From its oldest on, with what is held, in the order of ids.
  reopen,
};

/// What a node has read and not yet settled, and where it reads on: one
/// key-set cursor for all its partitions, never from the head of the index.
///
/// An endpoint that has filled its share is left out of the ordinary read and
/// read by itself once it has room again, so that one backlog hides nobody
/// (DESIGN 4.2). The share shrinks when more than half of the window is taken,
/// so that many endpoints that never finish can't fill it together (G9). Rows
/// that appear behind the cursor are told by `late_watch` (DESIGN 4.3).
/// Whatever is offered twice is taken once.
class read_window {
public:
  explicit read_window(read_limits limits) : limits_{limits} {}

  /// Other limits from now on; what is in the window stays.
  void limit(read_limits limits);

  /// Starts again from `cursor`, keeping what is in the window. Used when
  /// partitions are gained.
  void restart(std::int64_t cursor);
  /// As `restart`, at a database that may have forgotten which ids and which
  /// transactions it had given out: after a crash those that nobody committed
  /// under are given out once more.
  void start_anew(std::int64_t cursor);
  /// Forgets the rows of a partition that is no longer driven.
  void drop(std::uint16_t partition);

  /// Takes note of what a statement saw; `allocated` is the highest id that
  /// was ever drawn. To be called before its rows are offered.
  void saw(const transactions& now, std::int64_t allocated);
  /// As `late_watch::narrow`, after `saw`.
  void narrow(const publishers& known) { late_.narrow(known); }

  /// The next ordinary range; nothing when all is read or there is no room, and
  /// while all that is left was asked for and not to be seen (`look_again`).
  std::optional<read_range> next() const;
  /// What is drawn last is committed last: the ids above the last row that was
  /// seen are asked for again, a few times, before they are left to
  /// `late_watch`. Time has passed since they were asked for.
  void look_again() noexcept { unseen_ = 0; }
  /// What is drawn so far will be handed over in a moment.
  void leave_for_now() noexcept { unseen_ = allocated_; }
  /// Takes what it can of the rows of that range, which moves the cursor.
  std::vector<delivery> take(const read_range& asked,
                             std::span<const delivery> rows);

  /// Takes what was just committed and follows the cursor without a gap, from a
  /// queue of it, as far as there is room: as if it had been read (DESIGN 4.8).
  /// Nothing while a row that nobody has seen may stand before it, and nothing
  /// of what was drawn before the last start: another may have finished it. Not
  /// while a question is on its way.
  std::vector<delivery> take_handed(handover& from);

  /// A range behind the cursor that may hold late rows now, and its rows; a
  /// long one in parts.
  std::optional<read_range> next_late();
  std::vector<delivery> take_late(const read_range& asked,
                                  std::span<const delivery> rows);

  /// Endpoints to be left out of the ordinary read.
  const std::vector<std::int64_t>& skipped() const noexcept { return skipped_; }
  /// Those of them that have room again, up to the cursor; and their rows.
  std::vector<read_share> next_shares() const;
  std::vector<delivery> take_shares(std::span<const read_share> asked,
                                    std::span<const delivery> rows);

  /// Sets how an endpoint is read from now on. `given_back` are those of its
  /// deliveries that are neither in flight nor being settled: they leave the
  /// window and are read again when their turn comes. `unattempted` restricts a
  /// probe to deliveries without an attempt. With `reread`, a `hold` reads the
  /// queued rows again, so that `read_upto` stays true.
  void set_gate(std::uint16_t partition, std::int64_t endpoint, read_gate how,
                std::span<const std::int64_t> given_back,
                bool unattempted = false, bool reread = false);
  /// Endpoints of which all that `set_gate` asked for was read: a trial that
  /// found nothing; a reopened one that has caught up with the cursor and
  /// whose held rows, those that are being committed too, have all been read
  /// and have left the window.
  struct done_gate {
    std::uint16_t partition = 0;
    std::int64_t endpoint = 0;
  };
  std::vector<done_gate> gates_done();

  /// All endpoints of one group, a tenant, share three quarters of the window;
  /// those that are assigned to none have no such bound. The answer is how many
  /// of its rows the endpoint may keep: what was taken before its group was
  /// known may be more than its share, and is then to be given back.
  std::size_t assign(std::int64_t endpoint, std::uint64_t group);
  /// Raises an endpoint's share above `per_endpoint`, to a quarter of the
  /// window at most; 0 ends that. An endpoint that sends `batch` rows in one
  /// request may have two batches from the start, up to half of the window.
  void widen(std::int64_t endpoint, std::size_t rows, std::size_t batch = 0) {
    if (rows > 0)
      widened_[endpoint] = {rows, batch};
    else if (!widened_.empty())
      widened_.erase(endpoint);
  }
  /// With this many rows like `row` in the window, no more may be read for its
  /// endpoint until some leave.
  std::size_t prefetch_mark(const delivery& row) const;

  /// Of rows that were taken and not handed on yet those that may go, by id.
  /// The rows of one transaction become visible together, in part behind the
  /// cursor: first `next_late` is to be followed as long as it has a range.
  /// What may still have something of its own transaction below it leaves the
  /// window and is read again (G3).
  std::vector<delivery> in_order(std::vector<delivery> rows);

  /// Due retries, in due order. Reading starts after `due_after()`.
  std::int64_t due_after() const noexcept {
    return std::min(due_after_, due_again_);
  }
  /// Endpoints whose due rows there is no room for.
  std::vector<std::int64_t> due_skipped() const;
  /// `upto` is how far was read, `now` the database's clock: the same when all
  /// that is due was read.
  std::vector<delivery> take_due(std::span<const delivery> rows,
                                 std::int64_t upto, std::int64_t now);
  /// Skipped endpoints that have room again, and their due retries. Each is
  /// read by its own index; `after` is a due time.
  std::vector<read_share> next_due_shares() const;
  std::vector<delivery> take_due_shares(std::span<const read_share> asked,
                                        std::span<const delivery> rows,
                                        std::int64_t now);

  /// Rows found by the slow full sweep; counts those that no other read had.
  std::vector<delivery> take_swept(std::span<const delivery> rows);

  /// A question is on its way: what leaves the window from now on may still
  /// stand in the answer, which is older, and is then no late row.
  void asking() {
    departed_.clear();
    quiet_ = std::min(quiet_ + 1, 1'000);
    due_after_ = due_after();
    due_again_ = std::numeric_limits<std::int64_t>::max();
    if (reopened_ > 0)
      for (auto& [endpoint, of] : lagging_)
        of.asked = true;
  }
  bool contains(std::int64_t id) const { return rows_.contains(id); }
  /// The ids of these endpoints' rows, by endpoint. It scans the whole window.
  std::map<std::int64_t, std::set<std::int64_t>>
  ids_of(const std::set<std::int64_t>& endpoints) const;

  /// A delivery was settled, or nobody drives it any more.
  void leave(std::int64_t id);
  /// A taken row could not be handed on: it will be read again.
  void give_back(const delivery& row);
  /// As `give_back`, but it is read again in turns with other endpoints' rows.
  /// Its endpoint's later rows must be put off too.
  void put_off(const delivery& row);
  /// Counts the headers of a taken row's event, whose size is only known once
  /// it is loaded. False if they do not fit: the row must then be put off.
  bool admit_headers(const delivery& row, std::size_t size);
  /// What has been here since the call before, by partition: whoever was given
  /// it may never have heard of it, or may have settled it unheard.
  std::map<std::uint16_t, std::vector<std::int64_t>> lingering();
  /// Nobody has it: it is read again. Only for what was `lingering`.
  void disowned(std::int64_t id);
  /// A range from `next_late` could not be read.
  void put_back(const read_range& range) { late_.put_back(range.after); }

  int room() const;
  /// So many rows have to be asked for by a read that sees again what is in
  /// the window.
  int room_and_known() const {
    return room() == 0 ? 0 : room() + static_cast<int>(rows_.size());
  }
  /// Whether the cursor is passing one tenant's flood. Most of the rows that
  /// it meets are then not taken, so a read should ask for more.
  bool is_flooded() const noexcept {
    return has_several_groups_ && flood_.is_flooded();
  }
  std::int64_t cursor() const noexcept { return cursor_; }
  std::int64_t allocated() const noexcept { return allocated_; }
  std::size_t size() const noexcept { return rows_.size(); }
  std::size_t bytes() const noexcept {
    return bytes_.used() + large_bytes_.used();
  }
  std::size_t watched() const noexcept { return late_.watched(); }
  /// A transaction that may still run may have written at or below the cursor.
  bool may_be_late() const noexcept {
    return !seen_ || late_.running_from() < gap_;
  }
  /// Every visible queued row up to this id was read, except those of endpoints
  /// that are read by themselves.
  std::int64_t read_upto() const noexcept {
    return std::min(cursor_, late_.pending().value_or(cursor_));
  }
  /// The same for such an endpoint; the highest id for any other.
  std::int64_t read_upto(std::int64_t endpoint) const {
    const auto own = lagging_.find(endpoint);
    return own == lagging_.end() ? std::numeric_limits<std::int64_t>::max()
                                 : own->second.after;
  }
  /// Whether the endpoint's held rows are being read.
  bool is_reopened(std::int64_t endpoint) const {
    const auto own = lagging_.find(endpoint);
    return own != lagging_.end() && own->second.held;
  }
  /// No running transaction can commit a row up to this id.
  std::int64_t committed_upto() const noexcept {
    return !seen_ ? 0 : may_be_late() ? late_.running_from() : cursor_;
  }
  /// Rows that were found behind the cursor since the start.
  std::uint64_t late_found() const noexcept { return late_found_; }

private:
  struct held {
    std::int64_t endpoint = 0;
    std::int64_t due = 0;
    std::uint16_t partition = 0;
    std::int32_t size = 0;
    bool seen = false;      ///< by `lingering`
    bool lingering = false; ///< was told as such
    std::size_t header_bytes = 0;
  };
  struct total {
    std::size_t rows = 0;
    std::size_t bytes = 0;
    std::size_t left = 0; ///< rows that have left since the first came
    std::size_t retries = 0; ///< of `rows`
    std::size_t large_bytes = 0; ///< of `bytes`
    std::size_t header_bytes = 0; ///< of `bytes`
  };
  struct wide_share {
    std::size_t rows = 0;
    std::size_t batch = 0;
  };
  struct probe_read {
    std::uint16_t partition = 0;
    bool unattempted = false;
  };
  struct lag {
    std::uint16_t partition = 0;
    std::int64_t after = 0;
    bool parked = false;
    bool held = false; ///< reopened: held rows are read too
    /// Reopened: every transaction that may have held a row for it is below
    /// this id; 0 while that is not known.
    std::uint64_t settled = 0;
    /// Reopened: what the window had of it then. It may have been held since,
    /// so each is read once more when it leaves.
    std::unordered_set<std::int64_t> before{};
    /// Reopened: what was read of it that is held on record. Until it has left
    /// the window another holder would have to look for it.
    std::unordered_set<std::int64_t> releasing{};
    /// Reopened: a question was asked since, so that its snapshot is newer.
    bool asked = false;
    /// Reopened: none of theirs is above this, once that is known.
    std::optional<std::int64_t> last{};
    std::uint64_t gate = 0; ///< answers under another one are not its own
    /// None of its rows above this is in the window, as far as that is known.
    std::int64_t reached = std::numeric_limits<std::int64_t>::max();
    /// How many were read of it, counted from what the one with the fewest had
    /// when it began: those with fewer come first.
    std::uint64_t given = 0;
    /// `total::left` when its last row left, so that a fast receiver keeps the
    /// share it has earned.
    std::size_t left = 0;
    /// Retries: the first `after`. The ordinary read resumes there, since it
    /// has also skipped what an endpoint that moved has in other partitions.
    std::int64_t since = 0;
  };

  std::vector<std::int64_t> next_lagging() const;
  void note_given(std::span<const read_share> asked);
  bool is_known(std::int64_t id) const;
  bool has_room(const delivery& row);
  bool is_flooding(const delivery& row);
  bool admit_beyond_share(const delivery& row);
  payload_budget::tenant tenant_of(std::int64_t endpoint) const;
  const payload_budget& budget_for(std::size_t size) const;
  bool payload_fits(std::int64_t endpoint, std::size_t size) const;
  bool admit_payload(const delivery& row);
  bool awaits_bytes(std::int64_t endpoint) const;
  void prune_oversized();
  bool fills_share(std::int64_t endpoint) const;
  bool has_half_share(std::int64_t endpoint) const;
  int refill_limit(std::int64_t endpoint, bool retries) const;
  int share_batch() const;
  bool is_parked(std::int64_t endpoint) const;
  void end_due_lag(std::int64_t endpoint);
  void reread_due(std::int64_t endpoint, std::int64_t due);
  std::size_t share(std::int64_t endpoint, std::size_t coming) const;
  std::size_t whole_share(std::int64_t endpoint) const;
  std::size_t initial_share(std::int64_t endpoint) const;
  std::size_t share_of(std::int64_t endpoint, const total& has,
                       std::size_t coming = 0) const;
  int wanted(std::int64_t endpoint, std::size_t coming, int most) const;
  std::size_t byte_share() const;
  total held_by(std::int64_t endpoint) const;
  std::size_t earned_by(std::int64_t endpoint) const;
  void release(const held& row);
  void hold(const delivery& row);
  void fall_behind(const delivery& row);
  bool take_one(const delivery& row, std::vector<delivery>& out);
  void note_arrival(std::span<const delivery> rows);
  void move_cursor(std::int64_t from, std::int64_t to,
                   std::span<const delivery> seen);
  void look_back(std::int64_t from);
  read_range range_of(std::int64_t after, std::int64_t upto, int limit,
                      std::int64_t step, bool leap) const;
  void refresh_skipped();
  void learn_settled();
  std::size_t group_share(std::int64_t endpoint, std::size_t coming = 0) const;

  read_limits limits_;
  std::int64_t cursor_ = 0;
  std::int64_t unseen_ = 0; ///< the last read went up to there, and saw less
  int looks_ = 0;           ///< how often that was so from the same cursor
  /// Of each id above it, up to the cursor, a row was seen.
  std::int64_t gap_ = 0;
  std::int64_t allocated_ = 0;
  std::optional<std::int64_t> drawn_; ///< was drawn before the last start
  std::int64_t step_ = 1'024;
  /// Nearly all of the longest range that was read last was left out.
  bool leap_ = false;
  bool leap_late_ = false;   ///< the same, behind the cursor
  std::int64_t highest_ = 0; ///< of all rows that were ever here
  late_watch late_;
  bool seen_ = false;
  std::unordered_map<std::int64_t, held> rows_;
  std::unordered_set<std::int64_t> departed_;
  std::vector<std::int64_t> beyond_share_; ///< ids; some may have left
  std::unordered_map<std::int64_t, total> totals_;
  std::map<std::int64_t, lag> lagging_;
  std::map<std::int64_t, probe_read> trials_; ///< asked for, not read yet
  std::vector<done_gate> empty_trials_;
  std::size_t reopened_ = 0; ///< of `lagging_`
  std::uint64_t gates_ = 0;  ///< that were set so far
  std::unordered_map<std::int64_t, std::uint64_t> groups_;
  bool has_several_groups_ = false;
  flood_watch flood_;
  std::unordered_map<std::int64_t, wide_share> widened_;
  std::unordered_map<std::uint64_t, std::size_t> group_rows_;
  /// The size of the payload that did not fit, per endpoint, until it does.
  std::unordered_map<std::int64_t, std::size_t> oversized_;
  endpoint_turns share_turns_;     ///< of `lagging_`
  std::uint64_t fewest_given_ = 0; ///< of those that were asked for last
  std::vector<std::int64_t> skipped_;
  endpoint_turns due_turns_; ///< of `due_lagging_`
  std::int64_t due_after_ = 0;
  /// What was freed since the last question has to be read again from there,
  /// whatever the answer says.
  std::int64_t due_again_ = std::numeric_limits<std::int64_t>::max();
  std::map<std::int64_t, lag> due_lagging_; ///< `after` is a due time
  payload_budget bytes_;
  /// Large payloads have a second budget, so that others never wait for them.
  payload_budget large_bytes_;
  std::uint64_t late_found_ = 0;
  int quiet_ = 0; ///< questions since something came for an idle endpoint
};

} // namespace postrider
