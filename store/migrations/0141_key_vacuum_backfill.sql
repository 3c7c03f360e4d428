-- By default, a table of three billion keys is vacuumed only once it has 600
-- million dead rows.
--
-- This lock blocks no reader or writer. A running autovacuum gives way only
-- after deadlock_timeout, which is longer than other migrations may wait.
set local lock_timeout = '5s';
alter table postrider.event_key set (autovacuum_vacuum_scale_factor = 0.02,
                                     autovacuum_vacuum_threshold = 10000);
