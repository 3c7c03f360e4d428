"""Which client address the node uses behind reverse proxies."""
import unittest

from proxy_case import CLIENT, PROXY, ProxyCase


class TrustedProxies(ProxyCase):
    def test_header_forms(self):
        for forwarded, address in [
                ([], PROXY), ([""], PROXY), (["unknown"], PROXY),
                (["192.0.2.1"], "192.0.2.1"),
                (["192.0.2.1:51234"], "192.0.2.1"),
                (["::ffff:192.0.2.1"], "192.0.2.1"),
                (["192.0.2.66, 192.0.2.1,10.1.1.1 ,\tfd00::1,"], "192.0.2.1"),
                (["192.0.2.66", "192.0.2.1", "172.16.0.1"], "192.0.2.1"),
                (['"<junk>, 192.0.2.1'], "192.0.2.1"),
                (["192.0.2.66, unix:, 10.1.1.1"], "10.1.1.1"),
                (["192.0.2.66, 192.0.2.1:http"], PROXY),
                (["10.2.2.2, 10.1.1.1"], "10.2.2.2"),
                (["2001:DB8:0::1"], "2001:db8::1"),
                (["[2001:db8::1]"], "2001:db8::1"),
                (['"[2001:db8::1]:443"'], "2001:db8::1"),
                (["2001:db8::1:51234"], "2001:db8::1"),
                (["fe80::1%eth0"], "fe80::1")]:
            with self.subTest(forwarded):
                self.assertEqual(self.audited(self.connect(), forwarded),
                                 address)

    def test_an_untrusted_peer_cannot_choose_its_address(self):
        self.assertEqual(self.audited(self.connect(CLIENT), ["192.0.2.1"]),
                         CLIENT)

    def test_bad_keys_are_throttled_per_client_network(self):
        connection = self.connect()
        self.assertIn(429, (
            self.create_tenant(connection, [f"2001:db8:1::{n:x}"], "wrong")
            for n in range(1000)))
        self.assertEqual(
            self.create_tenant(connection, ["2001:db8:2::1"], "wrong"), 401)

    def test_a_proxy_is_exempt_from_the_connection_limit(self):
        for _ in range(9):
            self.assertEqual(self.create_tenant(self.connect(), []), 201)
        for _ in range(8):
            self.create_tenant(self.connect("127.0.0.8"), [])
        extra = self.connect("127.0.0.8")
        extra.connect()
        self.assertIn(b" 503 ", extra.sock.recv(100))


if __name__ == "__main__":
    unittest.main()
