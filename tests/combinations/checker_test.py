"""Each rule fires on a small history, and allows the documented exception."""
import base64
import math
import unittest

from checker import check
from delivery_rules import traits_of
from observations import (Attempt, Audit, Call, Counts, Credential, Delivery,
                          Event, Item, Login, Observations, Report, Request,
                          Row, SourceCounts, Version)
from settings import BYSTANDER, RESILIENT

SETTINGS = {
    "url": "http://127.0.0.1/a.0", "target": None, "types": ["*"],
    "filter": None, "ordering": "fifo", "ordering_key": "endpoint",
    "gap_timeout_seconds": 0, "order_group": None, "commit_order": False,
    "stream_sequence": False, "format": "raw", "batch": None, "headers": {},
    "retry": "100ms attempts=3", "retry_statuses": None, "signature": "v1",
    "http2": True, "auth": None, "client_certificate": None,
    "method": "POST", "template": None,
    "health_policy": "default", "max_in_flight": 32,
    "success_statuses": None, "retry_any_error": False, "ca_certificate": None}
REPLAY = {"kind": "replay", "state": "done", "done": 1}


class HistoryCase(unittest.TestCase):
    def setUp(self):
        self.seen = Observations("t", transitions={"a": []})
        self.endpoint()

    def endpoint(self, name="a", **fields):
        self.seen.versions[name] = [Version(0, 0, SETTINGS | fields)]

    def patch(self, at, **fields):
        versions = self.seen.versions["a"]
        versions.append(Version(at, at + 0.1, versions[-1].settings | fields))

    def call(self, at, action, subject="", **more):
        self.seen.calls.append(
            Call(action, at, at + 0.1, endpoint="a", subject=subject, **more))

    def publish(self, at, endpoint="a", takes=0.1, **fields):
        number = len(self.seen.events)
        name = f"e{number}"
        self.seen.events[name] = Event(name, b"{}", id=name, began=at,
                                       ended=at + takes, **fields)
        delivery = Delivery(str(number), name, endpoint, "queued", 0)
        self.seen.deliveries.append(delivery)
        return delivery

    def arrive(self, at, *deliveries, status=200, number=None):
        endpoint = deliveries[0].endpoint
        traits = traits_of(self.seen.versions[endpoint][0].settings)
        request = Request(
            endpoint,
            [Item(one.id, int(one.id), number, b"{}") for one in deliveries],
            int(at), at, at + 0.1, status, traits | {"http2": False})
        self.seen.requests.append(request)
        return request

    def record(self, at, delivery, status=200, **more):
        delivery.state = "succeeded" if status == 200 else "failed"
        delivery.attempt_count += 1
        delivery.attempts.append(Attempt(
            at, delivery.state, status, final=status == 200 or "reason" in more,
            **more))

    def send(self, at, delivery, status=200, number=None, **more):
        self.record(at + 0.2, delivery, status, **more)
        return self.arrive(at, delivery, status=status, number=number)

    def end(self, at, delivery, reason):
        delivery.state = "cancelled"
        delivery.attempts.append(
            Attempt(at, "cancelled", None, sent=False, reason=reason))

    def expect(self, *rules):
        self.assertEqual({found.rule for found in check(self.seen)}, set(rules))


