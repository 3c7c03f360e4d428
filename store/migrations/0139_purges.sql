-- The progress of the periodic tasks.
create table postrider.maintenance_task (
  -- A name from task_progress.hpp, or a table that is purged by age.
  task       text collate "C" not null,
  -- Each step replaces the row with one that has the next number. The index
  -- then finds it first, however many dead ones an old snapshot keeps.
  step       bigint not null,
  -- When its next round should finish. It is behind by the time since then.
  due_at     timestamptz not null,
  -- Where a purge continues, and when it last started from the beginning.
  position   timestamptz not null,
  rewound_at timestamptz not null,
  primary key (task, step)
);

-- The scopes of stream counters that endpoints have left.
create table postrider.retired_scope (
  scope       bigint primary key,
  retired_at  timestamptz not null default now(),
  -- Where deleting its counters continues.
  next_stream bigint not null default '-9223372036854775808'
);
create index retired_scope_at on postrider.retired_scope (retired_at);

create or replace function postrider.retire_scope() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  insert into retired_scope (scope) values (coalesce(old.group_id, old.id))
  on conflict (scope) do update set retired_at = now();
  return null;
end $$;

create trigger retire_scope
  after update of group_id, deleted_at on postrider.endpoint
  for each row when (old.deleted_at is null
                     and (new.deleted_at is not null
                          or new.group_id is distinct from old.group_id))
  execute function postrider.retire_scope();

alter table postrider.endpoint_url add column replaced_at timestamptz;

create or replace function postrider.endpoint_url_note() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  if tg_op = 'UPDATE' then
    update endpoint_url set replaced_at = now()
    where endpoint = new.id
      and version = (select max(version) from endpoint_url
                     where endpoint = new.id and version < new.version);
  end if;
  insert into endpoint_url values (new.id, new.version, new.url)
  on conflict do nothing;
  return null;
end $$;

revoke execute on all functions in schema postrider from public;
