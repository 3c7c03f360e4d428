#include "store/pg/session.hpp"

#include "store/connection_pool.hpp"
#include "store/error.hpp"
#include "store/pg/adopted.hpp"
#include "store/pg/dialect.hpp"
#include "store/pg/link.hpp"
#include "store/pg/socket_guard.hpp"
#include "store/pg/sqlstate.hpp"

#include <fmt/core.h>
#include <libpq-fe.h>

#include <map>
#include <utility>

namespace postrider::store {

namespace {

// The message without its detail, which may quote a row.
std::string first_line(std::string_view text) {
  return std::string{text.substr(0, text.find('\n'))};
}

std::string with_hint(std::string_view text) {
  constexpr std::string_view label = "\nHINT:  ";
  const auto hint = text.find(label);
  return hint == text.npos ? first_line(text)
                           : first_line(text) + "; "
                                 + first_line(text.substr(hint + label.size()));
}

} // namespace

class session::impl {
public:
  impl(database where, std::string name)
      : where_{std::move(where)}, name_{std::move(name)} {}
  ~impl() {
    close();
    keeps_connection = false;
    give_back();
  }

  pqxx::connection_base& begin(bool adjusts = true) {
    borrow();
    // Opened with its own bounds, before the time runs.
    if (!is_usable())
      open();
    if (where_.pool && adjusts)
      reuse();
    serial = open_->raw.serial;
    guard_.begin(where_.statement_timeout + where_.silence);
    return *open_->link;
  }

  /// These are valid after `begin`.
  bool distributed() const { return open_->raw.distributed; }
  statement_cache& statements() { return open_->statements; }

  /// Prepares `sql` if it is new, and returns the commands that run it.
  std::string poll_commands(const std::string& sql) {
    std::string out = "set local enable_seqscan = off; ";
    if (open_->raw.statement_timeout != where_.statement_timeout
        || open_->raw.lock_timeout != where_.lock_timeout)
      out += fmt::format(
          "set local statement_timeout = {}; set local lock_timeout = {}; ",
          where_.statement_timeout.count(), where_.lock_timeout.count());
    if (distributed())
      return out + citus::expand(sql);
    auto& polls = open_->polls;
    if (!polls.contains(sql)) {
      pqxx::nontransaction{*open_->link}.exec(
          fmt::format("prepare poll_{} as {}", polls.size(), sql));
      polls.emplace(sql, polls.size());
    }
    return out + fmt::format("execute poll_{}", polls.at(sql));
  }

  bool end() { return guard_.end(); }

  /// Whether what was told as committed may be not.
  bool in_doubt() { return std::exchange(*open_->raw.in_doubt, false); }

  /// So that nothing goes on there for nobody.
  void cancel() {
    if (open_)
      store::cancel(where_, open_->raw);
  }

  void close() {
    guard_.watch(-1);
    open_.reset();
  }

  void give_back() {
    if (keeps_connection || !std::exchange(is_borrowing_, false))
      return;
    guard_.watch(-1);
    where_.pool->give_back(std::move(open_));
  }

  bool keeps_connection = false;
  std::uint64_t serial = 0;

private:
  struct opened : connection_pool::entry {
    store::link raw;
    PGconn* handle = nullptr;
    std::unique_ptr<adopted> link; ///< whose base has no virtual destructor
    statement_cache statements;
    std::map<std::string, std::size_t> polls; ///< numbered, by their text
  };

  bool is_usable() const {
    return open_ && !is_outdated(where_, open_->raw, open_->link->sock());
  }

  void borrow() {
    if (where_.pool && !std::exchange(is_borrowing_, true))
      adopt(where_.pool->take());
  }

  void adopt(std::unique_ptr<connection_pool::entry> taken) {
    if (dynamic_cast<opened*>(taken.get()) == nullptr)
      return;
    open_.reset(static_cast<opened*>(taken.release()));
    guard_.watch(open_->link->sock());
  }

