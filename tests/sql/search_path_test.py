"""A producer's own objects never run with the privileges of `publish`."""
import unittest

import psycopg

from harness import migrated_database, sql

# For each function that ours name, one of the same signature that fails; and
# for each table, an empty temporary one.
SHADOWS = r"""
create schema shadow;
grant usage on schema shadow to public;
do $do$ declare command text; begin
  for command in
    select format('create function shadow.%I(%s) returns int language plpgsql
                   as $$ begin raise ''shadowed''; end $$',
                  proname, oidvectortypes(proargtypes))
    from pg_proc
    where proname in (select (regexp_matches(prosrc, '(\w+)\(', 'g'))[1]
                      from pg_proc
                      where pronamespace = 'postrider'::regnamespace)
      and oidvectortypes(proargtypes) !~ '"any"|internal|cstring'
    union
    select format('create temporary table %I ()', tablename)
    from pg_tables where schemaname = 'postrider'
  loop
    execute command;
  end loop;
end $do$;
create function shadow.equal(text, text) returns boolean language plpgsql
  as $$ begin raise 'shadowed'; end $$;
create operator shadow.= (function = shadow.equal, leftarg = text,
                          rightarg = text);
set search_path = pg_temp, shadow, pg_catalog, postrider;
set role postrider_producer"""
CALLS = [
    *(f"publish('42', 'a.b', '1'::{kind}, '{kind}')"
      for kind in ("bytea", "text", "json", "jsonb")),
    """publish(42, 'a.b', '1', 7, ordering_key => 'k',
               headers => '{"a": "b"}')""",
    "publish('42', 'a.b', '1', expires_at => pg_catalog.now() + '1 h')",
    "publish_many('{42}', '{a.b}', '{1}', '{many}')",
    "publish_batch('{42}', '{a.b}', '{1}'::bytea[], '{batch}')"]


class SearchPath(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(migrated_database())

    def test_every_security_definer_function_pins_it(self):
        paths = sql(self.db, """
            select distinct (select setting from unnest(proconfig) as setting
                             where starts_with(setting, 'search_path='))
            from pg_proc
            where prosecdef and pronamespace = 'postrider'::regnamespace""")
        self.assertEqual(paths, [("search_path=postrider, pg_temp",)])

    def test_publishing_ignores_objects_that_shadow_ours(self):
        sql(self.db, """
            insert into postrider.tenant values ('42');
            insert into postrider.endpoint (public_id, tenant, partition, url)
            values (gen_random_uuid(), '42', 0, 'https://example.com/');
            insert into postrider.subscription
            select tenant, 'a.*', id from postrider.endpoint""")
        with psycopg.connect(self.db, autocommit=True) as producer:
            producer.execute(SHADOWS)
            with self.assertRaisesRegex(psycopg.Error, "shadowed"):
                producer.execute("select convert_to('1', 'UTF8')")
            for call in CALLS:
                with self.subTest(call):
                    self.assertEqual(producer.execute(
                        f"select duplicate, deliveries from postrider.{call}"
                    ).fetchall(), [(False, 1)])
        self.assertEqual(
            sql(self.db, "select count(*) from postrider.delivery"),
            [(len(CALLS),)])


if __name__ == "__main__":
    unittest.main()
