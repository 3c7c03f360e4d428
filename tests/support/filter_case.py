"""A node whose endpoints are paused, so that their deliveries can be read."""
import json
import uuid

from harness import poll_equal, receiver, sql
from node_case import NodeCase


class FilterCase(NodeCase):
    url: str

    @classmethod
    def setUpClass(cls) -> None:
        origin, _ = cls.enterClassContext(receiver({"/": 503}))
        cls.url = origin + "/"
        super().setUpClass()

    def endpoint_body(self, **fields: object) -> dict[str, object]:
        return {"tenant": self.tenant, "types": ["*"], "url": self.url,
                **fields}

    def endpoint(self, uid: str, pattern: object) -> str:
        made = self.api.call("POST", "/v1/endpoints",
                             self.endpoint_body(uid=uid, filter=pattern))
        self.api.call("POST", f"/v1/endpoints/{made['id']}/pause", {})
        return str(made["id"])

    def publish(self, payload: bytes, kind: str = "event") -> set[str]:
        """Publishes in SQL, alone and in a batch; returns the receivers."""
        single, batch = uuid.uuid4().hex, uuid.uuid4().hex
        sql(self.db, """
            select postrider.publish(%s, 'a.b', %s, %s, %s,
                                     content_type => 'text/plain');
            select postrider.publish_batch(
              array[%s], '{a.b}', array[%s], array[%s], array[%s],
              content_types => '{text/plain}')""",
            self.tenant, payload, single, kind,
            self.tenant, payload, batch, kind)
        routed = self.routed()
        self.assertEqual(routed[single], routed[batch])
        return set(routed[single])

    def results(self, pattern: object, payloads: list[object]) -> list[bool]:
        """Whether a saved filter on the payload lets each of them through."""
        made = self.api.call("POST", "/v1/endpoints", self.endpoint_body(
            types=["none"], filter={"payload": pattern}, uid=uuid.uuid4().hex))
        values = [json.dumps(one) for one in payloads], self.tenant, made["uid"]
        rows = sql(self.db, """
            select postrider.filtered_out(array[id], array[filter_predicate],
                     'a', null, convert_to(payload, 'UTF8'), null, null) = '{}'
            from postrider.endpoint,
                 unnest(%s::text[]) with ordinality as given(payload, n)
            where tenant = %s and uid = %s and deleted_at is null
            order by n""", *values)
        return [row[0] for row in rows]

    def routed(self) -> dict[str, list[str]]:
        """The uids of the endpoints with a delivery, by event key."""
        # On a busy machine, publishing leaves some filters for later.
        poll_equal(lambda: sql(self.db, "select postrider.has_deferred(%s)",
                               self.tenant), [(False,)])
        return dict(sql(self.db, """
            with d as materialized (select event, endpoint
                                    from postrider.delivery),
                 v as materialized (select id, key from postrider.event
                                    where tenant = %s)
            select v.key, array(select e.uid from d
                                join postrider.endpoint e on e.id = d.endpoint
                                where d.event = v.id order by 1)
            from v""", self.tenant))