class PayloadRules(HistoryCase):
    def expire(self, at):
        self.seen.expired_payloads["e0"] = at

    def store_until(self, at):
        self.seen.stored_payloads, self.seen.payloads_read_at = ["e0"], at

    def test_tenant_replaces_installation_and_event_only_shortens(self):
        self.send(2, self.publish(1, payload_lifetime="1h"))
        self.expire(30)
        self.expect("payload-early")
        self.call(0, "reload_all", detail="3s")
        self.expect()
        self.call(10, "set_lifetime", detail="1h")
        self.expect("payload-early")
        self.seen.events["e0"].payload_lifetime = "delivered"
        self.expect()

    def test_no_lifetime_at_the_time(self):
        self.send(2, self.publish(1))
        self.call(40, "set_lifetime", detail="delivered")
        self.expire(30)
        self.expect("payload-early")
        self.expire(41)
        self.expect()

    def test_unfinished_delivery_needs_it(self):
        self.send(20, self.publish(1, payload_lifetime="1s"))
        self.expire(5)
        self.expect("payload-needed")
        self.expire(21)
        self.expect()

    def test_dead_letter_needs_it_unless_replayed_or_deleted(self):
        self.send(2, self.publish(1, payload_lifetime="1s"), 400,
                  reason="rejected")
        self.expire(30)
        self.expect("payload-needed")
        self.call(10, "delete")
        self.expect()
        self.seen.calls.clear()
        self.seen.deliveries.append(Delivery("1", "e0", "a", "queued", 0))
        self.seen.operations.append(REPLAY)
        self.send(10, self.seen.deliveries[-1])
        self.expect()

    def test_kept_longer_the_later_it_was_delivered(self):
        self.send(50, self.publish(1))
        self.store_until(150)
        self.expect()
        self.call(0, "set_lifetime", detail="delivered")
        self.expect("payload-kept")
        self.store_until(120)
        self.expect()

    def test_dead_letter_keeps_it(self):
        self.send(2, self.publish(1, payload_lifetime="1s"), 400,
                  reason="rejected")
        self.store_until(150)
        self.expect()
        self.call(10, "delete")
        self.expect("payload-kept")


class DeliveryRules(HistoryCase):
    def test_lost_unless_filtered_out(self):
        self.publish(1)
        self.seen.deliveries.clear()
        self.expect("lost")
        self.endpoint(filter={"payload": {"key": ["b"]}})
        self.expect()

    def test_stuck(self):
        self.publish(1)
        self.expect("stuck")

    def test_unsubscribed_delivery_needs_a_replay(self):
        self.endpoint(types=["user.*"])
        self.send(2, self.publish(1))
        self.expect("unexpected")
        self.seen.operations.append(REPLAY)
        self.expect()

    def test_rolled_back_event(self):
        self.send(2, self.publish(1))
        self.seen.events.clear()
        self.expect("unexpected")

    def test_changed_payload(self):
        self.send(2, self.publish(1)).items[0].payload = b"{ }"
        self.expect("corrupt")

    def test_wrong_signature(self):
        self.send(2, self.publish(1)).is_authentic = False
        self.expect("corrupt")

    def test_early(self):
        self.send(2, self.publish(1, deliver_at=3))
        self.expect("early")

    def test_expired_unless_retried(self):
        delivery = self.publish(1, expires_at=2)
        self.send(5, delivery)
        self.expect("expired")
        self.call(3, "retry", delivery.id)
        self.expect()

    def test_slow_request_is_not_expired(self):
        self.send(9, self.publish(1, expires_at=2)).signed = 1
        self.expect()

    def test_erased_payload_in_another_attempt(self):
        encoded = base64.b64encode(b"\0<e0>\n").decode()
        for excerpt in "<e0>", f'"data_base64":"{encoded}"':
            self.setUp()
            self.send(2, self.publish(1))
            self.send(4, self.publish(3), excerpt=excerpt)
            self.expect()
            self.call(5, "erase", "e0", status=204)
            self.expect("erased")

    def test_erased_payload_is_served(self):
        self.call(1, "read_erased", "e0")
        self.expect("erased")

    def test_change_binds_later_events(self):
        self.patch(2, url="http://127.0.0.1/a.1")
        self.send(3, self.publish(1))
        self.expect()
        self.send(4, self.publish(3))
        self.expect("stale-settings")

    def test_change_binds_later_retries(self):
        delivery = self.publish(1)
        self.send(2, delivery, 400, reason="rejected")
        self.patch(3, format="envelope")
        self.call(4, "retry", delivery.id, detail="failed")
        self.send(5, delivery)
        self.expect("stale-settings")

    def test_sent_while_paused(self):
        self.call(1, "pause")
        self.send(4, self.publish(2))
        self.expect("sent-while-stopped")
        self.call(3, "resume")
        self.expect()

    def test_a_draining_endpoint_gets_nothing_new_and_loses_nothing(self):
        last = self.publish(1)
        self.call(2, "drain")
        self.send(4, last)
        self.expect()
        self.send(5, self.publish(3))
        self.expect("unexpected")
        self.setUp()
        self.call(2, "drain")
        self.end(3, self.publish(1), "endpoint_deleted")
        self.expect("false-reason")

    def test_only_a_draining_endpoint_may_vanish_and_it_must(self):
        self.call(2, "pause", status=404)
        self.expect("api-error")
        self.call(1, "drain")
        self.expect()
        self.seen.draining.add("a")
        self.expect("stuck")

    def test_a_filter_finds_no_field_in_a_gzip_payload(self):
        self.endpoint(filter={"payload": {"key": ["a"]}})
        self.send(2, self.publish(1, source="gzip"))
        self.expect("unexpected")

    def test_api_error(self):
        self.call(1, "cancel", "0", status=409)
        self.expect()
        self.call(2, "cancel", "0", status=500)
        self.expect("api-error")


