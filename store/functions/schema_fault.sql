create or replace function postrider.schema_fault(rule jsonb, value jsonb) returns text[]
language plpgsql immutable parallel safe as $$
#variable_conflict use_variable
declare
  kind text := jsonb_typeof(value);
  plain text;
  number numeric;
  one jsonb;
  given jsonb;
  name text;
  fault text[];
  good boolean;
  fitting int;
begin
  if kind = 'string' then
    plain := value #>> '{}';
  elsif kind = 'number' then
    number := value;
  end if;
  for i in 0 .. jsonb_array_length(rule) - 1 loop
    one := rule -> i;
    given := one -> 1;
    good := true;
    case one ->> 0
    when 'type' then
      good := given ? kind or (kind = 'number' and given ? 'integer'
                               and number = trunc(number));
    when 'property' then
      if kind = 'object' and value ? (given ->> 0) then
        fault := schema_fault(given -> 1, value -> (given ->> 0));
        if fault is not null then
          return schema_fault_below(given ->> 0, fault);
        end if;
      end if;
    when 'required' then
      good := kind <> 'object' or value ? (given #>> '{}');
    when 'enum' then
      good := exists (select from jsonb_array_elements(given) as e(known)
                      where e.known = value);
    when 'min_length' then
      good := kind <> 'string' or length(plain) >= given::int;
    when 'max_length' then
      good := kind <> 'string' or length(plain) <= given::int;
    when 'pattern' then
      good := kind <> 'string'
              or plain ~ ((given #>> '{}') collate "C");
    when 'minimum' then
      good := kind <> 'number' or number >= given::numeric;
    when 'maximum' then
      good := kind <> 'number' or number <= given::numeric;
    when 'above' then
      good := kind <> 'number' or number > given::numeric;
    when 'below' then
      good := kind <> 'number' or number < given::numeric;
    when 'multiple' then
      good := kind <> 'number' or mod(number, given::numeric) = 0;
    when 'items' then
      if kind = 'array' then
        for j in (given ->> 0)::int .. jsonb_array_length(value) - 1 loop
          fault := schema_fault(given -> 1, value -> j);
          if fault is not null then
            return schema_fault_below(j::text, fault);
          end if;
        end loop;
      end if;
    when 'item' then
      if kind = 'array'
         and (given ->> 0)::int < jsonb_array_length(value) then
        fault := schema_fault(given -> 1, value -> (given ->> 0)::int);
        if fault is not null then
          return schema_fault_below(given ->> 0, fault);
        end if;
      end if;
    when 'min_items' then
      good := kind <> 'array' or jsonb_array_length(value) >= given::int;
    when 'max_items' then
      good := kind <> 'array' or jsonb_array_length(value) <= given::int;
    when 'distinct' then
      good := kind <> 'array'
              or (select count(distinct e.item) = count(*)
                  from jsonb_array_elements(value) as e(item));
    when 'contains' then
      if kind = 'array' then
        good := false;
        for j in 0 .. jsonb_array_length(value) - 1 loop
          good := schema_fault(given, value -> j) is null;
          exit when good;
        end loop;
      end if;
    when 'like', 'others', 'names' then
      if kind = 'object' then
        for name in select jsonb_object_keys(value) loop
          continue when case one ->> 0
            when 'like' then name !~ ((given ->> 0) collate "C")
            when 'others' then given -> 0 ? name or exists (
              select from jsonb_array_elements_text(given -> 1) as p(pattern)
              where name ~ (p.pattern collate "C"))
            else false end;
          fault := case one ->> 0
                   when 'like' then schema_fault(given -> 1, value -> name)
                   when 'others' then schema_fault(given -> 2, value -> name)
                   else schema_fault(given, to_jsonb(name)) end;
          if fault is not null then
            return schema_fault_below(name, fault);
          end if;
        end loop;
      end if;
    when 'min_members' then
      good := kind <> 'object'
              or (select count(*) from jsonb_object_keys(value)) >= given::int;
    when 'max_members' then
      good := kind <> 'object'
              or (select count(*) from jsonb_object_keys(value)) <= given::int;
    when 'needs' then
      good := kind <> 'object' or not value ? (given ->> 0)
              or value ? (given ->> 1);
    when 'with' then
      if kind = 'object' and value ? (given ->> 0) then
        fault := schema_fault(given -> 1, value);
        if fault is not null then
          return fault;
        end if;
      end if;
    when 'any', 'one' then
      fitting := 0;
      for j in 0 .. jsonb_array_length(given) - 1 loop
        if schema_fault(given -> j, value) is null then
          fitting := fitting + 1;
          exit when one ->> 0 = 'any' or fitting > 1;
        end if;
      end loop;
      good := fitting = 1;
    when 'not' then
      good := schema_fault(given, value) is not null;
    when 'if' then
      fault := schema_fault(
        given -> case when schema_fault(given -> 0, value) is null
                      then 1 else 2 end, value);
      if fault is not null then
        return fault;
      end if;
    when 'never' then
      good := false;
    end case;
    if not good then
      return array['', one ->> 2, one ->> 3];
    end if;
  end loop;
  return null;
end $$;
