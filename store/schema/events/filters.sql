-- Applies endpoints' filters to an event, in the given order. `rejected` has the
-- endpoints whose filters do not match. A null predicate matches.
--
-- `checked` is how many were applied, which depends on `mode`:
--
-- all      Every one.
-- slice    It stops once it has twice run over 25 ms plus 10 µs for each filter.
--          Twice, so that one stall of the server stops nothing.
-- publish  As `slice`, and it stops before a filter that needs over 250,000
--          comparisons. But a command gets `all`, since it is accepted only with
--          exactly one receiver.
--
-- In any mode it stops after `until`, but applies at least one filter. `publish`
-- does not begin even that one if it expects it to end later.
create or replace function postrider.apply_filters(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text, mode text,
  until timestamptz default null,
  out rejected bigint[], out checked int)
language plpgsql stable as $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.event_variables(type, original_type, kind, headers);
  allowed interval :=
    case when mode <> 'all' and kind is distinct from 'command'
         then interval '25 ms' + cardinality(predicates) * interval '10 us' end;
  deadline timestamptz := clock_timestamp() + allowed;
  overrun boolean := false;
  -- A predicate up to this size cannot make too many comparisons on this payload.
  harmless int := case when octet_length(payload) > 12288
                         or variables ? 'former_type' then 0
                       else 8000000 / (octet_length(payload) + 1) end;
  predicate jsonpath;
  cost jsonb;
  comparisons numeric;
  matches boolean;
begin
  rejected := '{}';
  checked := 0;
  foreach predicate in array predicates loop
    exit when until is not null and checked > 0 and clock_timestamp() > until;
    if clock_timestamp() > deadline then
      exit when overrun and postrider.older_node('deferred_filters') is null;
      overrun := true;
      deadline := clock_timestamp() + allowed;
    end if;
    if postrider.is_left_out(predicate) then
      select p into predicate from /*citus: postrider.coordinator, */
                                   postrider.predicate_of(endpoints[checked + 1]) as p;
    end if;
    if pg_column_size(predicate) <= harmless then
      matches := jsonb_path_match(body, predicate, variables, true);
    elsif predicate is null then
      matches := true;
    else
      select c into cost from /*citus: postrider.coordinator, */
                              postrider.filter_cost_of(endpoints[checked + 1]) as c;
      comparisons := postrider.filter_comparisons(cost, body, variables);
      exit when mode = 'publish' and comparisons <= 2000000
            and clock_timestamp() + comparisons / 4 * interval '1 us' > until;
      if mode = 'publish' and allowed is not null
         and comparisons between 250001 and 2000000 then
        exit when postrider.older_node('deferred_filters') is null;
      end if;
      matches := case when comparisons <= 2000000
                      then postrider.filter_matches(predicate, null, body, variables) end;
      if matches is null then
        raise warning 'postrider: an event of type % has too many values for an '
                      'endpoint''s filter, and is not delivered to it',
                      variables ->> 'type';
      end if;
    end if;
    checked := checked + 1;
    if matches is not true then
      rejected := array_append(rejected, endpoints[checked]);
    end if;
  end loop;
end $$;

-- The endpoints whose filters do not match an event, however long that takes.
create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text) returns bigint[]
language sql stable as $$
  select (postrider.apply_filters($1, $2, $3, $4, $5, $6, $7, 'all')).rejected
$$;

create type postrider.filter_progress as (
  finished boolean,
  checked  bigint[],  -- the endpoints whose filters are applied, unless finished
  rejected bigint[]); -- those among them that do not match

-- `apply_filters` until a time, for a caller that works in steps. `checked` and
-- `rejected` are from its last step, or null. Endpoints may have come and gone
-- since.
create or replace function postrider.continue_filters(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text, checked bigint[],
  rejected bigint[], until timestamptz) returns postrider.filter_progress
language plpgsql stable as $$
declare
  applied record;
  finished boolean;
begin
  if checked is not null then
    rejected := array(select unnest(rejected) intersect select unnest(endpoints));
    select coalesce(array_agg(endpoint), '{}'), coalesce(array_agg(predicate), '{}')
    into endpoints, predicates
    from unnest(endpoints, predicates) as given(endpoint, predicate)
    where endpoint not in (select unnest(checked));
  end if;
  applied := postrider.apply_filters(endpoints, predicates, type, headers, payload,
                                     kind, original_type, 'all', until);
  finished := applied.checked = cardinality(endpoints);
  return (finished, case when not finished then checked || endpoints[:applied.checked] end,
          rejected || applied.rejected);
end $$;

-- How many comparisons a filter with this `filter_cost` makes on an event. It
-- stops counting beyond two million. Null if it cannot tell.
create or replace function postrider.filter_comparisons(
  cost jsonb, body jsonb, variables jsonb) returns numeric
language plpgsql immutable as $$
declare
  path text;
  per_value jsonb;
  total numeric := 0;
begin
  for path, per_value in select * from jsonb_each(cost) loop
    total := total + per_value::numeric * jsonb_array_length(
      jsonb_path_query_array(body, (path || '.size()')::jsonpath, variables));
    exit when total > 2000000;
  end loop;
  return total;
exception when others then
  return null;
end $$;

-- Evaluates a compiled filter. Null if that would take over two million
-- comparisons: PostgreSQL keeps memory for each one until the last is done.
--
-- If an event's type and its former type give different results, the filter
-- names one of them, to include or to exclude it. That name decides, so the
-- result is the opposite of that for a type which the filter does not name.
create or replace function postrider.filter_matches(
  predicate jsonpath, cost jsonb, body jsonb, variables jsonb) returns boolean