class HistoryRules(HistoryCase):
    def test_invented_success(self):
        self.record(2, self.publish(1))
        self.expect("invented")

    def test_delivered_but_recorded_as_cancelled(self):
        delivery = self.publish(1)
        self.arrive(2, delivery)
        self.call(2, "disable")
        self.end(3, delivery, "endpoint_disabled")
        self.expect("unrecorded")

    def test_duplicate_unless_a_node_crashed_then(self):
        delivery = self.publish(1)
        self.arrive(2, delivery)
        self.send(9, delivery)
        self.seen.crashes = [60]
        self.expect("duplicate")
        self.seen.crashes = [3]
        self.expect()

    def test_recorded_timeout_explains_one_duplicate(self):
        delivery = self.publish(1)
        self.arrive(2, delivery)
        self.record(4, delivery, None, error="timeout_response")
        self.send(5, delivery)
        self.expect()
        self.arrive(6, delivery)
        self.expect("duplicate")

    def test_a_broken_body_does_not_explain_a_duplicate(self):
        delivery = self.publish(1)
        self.arrive(2, delivery)
        self.record(4, delivery, None, error="connection_reset")
        self.send(5, delivery)
        self.expect()
        for request in self.seen.requests:
            request.is_direct = True
        self.expect("duplicate")

    def test_only_a_failed_batch_is_split(self):
        self.endpoint(batch={"max_events": 2})
        first, second = self.publish(1), self.publish(2)
        batch = self.arrive(3, first, second, status=500)
        self.send(6, first)
        self.send(7, second)
        self.expect("unrecorded")
        self.seen.splits = [("a", 3.2)]
        self.expect()
        batch.status = 200
        self.expect("duplicate")
        self.seen.splits = [("a", 5.5)]
        self.expect()

    def test_wrong_attempt_count(self):
        delivery = self.publish(1)
        self.send(2, delivery)
        delivery.attempt_count = 0
        self.expect("inconsistent")

    def test_reopened_without_a_retry(self):
        delivery = self.publish(1)
        self.send(2, delivery, 400, reason="rejected")
        self.send(4, delivery)
        self.expect("reopened")

    def test_every_reason_needs_its_cause(self):
        for reason in ("withdrawn", "payload_erased", "endpoint_deleted",
                       "endpoint_disabled", "shed", "expired", "exhausted",
                       "rejected", "redirected", "gone", "crashed"):
            with self.subTest(reason):
                self.setUp()
                self.end(2, self.publish(1), reason)
                self.expect("false-reason")

    def test_cancelled_although_published_after_enable(self):
        self.call(1, "disable")
        self.call(3, "enable")
        self.end(5, self.publish(2), "endpoint_disabled")
        self.expect()
        self.end(5, self.publish(4), "endpoint_disabled")
        self.expect("false-reason")

    def test_evicted_only_beyond_the_limit_of_a_paused_endpoint(self):
        self.seen.paused_max = 1
        self.call(1, "pause")
        self.end(3, self.publish(2), "evicted")
        self.expect("false-reason")
        self.call(4, "resume")
        self.send(5, self.publish(2.5))
        self.expect()
        self.seen.calls.clear()
        self.expect("false-reason")

    def test_sent_after_cancel(self):
        for status, at, rules in ((200, 3, ["sent-after-cancel"]), (202, 3, []),
                                  (202, 30, ["sent-after-cancel"])):
            self.setUp()
            self.send(at, self.publish(1))
            self.call(2, "cancel", "0", status=status)
            self.expect(*rules)

    def test_ignored_retry(self):
        self.send(2, self.publish(1), 400, reason="rejected")
        self.call(3, "retry", "0", detail="failed")
        self.expect("retry-ignored")


