-- `migrate distribute` runs this before it distributes the tables that
-- store/citus/layout.hpp lists.

-- Citus allows no triggers on distributed tables. `finish_publishing` and
-- `take_uncounted_outcomes` replace these.
drop trigger ring on postrider.event;
drop trigger queue_uncounted_outcome on postrider.attempt;
-- The day index needs its triggers, so it stays empty.
drop trigger note_late_attempt on postrider.attempt;
drop trigger note_late_attempt on postrider.success;
truncate postrider.attempt_index, postrider.attempt_day, postrider.attempt_block,
         postrider.day_trait;
-- Those of indexed days and of an unfinished copy of a day go too. Retention
-- drops that copy.
do $$
declare
  command text;
begin
  for command in
    select format('drop trigger %I on %s', tgname, tgrelid::regclass)
    from pg_trigger where tgfoid in (to_regproc('postrider.update_day_copy'),
                                     to_regproc('postrider.note_late_event'))
  loop
    execute command;
  end loop;
end $$;
update postrider.attempt set node = ''
where node is null and final and not sent and outcome <> 'succeeded';
create index attempt_uncounted on postrider.attempt (delivery)
  where node is null and final and not sent;

-- A query that names this table runs on the coordinator, in the transaction of
-- the server that sent it. Its presence also marks the database as distributed.
create table postrider.coordinator (only_row boolean primary key);
insert into postrider.coordinator values (true);

create table postrider.shard_partition (id smallint primary key);
insert into postrider.shard_partition select id from postrider.partition;

-- An endpoint that joins an order group leaves its deliveries in its old
-- partition. Only endpoints with a group id have ever moved.
create table postrider.former_partition (
  endpoint  bigint,
  partition smallint,
  primary key (endpoint, partition));
insert into postrider.former_partition
select distinct s.endpoint, s.partition
from (select endpoint, partition from postrider.delivery
      union all select endpoint, partition from postrider.scheduled_delivery
      union all select endpoint, partition from postrider.attempt
      union all select endpoint, partition from postrider.success) as s
join postrider.endpoint as e
  on e.id = s.endpoint and e.partition <> s.partition and e.group_id is not null;

-- The coordinator's id for the transaction that wrote the row.
alter table postrider.delivery add writer xid8;

-- Keeps earlier releases from starting.
update postrider.migration set least = 80 where number = 80;
