"""TLS, SASL and SSRF protection of Kafka endpoints."""
import ssl
import unittest
from concurrent.futures import ThreadPoolExecutor

from broker_case import BrokerCase
from harness import TLS_CERT, TLS_KEY
from kafka_front import PASSWORD, USER, Front
from kafka_mock import MockCluster, records

LOGIN = {"type": "basic", "username": USER, "password": PASSWORD}


class KafkaSecurity(BrokerCase):
    settings = ("guard.brokers=127.0.0.0/31,127.0.0.3/32",)

    def setUp(self):
        super().setUp()
        self.cluster = self.enterContext(MockCluster())
        self.cluster.call("topic_create", self.name, 1, 1)

    def front(self, **options):
        return self.enterContext(Front(self.cluster, **options))

    def through(self, front, **fields):
        return self.endpoint(**{"url": f"{front.origin}/{self.name}"} | fields)

    def assert_errors(self, *cases):
        """Each case is a front, fields, an error and a part of its detail."""
        endpoints = [self.through(front, connect_timeout_seconds=2,
                                  timeout_seconds=2, **fields)
                     for front, fields, *_ in cases]
        with ThreadPoolExecutor(len(cases)) as pool:
            results = list(pool.map(self.probe, endpoints))
        self.assertEqual([error for error, _ in results],
                         [case[2] for case in cases], results)
        for (_, detail), case in zip(results, cases):
            self.assertIn(case[3], detail)
            self.assertNotRegex(detail, r"s3cret|127\.0")
        self.assertNotRegex(self.api.log.read_text(), "s3cret|rdkafka|FAIL")

    def test_each_sasl_mechanism_logs_in(self):
        for mechanism in "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512":
            front = self.front(tls=mechanism != "SCRAM-SHA-256",
                               mechanism=mechanism)
            chosen = {} if mechanism == "PLAIN" else {
                "sasl_mechanism": mechanism}
            self.through(front, auth=LOGIN, target=chosen)
        self.send(1)
        self.wait_for("succeeded", 3)
        for record in records(self.cluster.servers, self.name):
            self.assertNotIn("authorization", record["headers"])

    def test_failed_login_is_named_and_shares_no_producer(self):
        front = self.front(mechanism="PLAIN")
        good = self.through(front, auth=LOGIN, connect_timeout_seconds=2,
                            timeout_seconds=2)
        self.assertEqual(self.probe(good)[0], "succeeded")
        self.assert_errors(
            (front, {"auth": LOGIN | {"password": "not s3cret"}}, "broker_auth",
             "SASL authentication failed"),
            (front, {"auth": LOGIN,
                     "target": {"sasl_mechanism": "SCRAM-SHA-512"}},
             "broker_auth", "does not accept this SASL mechanism"),
            (front, {}, "connection_reset", "SASL"))

    def test_client_certificate_and_host_name_are_checked(self):
        mutual = self.front(tls=True)
        mutual.tls.verify_mode = ssl.CERT_REQUIRED
        identity = {"certificate": TLS_CERT.read_text(),
                    "key": TLS_KEY.read_text()}
        self.assertEqual(
            self.probe(self.through(mutual, client_certificate=identity))[0],
            "succeeded")
        plain = f"kafkas://{self.cluster.servers}/{self.name}"
        self.assert_errors(
            (mutual, {}, "tls_failure", "client certificate"),
            (self.front(tls=True, host="127.0.0.3"), {}, "tls_certificate",
             "another host"),
            (mutual, {"url": plain}, "tls_failure", "may not use TLS"))

    def test_bootstrap_and_advertised_addresses_are_checked(self):
        trap = self.front(host="127.0.0.2")
        redirecting, to_api = self.front(), self.front()
        redirecting.advertised = [trap.server_address]
        to_api.advertised = [("127.0.0.1", self.api.port)]
        direct = self.through(to_api, connect_timeout_seconds=1)
        self.force_url(f"{trap.origin}/{self.name}")
        self.assertEqual(self.probe(direct), ("address_blocked", "loopback"))
        self.assert_errors((redirecting, {}, "address_blocked", "loopback"),
                           (to_api, {}, "address_blocked", "denied"))
        self.assertEqual(trap.connections, 0)

    def test_advertised_name_that_cannot_resolve_is_named(self):
        front = self.front()
        front.advertised = [("no..name", 9092)]  # fails without a DNS query
        self.assert_errors((front, {}, "dns_failure", "advertised"))


class KafkaOwnCa(BrokerCase):
    settings = (*BrokerCase.settings, "http.ca_file=")

    def test_it_is_trusted_for_that_endpoint_alone(self):
        cluster = self.enterContext(MockCluster())
        cluster.call("topic_create", self.name, 1, 1)
        front = self.enterContext(Front(cluster, tls=True))
        for ca, result in ((TLS_CERT.read_text(), "succeeded"),
                           (None, "tls_certificate")):
            made = self.endpoint(url=f"{front.origin}/{self.name}",
                                 ca_certificate=ca, timeout_seconds=2,
                                 connect_timeout_seconds=2)
            self.assertEqual(self.probe(made)[0], result)


if __name__ == "__main__":
    unittest.main()