class LimitRules(HistoryCase):
    def test_attempts_are_bounded(self):
        delivery = self.publish(1)
        for at in 2, 3, 4:
            self.send(at, delivery, 500)
        self.send(5, delivery)
        self.expect("extra-attempt")
        self.call(4.5, "retry", delivery.id)
        self.expect()

    def test_only_a_fixed_probe_skips_the_backoff(self):
        delivery = self.publish(1)
        self.send(2, delivery, 500)
        self.send(6, delivery)
        self.endpoint(retry="5s 1h jitter=20% max_age=7200s")
        self.expect()
        self.endpoint(retry="5s")
        self.expect("early-retry")
        self.endpoint(retry="5s", health_policy="fixed")
        self.expect()

    def test_concurrency(self):
        self.send(3, self.publish(1)).answered = 5
        self.send(4, self.publish(2))
        for limit, rules in (2, []), (1, ["concurrency"]):
            self.endpoint(ordering="none", max_in_flight=limit)
            self.expect(*rules)


class OrderRules(HistoryCase):
    def swap(self, first, second):
        self.send(5, second)
        self.send(6, first)

    def test_order_within_a_stream(self):
        self.swap(self.publish(1), self.publish(2, key="b"))
        self.expect("order")
        for fields in {"ordering": "none"}, {"ordering_key": "event"}:
            self.endpoint(**fields)
            self.expect()

    def test_concurrent_transactions_need_commit_order(self):
        self.swap(self.publish(1, takes=3), self.publish(2))
        self.expect()
        self.endpoint(commit_order=True)
        self.expect("order")

    def test_only_one_source_orders_what_it_has_not_read_yet(self):
        for other, rules in ("outbox", []), ("queue", ["order"]):
            self.setUp()
            self.swap(self.publish(1, takes=3, source="queue"),
                      self.publish(2, source=other))
            self.expect(*rules)

    def test_scheduled_delivery_blocks_nothing(self):
        self.swap(self.publish(1, deliver_at=3), self.publish(2))
        self.seen.requests[-1].items[0].sequence = 2
        self.expect()

    def test_order_within_a_batch(self):
        self.endpoint(batch={"max_events": 2})
        first, second = self.publish(1), self.publish(2)
        self.arrive(3, second, first)
        self.record(4, first)
        self.record(4, second)
        self.expect("order")

    def test_only_a_fifo_group_passes_a_paused_member(self):
        self.endpoint("b")
        self.swap(self.publish(1, type="a"), self.publish(2, "b", type="b"))
        self.call(0.5, "pause")
        self.call(5.5, "resume")
        for ordering, rules in ("fifo", []), ("strict", ["order"]):
            for name in "ab":
                self.endpoint(name, types=[name], order_group="g",
                              ordering=ordering)
            self.expect(*rules)

    def test_a_fifo_group_waits_for_a_resumed_member(self):
        for name in "ab":
            self.endpoint(name, types=[name], order_group="g")
        self.call(0.2, "pause")
        self.call(0.5, "resume")
        self.swap(self.publish(1, type="a"), self.publish(2, "b", type="b"))
        self.expect("order")

    def pass_member(self, at):
        """`b` passes `a` in their fifo group."""
        self.endpoint("b", types=["b"], order_group="g")
        first = self.publish(at, type="a")
        self.send(at + 2, self.publish(at + 1, "b", type="b"))
        self.send(at + 3, first)

    def test_a_fifo_group_passes_a_new_member_only_during_its_pause(self):
        self.endpoint(types=["a"])
        self.patch(1, order_group="g")
        self.pass_member(5)
        self.expect()
        self.pass_member(10)
        self.expect("order")

    def test_a_fifo_group_passes_a_failing_member_until_it_succeeds(self):
        self.endpoint(types=["a"], order_group="g")
        throttled = self.publish(1, type="a")
        self.send(2, throttled, 429)
        self.pass_member(3)
        self.send(7, throttled)
        self.expect()
        self.pass_member(10)
        self.expect("order")

    def test_a_fifo_group_passes_a_member_that_waits_for_the_proxy(self):
        self.endpoint(types=["a"], order_group="g")
        self.seen.calls += [Call("break_proxy", 1, 1.1),
                            Call("repair_proxy", 4, 4.1)]
        self.pass_member(3)
        self.expect()
        self.pass_member(10)
        self.expect("order")

    def test_a_nack_can_open_the_circuit_before_it_is_recorded(self):
        self.endpoint(types=["a"], order_group="g")
        nacked = self.publish(1, type="a")
        self.arrive(4, nacked, status="broker")
        self.pass_member(3)
        self.record(5.1, nacked, None, error="broker_nack")
        self.send(7, nacked)
        self.expect()
        self.pass_member(10)
        self.expect("order")

    def test_a_rejection_excuses_a_member_only_with_retry_statuses(self):
        self.endpoint(types=["a"], order_group="g")
        rejected = self.publish(1, type="a")
        self.send(2, rejected, 422)
        self.pass_member(3)
        self.send(7, rejected)
        self.expect("order")
        for statuses in "4xx", "400-599,!401":
            self.endpoint(types=["a"], order_group="g", retry_statuses=statuses)
            self.expect()

    def test_two_requests_in_flight(self):
        self.send(3, self.publish(1)).answered = 5
        self.send(4, self.publish(2))
        self.expect("overlap")

    def test_a_request_that_timed_out_is_not_in_flight(self):
        slow = self.publish(1)
        self.arrive(3, slow).answered = 5
        slow.attempts.append(Attempt(3.5, "failed", None, reason="exhausted",
                                     error="timeout_response"))
        slow.attempt_count = 1
        self.send(4, self.publish(2))
        self.call(6, "reset", slow.id, detail="failed")
        self.send(7, slow)
        self.expect()

    def test_strict_waits_until_the_gap_timeout(self):
        first, second = self.publish(1), self.publish(2)
        self.send(3, first, 500)
        self.swap(first, second)
        self.expect()
        for gap, rules in (0, ["strict-order"]), (2, []), (9, ["strict-order"]):
            self.endpoint(ordering="strict", gap_timeout_seconds=gap)
            self.expect(*rules)

    def test_falling_sequence(self):
        self.send(3, self.publish(1)).items[0].sequence = 9
        self.send(4, self.publish(2))
        self.expect("sequence")

    def test_stream_sequences(self):
        for numbers, *rules in (([1, 2],), ([2, 1], "stream-sequence"),
                                ([1, 1], "stream-sequence", "number-reused"),
                                ([1, 3], "number-skipped"),
                                ([1, None], "unnumbered")):
            self.setUp()
            self.endpoint(stream_sequence=True)
            for at, number in enumerate(numbers, 1):
                self.send(at + 1, self.publish(at), number=number)
            self.expect(*rules)

    def test_retry_keeps_its_number(self):
        self.endpoint(stream_sequence=True)
        delivery = self.publish(1)
        self.send(2, delivery, 500, number=1)
        self.send(3, delivery, number=2)
        self.expect("renumbered")


