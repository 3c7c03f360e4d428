"""store/schema/ describes the database that the migrations create."""
import difflib
import re
import unittest
from pathlib import Path

import psycopg2
from harness import database, migrated_database, sql

SCHEMA = Path(__file__).resolve().parents[2] / "store/schema"

# A table comes after those that its foreign keys refer to.
SUBJECTS = ("nodes", "events", "queue", "history", "endpoints", "tenants",
            "sources")

# The schema's relations, without the daily partitions and their indexes.
WITH_RELATIONS = r"""
    with relation as (
      select c.*, c.oid::regclass::text as name from pg_class as c
      left join pg_index as i on indexrelid = c.oid
      where relnamespace = 'postrider'::regnamespace
        and coalesce(indrelid, c.oid)::regclass::text
            !~ '^postrider\.(event|attempt|success)_\d{8}$'),
    routine as (
      select *, oid::regprocedure::text as name from pg_proc
      where pronamespace = 'postrider'::regnamespace)"""

# For each kind of object: its name, then the properties that must be equal.
CATALOG = {
    "relation": """
        select name, relkind, relpersistence, relreplident, relrowsecurity,
               pg_get_partkeydef(oid) as partition_key,
               array(select unnest(reloptions) order by 1) as options,
               (select reloptions from pg_class where oid = r.reltoastrelid)
                 as toast_options
        from relation as r""",
    "column": """
        select name || '.' || attname,
               row_number() over (partition by r.oid order by attnum) as place,
               format_type(atttypid, atttypmod) as type,
               attcollation::regcollation::text as collation, attnotnull,
               pg_get_expr(adbin, adrelid) as default, attidentity,
               attgenerated, attstorage, attcompression, attstattarget,
               -- The server's own version stamp differs between databases.
               array(select option from unnest(attoptions) as option
                     where not starts_with(option, 'pg_attver=')) as options
        from relation as r
        join pg_attribute on attrelid = r.oid
        left join pg_attrdef on (adrelid, adnum) = (attrelid, attnum)
        where attnum > 0 and not attisdropped""",
    "constraint": """
        select conname || ' on ' || coalesce(name, contypid::regtype::text),
               pg_get_constraintdef(c.oid) as definition
        from pg_constraint as c left join relation as r on r.oid = conrelid
        where connamespace = 'postrider'::regnamespace
          and (conrelid = 0 or name is not null)""",
    "index": """
        select name, pg_get_indexdef(oid) as definition, indisvalid,
               indisreplident, indisclustered
        from relation join pg_index on indexrelid = oid""",
    "sequence": """
        select name, seqtypid::regtype::text as type, seqstart, seqincrement,
               seqmin, seqmax, seqcache, seqcycle,
               (select pg_describe_object(refclassid, refobjid, refobjsubid)
                from pg_depend
                where (classid, objid) = ('pg_class'::regclass, seqrelid)
                  and deptype in ('a', 'i')) as owned_by
        from relation join pg_sequence on seqrelid = oid""",
    "trigger": """
        select tgname || ' on ' || name,
               pg_get_triggerdef(t.oid) as definition, tgenabled
        from relation as r join pg_trigger as t on tgrelid = r.oid
        where not tgisinternal""",
    "view": """
        select name, pg_get_viewdef(oid) as definition
        from relation where relkind in ('v', 'm')""",
    # The columns of a composite type are compared like those of a table.
    "type": """
        select oid::regtype::text, typtype, typnotnull, typdefault,
               format_type(typbasetype, typtypmod) as base,
               typcollation::regcollation::text as collation,
               array(select enumlabel::text from pg_enum where enumtypid = t.oid
                     order by enumsortorder) as labels
        from pg_type as t
        where typnamespace = 'postrider'::regnamespace and typelem = 0
          and (typrelid = 0 or typrelid in (
                 select oid from relation where relkind = 'c'))""",
    "cast": """
        select castsource::regtype || ' as ' || casttarget::regtype,
               castfunc::regprocedure::text, castcontext, castmethod
        from pg_cast
        where exists (select from pg_type where oid in (castsource, casttarget)
                      and typnamespace = 'postrider'::regnamespace)""",
    "function": """
        select name, pg_get_functiondef(oid) as definition
        from routine where prokind <> 'a'""",
    "aggregate": """
        select name, proparallel, aggtranstype::regtype::text,
               aggmtranstype::regtype::text,
               jsonb_pretty(to_jsonb(a) - 'aggtranstype' - 'aggmtranstype')
                 as definition
        from routine join pg_aggregate as a on aggfnoid = oid""",
    "comment on": r"""
        select o.type || ' ' || o.identity, description
        from pg_description, pg_identify_object(classoid, objoid, objsubid) as o
        where o.identity ~ '\mpostrider\M'""",
    "privileges on": """
        select name, array(select unnest(acl)::text order by 1) as granted
        from (select 'schema postrider',
                     coalesce(nspacl, acldefault('n', nspowner))
              from pg_namespace where nspname = 'postrider'
              union all
              select name, coalesce(relacl, acldefault(
                       case relkind when 'S' then 's' else 'r' end::"char",
                       relowner))
              from relation
              union all
              select name || '.' || attname, attacl
              from relation join pg_attribute on attrelid = oid
              where attacl <> '{}'
              union all
              select name, coalesce(proacl, acldefault('f', proowner))
              from routine
              union all
              select 'type ' || oid::regtype, typacl from pg_type
              where typnamespace = 'postrider'::regnamespace
                and typacl <> acldefault('T', typowner)
              union all
              select pg_describe_object(tableoid, oid, 0), defaclacl
              from pg_default_acl) as object(name, acl)""",
}


