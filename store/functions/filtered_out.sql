-- The endpoints whose filters do not match an event. A null predicate matches.
-- `type` is as for `patterns_of`.
create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text) returns bigint[]
language plpgsql stable as $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.filter_variables(type, headers)
                     || jsonb_build_object('kind', coalesce(kind, 'event'));
  predicate jsonpath;
  matches boolean;
  i int := 0;
  rejected bigint[] := '{}';
begin
  -- Only a large payload or a former type needs filter_matches.
  if octet_length(payload) <= 12288 and not variables ? 'former_type' then
    foreach predicate in array predicates loop
      i := i + 1;
      if predicate is not null
         and jsonb_path_match(body, predicate, variables, true) is not true then
        rejected := array_append(rejected, endpoints[i]);
      end if;
    end loop;
    return rejected;
  end if;
  foreach predicate in array predicates loop
    i := i + 1;
    continue when predicate is null;
    select postrider.filter_matches(predicate, cost, body, variables) into matches
    from (select cost from /*citus: postrider.coordinator, */
                           postrider.filter_cost_of(endpoints[i]) as cost
          offset 0) as stored;
    if matches is null then
      raise warning 'postrider: an event of type % has too many values for an '
                    'endpoint''s filter, and is not delivered to it',
                    variables ->> 'type';
    end if;
    if matches is not true then
      rejected := array_append(rejected, endpoints[i]);
    end if;
  end loop;
  return rejected;
end $$;

-- For nodes of 0.2.0, while no filter can name the kind.
create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea) returns bigint[]
language sql stable as $$
  select postrider.filtered_out($1, $2, $3, $4, $5, null)
$$;