class SourceRules(HistoryCase):
    def setUp(self):
        super().setUp()
        self.first = self.publish(1, source="write_back")
        self.seen.sourced["row"] = self.seen.events["e0"]
        self.seen.event_ids["row"] = ["e0"]

    def another(self, endpoint):
        """A further delivery of the row: a replay, if `endpoint` has one."""
        if endpoint in self.seen.versions:
            self.seen.operations.append(REPLAY)
        else:
            self.endpoint(endpoint)
        delivery = Delivery(str(len(self.seen.deliveries)), "e0", endpoint,
                            "queued", 0)
        self.seen.deliveries.append(delivery)
        return delivery

    def expect_only(self, state, *others):
        """Every other state of the row breaks the rule."""
        for row in (Row("row"), Row("row", 9), Row("row", None, True),
                    Row("row", 9, True)):
            self.seen.rows = [row]
            self.expect(*others, *["write-back"] * (row.state != state))

    def test_exactly_one_event(self):
        self.send(2, self.first)
        for ids, *rules in ((["e0"],), ([], "lost"),
                            (["e0", "x"], "republished")):
            self.seen.event_ids["row"] = ids
            self.expect(*rules)

    def test_marked_once_every_endpoint_has_accepted(self):
        self.send(2, self.first)
        second = self.another("b")
        self.seen.rows = [Row("row", 9)]
        self.expect("stuck", "write-back")
        self.send(3, second)
        self.expect_only("marked")

    def test_marked_without_a_subscriber(self):
        self.endpoint(types=["user.*"])
        self.seen.deliveries.clear()
        self.expect_only("marked")

    def test_failed_until_a_replay_succeeds(self):
        self.send(2, self.another("b"))
        self.send(2, self.first, 400, reason="rejected")
        self.expect_only("failed")
        self.send(4, self.another("a"))
        self.expect_only("marked")

    def test_a_deleted_endpoint_is_ignored_if_another_accepted(self):
        self.call(2, "delete")
        self.end(3, self.first, "endpoint_deleted")
        self.expect_only("failed")
        self.send(4, self.another("b"))
        self.expect_only("marked")

    def test_marked_before_the_last_endpoint_accepted(self):
        self.send(2, self.first)
        second = self.another("b")
        self.send(3, second, 500)
        self.send(5, second)
        for at, *rules in (4, "marked-early"), (6,):
            self.seen.rows = [Row("row", at)]
            self.expect(*rules)

    def test_a_reset_row_reopens_its_delivery(self):
        self.send(2, self.first, 400, reason="rejected")
        self.send(4, self.first)
        self.expect("reopened")
        self.seen.calls.append(Call("reset_row", 3, math.inf, subject="e0"))
        self.expect()