def files_in_load_order():
    first = [SCHEMA / "types.sql",
             *(SCHEMA / subject / "tables.sql" for subject in SUBJECTS),
             # It has a type that other files' functions take.
             SCHEMA / "events/routing.sql"]
    last = [*sorted(SCHEMA.glob("*/views.sql")),
            *sorted(SCHEMA.glob("*/triggers.sql")), SCHEMA / "grants.sql"]
    functions = [path for path in sorted(SCHEMA.rglob("*.sql"))
                 if path not in first + last
                 and not path.is_relative_to(SCHEMA / "citus")]
    return first + functions + last


def load(db):
    for path in files_in_load_order():
        # Without these clauses, a second definition is an error.
        text = re.sub(r"(?im)^(create)\s+or\s+replace\b", r"\1",
                      path.read_text("utf-8"))
        text = re.sub(r"(?im)^(create [\w ]+?)\s+if not exists\b", r"\1", text)
        try:
            sql(db, f"set check_function_bodies = off; {text}")
        except psycopg2.Error as error:
            raise AssertionError(
                f"{path.relative_to(SCHEMA)}: {error}") from None


def describe(db):
    """Maps the kind and name of each object to lines with its properties."""
    objects = {}
    for kind, query in CATALOG.items():
        for name, properties in sql(db, f"""
                {WITH_RELATIONS}
                select key, to_json(o) from ({query}) as o(key)"""):
            del properties["key"]
            objects[f"{kind} {name}"] = "\n".join(
                f"{key}: {value}" for key, value in properties.items()
            ).splitlines()
    return objects


def differences(migrated, written):
    for name in sorted(migrated.keys() | written.keys()):
        if name not in written:
            yield f"{name}: only in the migrations"
        elif name not in migrated:
            yield f"{name}: only in store/schema"
        else:
            yield from difflib.unified_diff(
                migrated[name], written[name], f"{name} in the migrations",
                f"{name} in store/schema", lineterm="", n=2)


class Schema(unittest.TestCase):
    def test_files_match_the_migrated_database(self):
        # First, because migrating creates the role that grants.sql names.
        migrated = self.enterContext(migrated_database())
        written = self.enterContext(database())
        load(written)
        if found := list(differences(describe(migrated), describe(written))):
            self.fail("\n".join(["store/schema and the migrations differ:",
                                 *found]))

    def test_every_table_has_a_comment(self):
        uncommented = []
        for path in files_in_load_order():
            lines = path.read_text("utf-8").splitlines()
            uncommented += [
                f"{path.relative_to(SCHEMA)}: {line}"
                for above, line in zip(["", *lines], lines, strict=False)
                if re.match(r"(?i)create (\w+ )?table ", line)
                and not re.match(r"-- \S", above)]
        self.assertEqual(uncommented, [])


if __name__ == "__main__":
    unittest.main()
