-- Holds :attempts / 100 deliveries at the paused endpoints, and then does what
-- autovacuum would, which neither vacuums daily tables nor analyzes their parents.
set search_path = postrider;

with paused as (
  select s.tenant, s.pattern from endpoint_health h
  join subscription s using (endpoint) where h.paused and endpoint % 3 = 0
)
select count(publish(tenant, pattern, jsonb_build_object('id', n)))
from (select * from paused, generate_series(
        1, :attempts / 300 / (select count(*) from paused)) as n
      order by n) as interleaved;

select format(case when relispartition then 'analyze %I'
                   else 'vacuum analyze %I' end, relname)
from pg_class where relnamespace = 'postrider'::regnamespace and relkind = 'r'
\gexec