class SqsRules(HistoryCase):
    def setUp(self):
        super().setUp()
        self.endpoint(url="sqs+http://127.0.0.1/1/shared")

    def test_only_the_tenants_own_credentials(self):
        for credential in (Credential("other", "sqs", 9),
                           Credential("t", "sts", 9), None):
            self.seen.logins = [Login("t", "sqs", 1, credential)]
            self.expect("wrong-credentials")

    def test_expired_credentials(self):
        for at, *rules in (8,), (9, "expired-credentials"):
            self.seen.logins = [
                Login("t", "sqs", at, Credential("t", "sqs", 9))]
            self.expect(*rules)

    def test_only_sqs_rejects_and_only_a_large_event(self):
        self.record(2, self.publish(1), None, error="broker_rejected",
                    reason="rejected")
        self.expect("false-reason")
        self.seen.events["e0"].payload *= 2**20
        self.expect()
        self.endpoint()
        self.expect("false-reason")

    def test_only_rabbitmq_messages_may_be_seen_late(self):
        for published, arrived in (1, 3.8), (2, 3.2):
            delivery = self.publish(published)
            self.arrive(arrived, delivery, status="broker").is_direct = True
            self.record(4, delivery)
            delivery.attempts[0].status = None
        self.expect("order")
        self.seen.requests[0].is_direct = False
        self.expect()