language plpgsql immutable as $$
declare
  matches boolean;
begin
  if cost is not null
     and (postrider.filter_comparisons(cost, body, variables) <= 2000000) is not true then
    return null;
  end if;
  matches := jsonb_path_match(body, predicate, variables, true) is true;
  if not variables ? 'former_type' then
    return matches;
  end if;
  variables := jsonb_set(variables, '{type}', variables -> 'former_type');
  if matches = (jsonb_path_match(body, predicate, variables, true) is true) then
    return matches;
  end if;
  variables := jsonb_set(variables, '{type}', '" "');
  return jsonb_path_match(body, predicate, variables, true) is not true;
exception when others then
  return null;
end $$;

-- The variables of a filter's predicate. Filters ignore an original type whose
-- punctuation a source has merely converted. Any other is the type that an
-- earlier release gave such events, and is `former_type`.
create or replace function postrider.event_variables(
  type text, original_type text, kind text, headers jsonb) returns jsonb
language sql stable as $$
  select postrider.filter_variables($1, $4)
         || case when translate($1, '._-/:', '') <> translate($2, '._-/:', '')
                 then jsonb_build_object('kind', coalesce($3, 'event'), 'former_type', $2)
                 else jsonb_build_object('kind', coalesce($3, 'event')) end
$$;

-- `$type` and `$headers` of a filter's predicate. Header names are lowercase,
-- and svix-channels is an array.
create or replace function postrider.filter_variables(type text, headers jsonb)
returns jsonb
language plpgsql immutable as $$
declare
  by_name jsonb;
begin
  if jsonb_typeof(headers) = 'array' then
    select jsonb_object_agg(
             name, case name when 'svix-channels'
                        then to_jsonb(regexp_split_to_array(value, ' *, *'))
                        else to_jsonb(value) end)
    into by_name
    from jsonb_array_elements(headers) as item(h),
         lateral (select lower((h ->> 'name') collate "C") as name,
                         h ->> 'value' as value) as one
    where name is not null;
  end if;
  return jsonb_build_object('type', type, 'headers', coalesce(by_name, '{}'));
end $$;

-- A payload as filters see it: `{}` unless it is JSON. It never fails.
create or replace function postrider.filter_payload(payload bytea) returns jsonb
language plpgsql immutable as $$
begin
  return convert_from(payload, 'UTF8')::jsonb;
exception when others then
  return postrider.repaired_json(payload);
end $$;

-- Parses JSON that `jsonb` rejects, or returns `{}`. It drops a byte order mark,
-- replaces \u0000 and unpaired surrogates with U+FFFD, and clamps exponents.
create or replace function postrider.repaired_json(payload bytea) returns jsonb
language plpgsql immutable
set standard_conforming_strings = on as $$
declare
  body text collate "C";
begin
  if substr(payload, 1, 3) = '\xefbbbf' then
    payload := substr(payload, 4);
  end if;
  -- After this, every backslash starts an escape. \U marks surrogate pairs.
  body := replace(convert_from(payload, 'UTF8'), '\\', '\u005c');
  body := regexp_replace(body, '\\u([dD][89abAB]..)\\u([dD][c-fC-F]..)',
                         '\\U\1\\U\2', 'g');
  body := regexp_replace(body, '\\u(?:0000|[dD][89a-fA-F]..)', '\\ufffd', 'g');
  body := replace(body, '\U', '\u');
  begin
    return body::jsonb;
  exception when numeric_value_out_of_range then
    return regexp_replace(body, '([0-9][eE][+-]?)[0-9]{5,}(\s*(?:[],}]|$))',
                          '\19999\2', 'g')::jsonb;
  end;
exception when others then
  return '{}';
end $$;

-- A stored predicate, or a placeholder if it is large: those of 10,000 endpoints
-- can take a gigabyte. `apply_filters` reads it if it gets that far.
create or replace function postrider.unless_large(predicate jsonpath)
returns jsonpath
language sql stable as $$
  select case when pg_column_size($1) > 2048 or pg_column_compression($1) is not null
              then 'null' else $1 end
$$;

create or replace function postrider.is_left_out(predicate jsonpath) returns boolean
language sql stable as $$
  select pg_column_size($1) <= 16 and $1::text = 'null'
$$;

create or replace function postrider.predicate_of(endpoint bigint)
returns setof jsonpath
language plpgsql stable rows 1 as $$
begin
  return query select e.filter_predicate from postrider.endpoint as e where e.id = $1;
end $$;

create or replace function postrider.filter_cost_of(endpoint bigint)
returns setof jsonb
language sql stable rows 1 as $$
  select e.filter_cost from postrider.endpoint as e where e.id = $1
$$;

-- Whether an event's headers name this Svix channel. The text search spares most
-- events the exact test.
create or replace function postrider.has_channel(headers jsonb, channel text)
returns boolean
language sql immutable as $$
  select case when strpos(headers::text, channel) > 0
              then coalesce(postrider.filter_variables('', headers)
                              #> '{headers,svix-channels}' ? channel, false)
              else false end
$$;

-- For queries on deliveries and attempts, which Citus cannot join with events.
create or replace function postrider.event_has_channel(event uuid, channel text)
returns boolean
language plpgsql as $$
declare
  stored jsonb;
begin
  select e.headers into stored from postrider.event as e where e.id = $1;
  return postrider.has_channel(stored, channel);
end $$;
