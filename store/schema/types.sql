-- The schema, and the types that belong to no single file of functions.
create schema postrider;

-- Plain text. PostgreSQL prefers `text` to a domain over it, so an overload
-- with an argument of this type loses every call that both could take.
create domain postrider.argument as text;

-- Let one overload of `publish_many` take arrays of several types. Casts belong
-- to no schema, so `pg_dump --schema` omits them; `create_casts` restores them.
create cast (smallint[] as postrider.argument[]) with inout as implicit;
create cast (int[]      as postrider.argument[]) with inout as implicit;
create cast (bigint[]   as postrider.argument[]) with inout as implicit;
create cast (numeric[]  as postrider.argument[]) with inout as implicit;
create cast (uuid[]     as postrider.argument[]) with inout as implicit;
create cast (json[]     as postrider.argument[]) with inout as implicit;
create cast (jsonb[]    as postrider.argument[]) with inout as implicit;

-- The result of validating one value against a JSON Schema.
create type postrider.schema_result as (
  fault   text[],  -- the error; null if the value is valid
  steps   bigint,  -- what remains of the validation's budget
  covered text[]   -- the property names or array indexes that were evaluated
);
