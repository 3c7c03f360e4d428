create or replace function postrider.check_schema(
  label text, type text, validate text, rules jsonb, payload bytea,
  content_type text) returns void
language plpgsql immutable as $$
declare
  fault text[] := payload_fault(rules, payload, content_type);
  problem text;
begin
  if fault is null then
    return;
  end if;
  problem := format('postrider: %spayload: %s%s', label,
                    case fault[1] when '' then '' else fault[1] || ' ' end,
                    fault[3]);
  if validate = 'warn' then
    raise warning '%', problem
      using detail = format('in the schema of %s: %s', type, fault[2]);
  else
    raise '%', problem
      using errcode = 'check_violation',
            detail = format('in the schema of %s: %s', type, fault[2]),
            hint = 'GET /v1/event-types/{name} shows the schema';
  end if;
end $$;

create or replace function postrider.payload_fault(
  rules jsonb, payload bytea, content_type text) returns text[]
language plpgsql immutable as $$
begin
  if content_type !~* '^application/([^ ;]+\+)?json *(;|$)' then
    return array['', '', 'must be JSON: the type has a schema'];
  end if;
  return schema_fault(rules, convert_from(payload, 'UTF8')::jsonb);
exception
  when untranslatable_character or invalid_text_representation
       or character_not_in_repertoire or numeric_value_out_of_range then
    return array['', '', 'must not contain \u0000, unpaired surrogates or '
                         'out-of-range numbers'];
  when program_limit_exceeded then
    return array['', '', sqlerrm];
end $$;

create or replace function postrider.schema_fault(rule jsonb, value jsonb) returns text[]
language plpgsql immutable parallel safe as $$
declare
  -- The empty path detoasts the value once, instead of on every access.
  rules jsonb := rule #> '{}';
  payload jsonb := value #> '{}';
  is_table boolean := rules -> 0 = '2';
  result postrider.schema_result;
begin
  result := schema_walk(
    rules, case when is_table then '1' else rules end, payload, 1, false,
    case when is_table or rules #>> '{0,3}' = 'metered'
         then least(250000 + 32 * pg_column_size(payload)::int8, 2000000)
         else 9223372036854775807 end);
  return result.fault;
end $$;

create or replace function postrider.schema_walk(
  rules jsonb, rule jsonb, value jsonb, depth int, collect boolean, steps int8)
returns postrider.schema_result
language plpgsql immutable parallel safe as $$
-- Applies one rule (core/schema/payload_checks.hpp) to one value. The order of
-- evaluation and the steps charged must equal core/schema/payload_rules.cpp.
#variable_conflict use_variable
declare
  kind text := jsonb_typeof(value);
  one jsonb;
  what text;
  given jsonb;
  good boolean;
  fault text[];
  covered text[]; -- names or indexes, if `collect`
  result postrider.schema_result;
  child jsonb;
  name text;
  names text[];
  subrule jsonb;
  skipped jsonb;
  patterns jsonb;
  matched boolean;
  passed int;
  size int;