  void open() {
    close();
    auto fresh = std::make_unique<opened>();
    try {
      fresh->raw = open_link(where_, name_);
    } catch (const error&) {
      if (where_.pool)
        adopt(where_.pool->take_another());
      if (is_usable())
        return;
      throw;
    }
    fresh->handle = fresh->raw.handle.get();
    PQsetnonblocking(fresh->handle, 0);
    // libpqxx closes it from here on.
    fresh->link = std::make_unique<adopted>(fresh->handle);
    fresh->raw.handle.release();
    open_ = std::move(fresh);
    guard_.watch(open_->link->sock());
  }

  void reuse() {
    try {
      reuse_link(open_->raw, open_->handle, where_, name_);
    } catch (const error&) {
      close();
      throw;
    }
  }

  database where_;
  std::string name_;
  std::unique_ptr<opened> open_;
  socket_guard guard_;
  bool is_borrowing_ = false;
};

session::session(database where, std::string application_name)
    : impl_{std::make_unique<impl>(std::move(where),
                                   std::move(application_name))} {}

session::~session() = default;

transaction session::begin() {
  auto& opened = impl_->begin();
  return {opened, impl_->distributed(), impl_->statements()};
}

pqxx::result session::execute(const std::string& sql) {
  const call running{*this};
  try {
    auto& opened = impl_->begin();
    auto out = pqxx::nontransaction{opened}.exec(
        impl_->distributed() ? citus::expand(sql) : sql);
    end();
    return out;
  } catch (...) {
    rethrow();
  }
}

pqxx::result session::poll(const std::string& sql) {
  const call running{*this};
  try {
    auto& opened = impl_->begin(false);
    const auto commands = impl_->poll_commands(sql);
    auto out = pqxx::nontransaction{opened}.exec(commands);
    end();
    return out;
  } catch (...) {
    rethrow();
  }
}

void session::end() {
  // Its time may have run out with the last byte: it is done all the same.
  impl_->end();
  if (impl_->in_doubt())
    throw error{error::kind::transient,
                "the database stopped waiting for its synchronous standby"};
}

void session::finish() {
  impl_->give_back();
}

void session::keep_connection(bool yes) {
  impl_->keeps_connection = yes;
}

std::uint64_t session::serial() const {
  return impl_->serial;
}

void session::rethrow() {
  if (impl_->end()) {
    impl_->cancel();
    impl_->close();
    throw error{error::kind::transient,
                "the database did not respond within the statement timeout",
                error_class::timeout};
  }
  try {
    throw;
  } catch (const error& known) {
    if (known.what_kind() != error::kind::conflict)
      impl_->close();
    throw;
  } catch (const pqxx::broken_connection& lost) {
    impl_->close();
    throw error_of_sqlstate("", first_line(lost.what()));
  } catch (const pqxx::in_doubt_error& lost) {
    impl_->close();
    throw error_of_sqlstate("", first_line(lost.what()));
  } catch (const pqxx::deadlock_detected& again) { // no sql_error either
    throw error_of_sqlstate("40P01", first_line(again.what()));
  } catch (const pqxx::transaction_rollback& again) {
    throw error_of_sqlstate("40001", first_line(again.what()));
  } catch (const pqxx::insufficient_privilege& refused) { // has no state
    throw error_of_sqlstate("42501", with_hint(refused.what()));
  } catch (const pqxx::sql_error& refused) {
    const auto fault =
        error_of_sqlstate(refused.sqlstate(), first_line(refused.what()));
    if (fault.what_remedy() == remedy::reconnect)
      impl_->close();
    throw fault;
  } catch (const std::exception& other) {
    impl_->close();
    throw error{error::kind::defect, first_line(other.what())};
  }
}

std::string text_array(std::span<const std::string> values) {
  std::string out = "{";
  for (const auto& value : values) {
    out += out.size() == 1 ? "\"" : ",\"";
    for (const char c : value) {
      if (c == '"' || c == '\\')
        out.push_back('\\');
      out.push_back(c);
    }
    out.push_back('"');
  }
  return out + "}";
}

std::string number_array(std::span<const std::int64_t> values) {
  std::string out = "{";
  for (const auto value : values)
    out += fmt::format("{}{}", out.size() == 1 ? "" : ",", value);
  return out + "}";
}

} // namespace postrider::store
