"""SQL functions and views."""
from transcript import Session


def publishing(s: Session) -> None:
    s.endpoint("a")
    s.endpoint("rejecting")
    own = f"'{s.tenant}'"
    full = f"""{own}, 'a', '{{"a": 1}}', key => 'first', kind => 'command',
        ordering_key => 'k', headers => '{{"X-A": "b"}}', producer => 'shop',
        correlation_id => 'c', schema_version => '2',
        occurred_at => '2001-02-03 04:05:06Z'"""
    for arguments in (
            full, full, f"{own}, 'a', '2', key => 'first'",
            f"{own}, 'rejecting', '\\x00ff'::bytea, content_type => 'a/b'",
            f"{own}, 'nobody', '1'", f"{own}, 'nobody', '1', kind => 'command'",
            "'missing', 'a', '1'", f"{own}, 'a b', '1'", f"{own}, 'a', '{{'",
            f"{own}, 'a', null::text",
            f"""{own}, 'a', '1', headers => '{{"Host": "a"}}'"""):
        s.sql(f"select * from postrider.publish({arguments})")
    two = f"array[{own}, {own}], array['nobody', 'nobody']"
    for arguments in (
            f"{two}, array['1', '1']::bytea[], keys => array['b', 'b']",
            f"{two}, '{{1,2}}'", f"{two}, array['1']::bytea[]",
            f"{two}, array['1', '{{']::bytea[]"):
        s.sql(f"select * from postrider.publish_batch({arguments})")
    s.settle()
    s.sql("select * from postrider.delivery_status")
    s.sql(f"""select state, reason, attempts, due_at, ended_at, event
              from postrider.delivery_status where endpoint in (
                select id from postrider.endpoint where tenant = {own})
              order by delivery""", role="none")
    for event in s.api.call("GET", f"/v1/events?tenant={s.tenant}")["data"]:
        s.http("GET", f"/v1/events/{event['id']}/payload")
    s.http("GET", f"/v1/events/{event['id']}")


def overloads(s: Session) -> None:
    s.endpoint("a")
    own = f"'{s.tenant}'"
    for arguments in ("jsonb_build_object('a', 1), key => 17",
                      "'1'::json, deliver_at => now() + '1 day'",
                      "'1', deliver_at => 'infinity'"):
        s.sql(f"select * from postrider.publish({own}, 'a', {arguments})")
    for arguments in ("array['1']", "array['1'::jsonb], keys => array[18]",
                      "array['1'], deliver_ats => array[now() + '1 day']"):
        s.sql("select * from postrider.publish_batch("
              f"array[{own}], array['a'], {arguments})")
    s.settle()
    mine = f"""where endpoint in (
        select id from postrider.endpoint where tenant = {own})"""
    s.sql(f"""select delivery_id, endpoint_id, state, due_at
              from postrider.delivery_status {mine} order by state""",
          role="none")
    s.sql(f"""select at, event, number, sent, final, outcome, status, node
              from postrider.any_attempt {mine} limit 1""", role="none")


def producers(s: Session) -> None:
    s.endpoint("a", uid="chosen")
    own = f"'{s.tenant}'"
    for arguments in ("array['1'], keys => array[18]", r"'{\\x31}'",
                      "array['1'::jsonb], keys => array['18']", "array['{']"):
        s.sql("select * from postrider.publish_many("
              f"array[{own}], array['a'], {arguments})")
    for endpoint in "chosen", "chosen", "missing":
        s.sql(f"select * from postrider.publish_to({own}, array['{endpoint}'], "
              f"'orders/create', '{{}}', key => '{endpoint}')")
    s.http("POST", "/v1/events",
           {"tenant": s.tenant, "type": "a", "id": "18", "payload": 1})
    s.sql("select postrider.ensure_tenant('ensured')")
    for arguments in "'ensured', 'Ensured'", "'ensured'", "'a b'":
        s.sql(f"select postrider.ensure_tenant({arguments})", role="none")
    s.http("GET", "/v1/tenants/ensured")
    s.settle()
    s.sql(f"""select f.delivery_id, f.endpoint_id, f.event, f.state, f.attempts
              from postrider.delivery_status as s,
                   postrider.delivery_status_of(s.delivery) as f
              where s.endpoint in (
                select id from postrider.endpoint where tenant = {own})""",
          role="none")