begin
  if jsonb_typeof(rule) = 'number' then
    rule := rules -> rule::int;
    collect := collect or (rule #>> '{-1,0}' = 'unevaluated') is true;
  end if;
  steps := steps - 2 - pg_column_size(rule) / 8192;
  if depth > 300 and steps >= 0 then
    raise program_limit_exceeded
      using message = 'is nested too deeply to validate';
  end if;
  <<checks>>
  for i in 0 .. jsonb_array_length(rule) - 1 loop
    steps := steps - 1;
    exit when steps < 0;
    one := rule -> i;
    what := one ->> 0;
    given := one -> 1;
    case what
    when 'type' then
      good := given ? kind or case when kind = 'number' and given ? 'integer'
                              then value::numeric = trunc(value::numeric)
                              else false end;
    when 'required' then
      good := kind <> 'object' or value ? (given #>> '{}');
    when 'property' then
      child := value -> (given ->> 0);
      continue when child is null;
      -- PL/pgSQL takes a slow path for an expression that is already running,
      -- so leaves get a call site of their own.
      if jsonb_typeof(child) in ('object', 'array') then
        result := schema_walk(rules, given -> 1, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
      else
        result := schema_walk(rules, given -> 1, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
      end if;
      steps := result.steps;
      if result.fault is not null then
        fault := schema_fault_below(given ->> 0, result.fault);
        exit;
      elsif collect then
        covered := covered || (given ->> 0);
      end if;
    when 'enum' then
      if kind in ('object', 'array') then
        steps := steps - pg_column_size(given) / 16;
        good := exists (select from jsonb_array_elements(given) as e(known)
                        where e.known = value);
      else
        steps := steps - pg_column_size(given) / 1024;
        good := given @> value;
      end if;
    when 'pattern' then
      continue when kind <> 'string';
      steps := steps - schema_match_steps(given, value #>> '{}');
      exit when steps < 0;
      good := schema_matches(rules, given, value #>> '{}');
    when 'minimum' then
      good := kind <> 'number' or value >= given;
    when 'maximum' then
      good := kind <> 'number' or value <= given;
    when 'min_items' then
      good := kind <> 'array' or jsonb_array_length(value) >= given::int;
    when 'min_length', 'max_length' then
      continue when kind <> 'string';
      steps := steps - pg_column_size(value) / 256;
      size := length(value #>> '{}');
      good := case what when 'min_length' then size >= given::int
                        else size <= given::int end;
    when 'items', 'item' then
      continue when kind <> 'array';
      subrule := given -> 1;
      for j in (given -> 0)::int .. jsonb_array_length(value) - 1 loop
        child := value -> j;
        result := schema_walk(rules, subrule, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
        steps := result.steps;
        if result.fault is not null then
          fault := schema_fault_below(j::text, result.fault);
          exit checks;
        elsif collect then
          covered := covered || j::text;
        end if;
        exit when what = 'item';
      end loop;
    when 'others', 'like', 'names', 'unevaluated' then
      continue when kind <> case what when 'unevaluated' then given ->> 0
                                      else 'object' end;
      if kind = 'object' then
        names := array(select jsonb_object_keys(value));
      else
        names := array(
          select generate_series(0, jsonb_array_length(value) - 1)::text);
      end if;
      steps := steps - 4 - pg_column_size(value) / 1024
               - cardinality(names)::int8 * (1 + pg_column_size(given) / 4096);
      skipped := case what when 'others' then given -> 0 end;
      if what = 'unevaluated' and covered is not null then
        steps := steps - cardinality(covered) / 4;
        skipped := jsonb_object(covered, covered);
      end if;
      exit when steps < 0;
      patterns := case what when 'others' then given -> 1
                            when 'like' then given - 1 else '[]' end;
      foreach name in array names loop
        continue when skipped ? name;
        matched := false;
        for j in 0 .. jsonb_array_length(patterns) - 1 loop
          steps := steps - schema_match_steps(patterns -> j, name);
          exit checks when steps < 0;
          matched := schema_matches(rules, patterns -> j, name);
          exit when matched;
        end loop;
        continue when matched <> (what = 'like');
        child := case what when 'names' then to_jsonb(name)
                           else value #> array[name] end;
        result := schema_walk(
          rules, case what when 'names' then given else given -> -1 end, child,
          depth + 1, false, steps - pg_column_size(child) / 256);
        steps := result.steps;
        if result.fault is not null then
          fault := schema_fault_below(name, result.fault);
          exit checks;
        elsif collect and what <> 'names' then
          covered := covered || name;
        end if;
      end loop;
    when 'any', 'one' then
      passed := 0;
      for j in 0 .. jsonb_array_length(given) - 1 loop
        result := schema_walk(rules, given -> j, value, depth + 1, collect, steps);
        steps := result.steps;
        continue when result.fault is not null;
        passed := passed + 1;
        if collect then
          covered := covered || result.covered;
          steps := steps - coalesce(cardinality(covered), 0) / 32;
        end if;
        exit when case what when 'any' then not collect else passed > 1 end;
      end loop;
      good := passed = 1 or (passed > 1 and what = 'any');
    when 'all', 'with', 'if' then
      continue when what = 'with' and value -> (given ->> 0) is null;
      subrule := case what when 'all' then given when 'with' then given -> 1
                           else given -> 0 end;
      -- `if` takes two rounds: the condition, then the branch.
      loop
        result := schema_walk(rules, subrule, value, depth + 1, collect, steps);
        steps := result.steps;
        if collect and result.fault is null then
          covered := covered || result.covered;
          steps := steps - coalesce(cardinality(covered), 0) / 32;
        end if;
        exit when what <> 'if';
        what := 'all';
        subrule := given -> case when result.fault is null then 1 else 2 end;
      end loop;
      fault := result.fault;
      exit when fault is not null;
    when 'not' then
      result := schema_walk(rules, given, value, depth + 1, false, steps);
      steps := result.steps;
      good := result.fault is not null;
    when 'contains', 'count' then
      continue when kind <> 'array';
      size := jsonb_array_length(value);
      if what = 'contains' then
        given := jsonb_build_array(1, size, given);
      end if;
      passed := 0;
      for j in 0 .. size - 1 loop
        child := value -> j;
        result := schema_walk(rules, given -> 2, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
        steps := result.steps;
        continue when result.fault is not null;
        passed := passed + 1;
        if collect then
          covered := covered || j::text;
        end if;
        exit when passed > (given -> 1)::int
                  or (not collect and (given -> 1)::int >= size
                      and passed >= (given -> 0)::int);
      end loop;
      good := passed between (given -> 0)::int and (given -> 1)::int;
    when 'max_items' then
      good := kind <> 'array' or jsonb_array_length(value) <= given::int;
    when 'above' then
      good := kind <> 'number' or value > given;
    when 'below' then
      good := kind <> 'number' or value < given;
    when 'multiple' then
      continue when kind <> 'number';
      steps := steps - case when abs(value::numeric) >= 1e1000 then 500 else 0 end;
      good := mod(value::numeric, given::numeric) = 0;
    when 'distinct' then
      continue when kind <> 'array';
      steps := steps - 4 - pg_column_size(value) / 4;
      good := (select count(distinct e.item) = count(*)
               from jsonb_array_elements(value) as e(item));
    when 'min_members', 'max_members' then
      continue when kind <> 'object';
      steps := steps - pg_column_size(value) / 256;
      size := (select count(*) from jsonb_object_keys(value));
      good := case what when 'min_members' then size >= given::int
                        else size <= given::int end;
    when 'needs' then
      good := kind <> 'object' or not value ? (given ->> 0)
              or value ? (given ->> 1);
    when 'never' then
      good := false;
    end case;
    if not good then
      fault := array['', one ->> 2, one ->> 3];
      exit;
    end if;
  end loop;
  if steps < 0 then
    raise program_limit_exceeded
      using message = 'needs too many steps to validate';
  end if;
  return (fault, steps, covered)::postrider.schema_result;
end $$;

create or replace function postrider.schema_fault_below(name text, fault text[])
returns text[]
language sql immutable parallel safe as $$
  select array['/' || replace(replace(left(name, 64), '~', '~0'), '/', '~1')
                   || fault[1], fault[2], fault[3]]
$$;

create or replace function postrider.schema_matches(
  rules jsonb, pattern jsonb, subject text) returns boolean
language plpgsql immutable parallel safe as $$
-- The automata are described in core/schema/pattern_automaton.hpp.
declare
  automata jsonb;
  automaton jsonb;
  bounds int[];
  columns jsonb;
  transitions jsonb;
  state int;
  letter text;
begin
  if jsonb_typeof(pattern) = 'string' then
    return subject ~ ((pattern #>> '{}') collate "C");
  end if;
  automata := rules -> (pattern -> 'entry')::int;
  <<passes>>
  for i in 0 .. jsonb_array_length(automata) - 1 loop
    automaton := automata -> i;
    bounds := translate(automaton ->> 'bounds', '[]', '{}')::int[];
    columns := automaton -> 'columns';
    transitions := automaton -> 'table';
    state := 0;
    foreach letter in array string_to_array(
      case when (automaton -> 'backward')::boolean then reverse(subject)
           else subject end, null)
    loop
      state := (transitions -> (
        state + (columns -> (width_bucket(ascii(letter), bounds) - 1))::int))::int;
      continue passes when state < 0;
    end loop;
    if (transitions -> state)::int >= 0 then
      return false;
    end if;
  end loop;
  return true;
end $$;

create or replace function postrider.schema_match_steps(pattern jsonb, subject text)
returns int8
language sql immutable parallel safe as $$
  select coalesce((pattern -> 'steps')::int8, 1)
         + coalesce((pattern -> 'passes')::int8, 1) * (octet_length(subject) / 2)
$$;
