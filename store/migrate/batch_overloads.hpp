#pragma once

#include "store/migrate/batch_form.hpp"
#include "store/pg/session.hpp"

#include <string_view>

// Reads, keeps and switches the form of `publish_batch`. The form in force is
// whatever the catalog has; no setting stores it.
namespace postrider::store {

/// Records the schema version that the pending migrations start from, unless an
/// earlier run has recorded one.
void record_starting_schema(transaction& work, int version);

/// Whether migration `next` must be followed by `single_form_sql`. That belongs
/// in the migration's transaction, so that no producer sees its overloads.
bool keeps_single_form(transaction& work, int next);

/// One statement that drops every overload but the one that 0.1.0 had.
inline constexpr std::string_view single_form_sql = R"(
do $drop$
declare
  overload regprocedure;
begin
  for overload in
    select oid from pg_proc
    where pronamespace = 'postrider'::regnamespace and proname = 'publish_batch'
      and proargtypes[2] <> 'bytea[]'::regtype
  loop
    execute format('drop function %s', overload);
  end loop;
end $drop$)";

batch_form current_batch_form(transaction& work);

/// Needs an up-to-date schema. A role that could execute one overload can
/// execute all afterwards. Throws `broken` if an object depends on an overload
/// that would be dropped.
void set_batch_form(transaction& work, batch_form wanted);

} // namespace postrider::store
