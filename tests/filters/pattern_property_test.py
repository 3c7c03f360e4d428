"""Random patterns route random events as a direct reading of the rules does."""
import json
import random
import re
import unittest

from filter_case import FilterCase
from harness import sql

KEYS = ["a", "b", 'c"\\']
TEXTS = ["", "DE", "de", "DEU", "a.b", "aXb", "1", "x\ny", "(é$", "*"]
SCALARS = TEXTS + [0, 1, 1.0, -2, 2.5, 10**20, 10**20 + 1, True, False, None]
NUMBERS = [-2, 0, 1, 2.5, 10**20]


def is_number(value):
    return type(value) in (int, float)


def equal(a, b):
    return a == b and (type(a) is type(b) or is_number(a) and is_number(b))


def holds(condition, value):
    if not isinstance(condition, dict):
        return equal(condition, value)
    (name, operand), = condition.items()
    if name == "exists":
        return operand
    if name == "anything-but":
        excluded = operand if isinstance(operand, list) else [operand]
        return not any(holds(one, value) for one in excluded)
    if name == "numeric":
        return is_number(value) and all(
            {"=": value == n, "<": value < n, "<=": value <= n,
             ">": value > n, ">=": value >= n}[sign]
            for sign, n in zip(operand[::2], operand[1::2]))
    if not isinstance(value, str):
        return False
    if name == "wildcard":
        return bool(re.fullmatch(
            ".*".join(map(re.escape, operand.split("*"))), value, re.S))
    return {"prefix": value.startswith(operand),
            "suffix": value.endswith(operand),
            "equals-ignore-case": value.lower() == operand.lower()}[name]


def matches(pattern, parents):
    """`parents` are the objects found at the pattern's path."""
    for name, wanted in pattern.items():
        if name == "$or":
            found = any(matches(one, parents) for one in wanted)
        else:
            values = [item for parent in parents if name in parent
                      for item in (parent[name] if type(parent[name]) is list
                                   else [parent[name]])]
            objects = [one for one in values if isinstance(one, dict)]
            leaves = [one for one in values if not isinstance(one, dict)]
            if isinstance(wanted, list):
                found = (any(holds(c, v) for c in wanted for v in leaves)
                         or not leaves and {"exists": False} in wanted)
            elif len(wanted) > 1 and not matches(wanted, []):
                found = any(matches(wanted, [one]) for one in objects)
            else:
                found = matches(wanted, objects)
        if not found:
            return False
    return True


def random_condition(rng):
    low, high = sorted(rng.sample(NUMBERS, 2))
    return rng.choice([
        rng.choice(SCALARS), rng.choice(SCALARS),
        {"exists": rng.random() < 0.5},
        {rng.choice(["prefix", "suffix", "equals-ignore-case"]):
         rng.choice(TEXTS + ["D", "E", ".b"])},
        {"wildcard": rng.choice(["D*", "*E", "x*y", "a.*", "(*$"])},
        {"numeric": [rng.choice(["=", "<", "<=", ">", ">="]), low]},
        {"numeric": [">", low, "<=", high]},
        {"anything-but": rng.choice([
            rng.choice(SCALARS), rng.sample(SCALARS, 3),
            {"prefix": "D"}, {"suffix": "b"}])}])


def random_pattern(rng, depth):
    pattern = {}
    for name in rng.sample(KEYS + ["$or"] * (depth > 0), rng.choice([1, 1, 2])):
        if name == "$or":
            pattern[name] = [random_pattern(rng, depth - 1) for _ in range(2)]
        elif depth > 0 and rng.random() < 0.5:
            pattern[name] = random_pattern(rng, depth - 1)
        else:
            pattern[name] = [random_condition(rng)
                             for _ in range(rng.randint(1, 3))]
    return pattern


def random_object(rng, depth):
    def item():
        if depth > 0 and rng.random() < 0.5:
            return random_object(rng, depth - 1)
        return rng.choice(SCALARS)
    return {name: item() if rng.random() < 0.5
            else [item() for _ in range(rng.randint(0, 4))]
            for name in KEYS if rng.random() < 0.8}


class PatternPropertyTest(FilterCase):
    def test_every_way_of_publishing_agrees_with_the_rules(self):
        rng = random.Random(22)
        patterns = {f"p{i:03}": {"payload": random_pattern(rng, 2)}
                    for i in range(120)}
        for uid, pattern in patterns.items():
            self.endpoint(uid, pattern)
        payloads = {f"e{i}": random_object(rng, 2) for i in range(90)}
        keys = list(payloads)
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": "a", "id": key,
             "payload": payloads[key]} for key in keys[:30]])
        for i, key in enumerate(keys[30:]):
            # Padding selects the path for large payloads.
            sql(self.db, "select postrider.publish(%s, 'a', %s, %s)",
                self.tenant, json.dumps(payloads[key]) + " " * (i % 2 * 20000),
                key)
        routed = self.routed()
        for key, payload in payloads.items():
            for uid, pattern in patterns.items():
                self.assertEqual(
                    uid in routed[key],
                    matches(pattern, [{"payload": payload}]),
                    f"{json.dumps(pattern)} on {json.dumps(payload)}")
        share = sum(map(len, routed.values())) / len(keys) / len(patterns)
        self.assertTrue(0.1 < share < 0.9, share)


if __name__ == "__main__":
    unittest.main()
