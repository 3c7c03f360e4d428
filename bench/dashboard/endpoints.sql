-- Tenants and endpoints of an empty database. Variables: attempts, the size of
-- the history that will follow, and receiver, the origin of every URL.
-- Endpoints 3t+1 to 3t+3 form trio t, which has one tenant and one event type.
set search_path = postrider;
begin;

insert into event_type (name, description)
select noun || '.' || verb, format('The %s was %s.', noun, verb)
from unnest(array['order', 'invoice', 'payment', 'user']) as noun,
     unnest(array['created', 'updated', 'deleted']) as verb;

create temp table trio as
select t, case when large then 'large' else 'tenant-' || t / 3 end as tenant,
       names[1 + t % 12] || case when large then '.shop' || t else '' end as type
from generate_series(0, :attempts / 300) as t,
     lateral (select t < :attempts / 3000 as large) as size,
     (select array_agg(name) as names from event_type) as types;

insert into tenant (id, name)
select distinct tenant, initcap(replace(tenant, '-', ' ')) from trio;

insert into endpoint (id, public_id, tenant, uid, partition, url, description,
                      max_age)
overriding system value
select id, (left(uuid_at(now())::text, 14) || '7'
            || substr(gen_random_uuid()::text, 16))::uuid,
       tenant, 'hook-' || id, id % 256,
       format('%s/%s/hooks/%s', :'receiver', tenant, id),
       format('%s for %s', type, tenant), '30 days'
from trio, generate_series(3 * t + 1, 3 * t + 3) as id;
select setval('endpoint_id_seq', max(id)) from endpoint;

insert into subscription (tenant, pattern, endpoint)
select tenant, type, id from trio, generate_series(3 * t + 1, 3 * t + 3) as id;

-- history.sql gives these most of the dead letters. No probe is due, so they
-- keep their state between runs.
insert into endpoint_health (endpoint, partition, state, cause, trial_at,
                             suspended_since, revision)
select id, partition, state, 'threshold',
       case when state <> 'disabled' then now() + interval '30 days' end,
       case when state = 'suspended' then now() end,
       nextval('endpoint_health_revision')
from endpoint,
     lateral (select (array['degraded', 'suspended', 'suspended', 'disabled'])
                       [1 + id / 33 % 4] as state) as health
where id % 33 = 0;

select count(operate_health(id, uid, 'pause', 'maintenance'))
from endpoint where (id - 1) / 3 % 1100 = 23;

insert into audit_log (at, actor, action, object, tenant, before, after)
select now() - id * interval '1 min', 'bootstrap', 'tenant.changed', tenant,
       tenant, '{"rate": null}', jsonb_build_object('rate', id)
from endpoint order by id desc;

insert into operation (public_id, kind, state, tenant, which, rate,
                       upto_delivery, total, done, ended_at)
select gen_random_uuid(), 'replay', 'done', tenant, 'failed', 100, 0, t, t, now()
from trio where t % 30 = 0;

commit;