class ReceiverRules(HistoryCase):
    def block(self, since, until):
        self.seen.calls += [Call("block", since, since + 0.1),
                            Call("unblock", until, until + 0.1)]

    def test_a_listed_status_is_a_success_and_no_other(self):
        delivery = self.publish(1)
        self.send(2, delivery, 302, reason="redirected")
        self.expect()
        self.endpoint(success_statuses="2xx,302", retry_statuses="300-599")
        self.expect("misjudged", "false-reason")
        delivery.state = "succeeded"
        delivery.attempts = [Attempt(2.2, status=302)]
        self.expect()
        self.endpoint()
        self.expect("misjudged")

    def test_a_retried_status_is_no_rejection(self):
        self.send(2, self.publish(1), 405, reason="rejected")
        for statuses, *rules in (
                (None,), ("!500",), ("4xx,!405",), ("400-", "false-reason"),
                (RESILIENT["retry_statuses"], "false-reason")):
            self.endpoint(retry_statuses=statuses)
            self.expect(*rules)

    def test_a_blocked_address_ends_a_delivery_unless_it_is_retried(self):
        self.record(3, self.publish(1), None, error="address_blocked",
                    reason="blocked_address")
        self.expect("false-reason")
        self.block(2, 4)
        self.expect()
        self.endpoint(retry_any_error=True)
        self.expect("false-reason")

    def test_a_template_failure_ends_a_delivery_unless_it_is_retried(self):
        self.record(2, self.publish(1, is_json=False), None,
                    error="template_failure", reason="unusable")
        self.endpoint(template={"set": {}})
        self.expect()
        self.endpoint(template={"set": {}}, retry_any_error=True)
        self.expect("false-reason")

    def test_a_private_ca_needs_the_endpoints_own_trust(self):
        self.endpoint(ca_certificate="PEM")
        self.send(4, self.publish(3)).origin = "private"
        self.expect()
        self.patch(1, ca_certificate=None)
        self.expect("untrusted")

    def test_only_a_resolving_proxy_may_reach_a_blocked_address(self):
        request = self.send(3, self.publish(1))
        request.origin = "blockable"
        self.expect()
        self.block(2, 4)
        self.expect("sent-while-blocked")
        request.is_proxied, self.seen.proxied_origins = True, {"blockable"}
        self.expect("sent-while-blocked")
        self.seen.proxy_resolves = True
        self.expect()

    def test_the_proxy_is_used_for_all_but_no_proxy(self):
        request = self.send(2, self.publish(1))
        request.origin, self.seen.proxied_origins = "http", {"http"}
        self.expect("wrong-route")
        request.is_proxied = True
        self.expect()
        self.seen.proxied_origins = set()
        self.expect("wrong-route")


class ProblemRules(HistoryCase):
    def setUp(self):
        super().setUp()
        self.seen.health["a"] = {"state": "healthy", "paused": False}

    def report(self, cause="", during=()):
        self.seen.reports = [Report(at, {"a": cause} if at in during else {})
                             for at in range(60)]

    def test_a_long_wait_is_reported_within_30_s(self):
        self.send(45, self.publish(1))
        for during, *rules in ((), "unreported"), ([40], "unreported"), (
                [5], "unreported"), ([25],):
            self.report("rate", during)
            self.expect(*rules)

    def test_a_dead_letter_is_reported_unless_enabling_follows(self):
        self.send(2, self.publish(1), 400, reason="rejected")
        self.report("dead_letters", [5])
        self.expect()
        self.report()
        self.expect("unreported")
        self.call(3, "enable")
        self.expect()

    def test_a_problem_clears_after_a_success(self):
        self.send(2, self.publish(1), 400, reason="rejected")
        self.report("dead_letters", range(3, 60))
        self.expect()
        self.send(5, self.publish(4))
        self.expect("false-alarm")

    def test_a_problem_is_acknowledged_only_between_the_calls(self):
        self.seen.reports = [Report(at, {}, acknowledged={"a"} if at == 9
                                    else set()) for at in range(12)]
        self.expect("false-acknowledgement")
        self.call(5, "acknowledge")
        self.expect()
        self.call(7, "unacknowledge")
        self.expect("false-acknowledgement")


class ProxyFailure(HistoryCase):
    def setUp(self):
        super().setUp()
        self.endpoint(description=BYSTANDER)
        self.seen.calls.append(Call("break_proxy", 1, 1.1))
        self.report("platform_proxy", "platform")

    def report(self, cause, fault):
        self.seen.reports = [Report(3, {"a": cause}, {"a": fault}),
                             Report(9, {})]

    def test_no_condition_blames_the_receiver(self):
        self.expect()
        for cause, fault in ("backoff", "receiver"), ("circuit_open", None):
            self.report(cause, fault)
            self.expect("misblamed")

    def test_it_is_one_problem_if_a_delivery_waited(self):
        repair = Call("repair_proxy", 7, 7.1, detail=0)
        self.seen.calls.append(repair)
        self.expect()
        self.send(8, self.publish(2))
        for repair.detail, *rules in (0, "unreported"), (2, "unreported"), (1,):
            self.expect(*rules)

    def test_no_incident_opens(self):
        self.seen.incidents = {"a"}
        self.expect("misblamed")

    def test_no_endpoint_is_suspended_or_disabled(self):
        for state in "suspended", "disabled":
            self.seen.transitions["a"] = [(4, state)]
            self.expect("misblamed")

    def test_the_runner_does_not_excuse_a_suspension_by_ending_it(self):
        self.seen.transitions["a"] = [(4, "suspended")]
        self.call(8, "enable")
        self.expect("misblamed")

    def test_a_timeout_excuses_the_blame(self):
        self.report("errors", "receiver")
        delivery = self.publish(1)
        self.record(3, delivery, None, error="timeout")
        self.send(4, delivery)
        self.expect()


