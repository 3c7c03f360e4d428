#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/delivery_filter.hpp"
#include "store/queue/attempt_days.hpp"

#include <string>
#include <vector>

namespace postrider::store {

/// Whether only what has been sent once at least can be meant.
bool was_tried(const delivery_filter& filter);

/// SQL for the number of requests made for a delivery. `numbered` counts
/// attempt numbers, and a delivery that ended without a request and was then
/// retried has used one up.
std::string requests_made(std::string_view partition, std::string_view delivery,
                          std::string_view numbered);

/// The statement behind a list of deliveries: open rows and final attempts of
/// one moment, newest first. One statement and a key that a row keeps when it
/// ends: a walk over pages neither skips nor repeats a delivery (ADM-01).
class delivery_query {
public:
  /// Only those with an id of `from` or above.
  delivery_query(const delivery_filter& filter, const page& where,
                 std::int64_t from = 0);
  /// Of one delivery.
  explicit delivery_query(const delivery_ref& ref);

  bool reads_attempts() const { return day_set::has_marker(sql_); }
  pqxx::result run(transaction& work, const day_set& days) const;
  /// The plan that `run` would go by.
  pqxx::result explain(transaction& work) const;

private:
  std::string bind(std::string value);
  std::string bind_time(time_ms when);
  std::string dead(const dead_letter_filter& filter);
  std::string of_event(const delivery_filter& filter);
  std::string of_open(const delivery_filter& filter);
  std::string of_ended(const delivery_filter& filter);
  std::string open_rows(const std::string& scope, const std::string& also,
                        const std::string& rows) const;
  std::string scheduled_rows(const std::string& scope, const std::string& also,
                             const std::string& rows) const;
  std::string ended_rows(const std::string& scope, const std::string& also,
                         const std::string& rows) const;
  static std::string packed_rows(const std::string& scope,
                                 const std::string& also,
                                 const std::string& rows);
  void finish(const std::string& source, const std::string& also,
              const std::string& rows);

  std::string sql_;
  std::vector<std::string> values_;
};

/// Its `attempts` counts attempt numbers, and an open one has no last attempt,
/// until `describe_attempts` has corrected both.
delivery_row read_delivery_row(const pqxx::row& row);

} // namespace postrider::store
