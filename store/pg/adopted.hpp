#pragma once

// `adopted`: a libpqxx connection that takes over an open libpq one, and closes
// it. The store's other uses of libpqxx compile with both versions 6 and 7.

#include <libpq-fe.h>
#include <pqxx/pqxx>
#include <string>
#include <utility>

namespace postrider::store {

#if PQXX_VERSION_MAJOR >= 7

class adopted : public pqxx::connection {
public:
  explicit adopted(PGconn* opened) : connection{seize_raw_connection(opened)} {}
};

#else

// Hands libpqxx a connection that was opened by our rules, once: by itself it
// would connect anew behind our back.
class given_once : public pqxx::connectionpolicy {
public:
  explicit given_once(PGconn* opened)
      : connectionpolicy{std::string{}}, opened_{opened} {}

  handle do_startconnect(handle known) override {
    if (known == nullptr)
      known = std::exchange(opened_, nullptr);
    if (known == nullptr)
      throw pqxx::broken_connection{"the connection to the database was lost"};
    return known;
  }
  handle do_completeconnect(handle known) override { return known; }
  handle do_dropconnect(handle known) noexcept override {
    PQfinish(known);
    return nullptr;
  }
  handle do_disconnect(handle known) noexcept override {
    return do_dropconnect(known);
  }

private:
  PGconn* opened_;
};

class adopted : private given_once, public pqxx::connection_base {
public:
  explicit adopted(PGconn* opened)
      : given_once{opened}, connection_base{static_cast<given_once&>(*this)} {
    init();
  }
  ~adopted() noexcept override { close(); }
};

#endif

} // namespace postrider::store