class MissedRules(HistoryCase):
    def setUp(self):
        super().setUp()
        self.send(2, self.publish(1))
        self.missed = self.publish(3)
        self.send(4, self.missed, 400, reason="rejected")
        self.seen.stored_payloads = list(self.seen.events)

    def counts(self, count, **others):
        return Counts({"a": {"condition": count, "live": count} | others},
                      {"tenant": count})

    def audit(self, count, *sent, after=0, **others):
        requests = [Request("a", [Item(one.id)], 50, 50) for one in sent]
        self.seen.audit = Audit(self.counts(count, **others),
                                self.counts(after), requests=requests)

    def test_every_count_is_what_the_receiver_lacks(self):
        self.audit(1, self.missed)
        self.expect()
        for count, live in (0, 0), (2, 2), (1, 0):
            self.audit(count, self.missed, live=live)
            self.expect("miscounted")

    def test_a_waiting_retry_counts(self):
        for count, *rules in (1, "miscounted"), (2,), (3, "miscounted"):
            self.seen.waiting = self.counts(count), {"a": {"d1", "d2"}}
            self.expect(*rules)

    def test_a_source_counts_its_unpublished_rows(self):
        for listed, *rules in (0, "miscounted"), (3,):
            self.seen.source_counts = [
                SourceCounts("outbox", 3, {"condition": 3, "list": listed})]
            self.expect(*rules)

    def test_the_sums_are_those_of_the_endpoints(self):
        self.audit(1, self.missed)
        self.seen.audit.before.sums["overview"] = 0
        self.expect("miscounted")

    def test_a_lower_bound_may_be_too_low_but_not_too_high(self):
        for count, *rules in (0,), (2, "miscounted"):
            self.audit(count, self.missed)
            self.seen.audit.before.capped = {"a"}
            self.expect(*rules)

    def test_a_recovery_sends_exactly_those_and_leaves_no_count(self):
        self.audit(1)
        self.expect("misrecovered")
        self.audit(1, *self.seen.deliveries)
        self.expect("misrecovered")
        self.audit(1, self.missed, after=1)
        self.expect("miscounted")

    def test_only_what_ended_before_a_dismissal_is_dismissed(self):
        self.audit(1, self.missed)
        self.call(5, "dismiss", detail=4)
        self.expect()
        self.call(6, "dismiss", detail=6)
        self.expect("miscounted", "misrecovered")
        self.audit(0)
        self.expect()

    def test_dismissing_a_tenant_may_pass_an_endpoint_without_a_count(self):
        self.call(6, "maybe_dismiss", detail=6)
        for audit in (0,), (1, self.missed):
            self.audit(*audit)
            self.expect()

    def test_what_cannot_be_sent_or_was_cancelled_is_not_missed(self):
        self.send(6, self.publish(5, expires_at=9), 400, reason="rejected")
        cancelled = self.publish(7)
        self.call(8, "cancel", cancelled.id)
        self.end(8, cancelled, "withdrawn")
        self.seen.stored_payloads = list(self.seen.events)
        self.audit(1, self.missed)
        self.expect()
        self.seen.stored_payloads.remove(self.missed.event)
        self.expect("miscounted", "misrecovered")

    def test_an_event_whose_response_was_lost_may_count(self):
        self.endpoint(retry="100ms attempts=1")
        unsure = self.publish(5)
        self.arrive(6, unsure)
        self.record(9, unsure, None, error="timeout", reason="exhausted")
        self.seen.stored_payloads.append(unsure.event)
        self.audit(1, self.missed)
        self.expect()
        self.audit(2, self.missed, unsure)
        self.expect()


if __name__ == "__main__":
    unittest.main()
