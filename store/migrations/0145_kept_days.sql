-- Why retention did not drop an expired day at its last try. It is only shown to
-- operators, and decides nothing. The row is deleted with its day.
create table postrider.kept_day (
  -- `event` or `attempt`, which also stands for `success`.
  parent text collate "C" not null,
  day    date not null,
  -- store/maintenance/kept_days.hpp lists the values.
  reason text collate "C" not null,
  -- Why a delivery was cancelled, or which sessions are in the way.
  detail text not null,
  primary key (parent, day)
);
