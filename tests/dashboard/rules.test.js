// Seeded property and fuzz tests of the dashboard's pure functions.
import assert from "node:assert/strict";
import { test } from "node:test";
import { importSources } from "./source_modules.js";

const lib = await importSources(
  "lib/brand",
  "lib/format",
  "lib/json",
  "lib/origins",
  "lib/subscriptions",
  "setup/endpoints/model",
);

let state = Number(process.env.POSTRIDER_SEED ?? 1) % 2147483646 || 1;
const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
const pick = (values) => values[below(values.length)];
const repeat = (count, make) => Array.from({ length: count }, make);
const indent = (text) =>
  lib
    .indentJson(text)
    ?.map((token) => token.text)
    .join("");

const strings = [
  '""',
  '"a b"',
  '"\\""',
  '"\\\\"',
  '"{[,:]}"',
  '"\\u00e9 é\u2028"',
];
const scalars = [
  ...strings,
  "true",
  "null",
  "-0",
  "1.50",
  "1E+400",
  "9007199254740993",
];

function tokens(depth) {
  if (depth === 0 || below(3) === 0) return [pick(scalars)];
  const object = below(2) === 0;
  const members = repeat(below(4), (_, n) => [
    ...(n ? [","] : []),
    ...(object ? [pick(strings), ":"] : []),
    ...tokens(depth - 1),
  ]).flat();
  return object ? ["{", ...members, "}"] : ["[", ...members, "]"];
}

test("indenting JSON changes nothing but the space between tokens", () => {
  for (let round = 0; round < 2000; round++) {
    const given = tokens(4);
    const text = given
      .map((token) => token + pick(["", " ", "\r\n\t"]))
      .join("");
    assert.deepEqual(
      lib.indentJson(text).map((token) => token.text.trim()),
      given,
    );
  }
  assert.equal(
    indent('{"a":[1,{}],"a":[]}'),
    '{\n  "a": [\n    1,\n    {}\n  ],\n  "a": []\n}',
  );
});

test("damaged JSON is either refused or keeps its value", () => {
  let refused = 0;
  for (let round = 0; round < 20_000; round++) {
    const characters = [...tokens(3).join("")];
    characters.splice(
      below(characters.length),
      below(2),
      pick([...'"\\{],: \0e']),
    );
    const text = characters.join("");
    const result = indent(text);
    if (result !== undefined)
      assert.deepEqual(JSON.parse(result), JSON.parse(text));
    else {
      assert.throws(() => JSON.parse(text));
      refused++;
    }
  }
  assert.ok(refused > 0 && refused < 20_000);
});

test("deep nesting does not grow the output quadratically", () => {
  const text = "[".repeat(3000) + "]".repeat(3000);
  assert.ok(indent(text).length < text.length * 70);
});

test("any brand colour becomes readable in both themes", () => {
  assert.equal(Math.round(lib.contrast("#000000", "#ffffff")), 21);
  for (let round = 0; round < 2000; round++) {
    const color = `#${below(1 << 24)
      .toString(16)
      .padStart(6, "0")}`;
    for (const background of ["#eef0f4", "#232733"]) {
      const result = lib.readableOn(background, color);
      assert.ok(lib.contrast(result, background) >= 4.5, color);
      if (lib.contrast(color, background) >= 4.5) assert.equal(result, color);
    }
  }
});

test("figures are rounded without misleading", () => {
  assert.equal(lib.formatPercent(0.99999), "99.9%");
  assert.deepEqual(
    [0.9996, 9.96, 59.6, 3599.6, 90_000].map(lib.formatSeconds),
    ["1 s", "10 s", "1 min", "1 h", "1 d 1 h"],
  );
  assert.deepEqual([-90, 0.2, 7300].map(lib.formatRelative), [
    "1 min ago",
    "now",
    "in 2 h",
  ]);
});

test("a subscription is unknown exactly if it matches no type", () => {
  const name = () =>
    repeat(1 + below(3), () => pick(["a", "ab", "b"])).join(pick([..."./:"]));
  for (let round = 0; round < 2000; round++) {
    const catalogue = repeat(1 + below(4), name);
    const matches = (one) =>
      catalogue.some((type) =>
        one.endsWith("*") ? type.startsWith(one.slice(0, -1)) : type === one,
      );
    const subscribed = name() + pick(["", "", ".*", "/*"]);
    const [found] = lib.unknownTypes([subscribed, "*"], catalogue);
    assert.equal(found?.name, matches(subscribed) ? undefined : subscribed);
    if (found?.nearest) assert.ok(matches(found.nearest));
  }
  assert.deepEqual(
    lib
      .unknownTypes(
        ["order.payed", "Order.Paid", "order", "user.created"],
        ["order.placed", "order.paid"],
      )
      .map(({ nearest }) => nearest),
    ["order.paid", "order.paid", "order.*", undefined],
  );
  assert.deepEqual(lib.unknownTypes(["order.payed"], []), []);
});

test("messages are addressed only to listed origins", () => {
  const listed = lib.frameAncestors(
    "default-src 'none'; frame-ancestors https://a.test https://*.b.test:8443",
  );
  for (const parent of ["https://a.test", "https://x.y.b.test:8443"])
    assert.deepEqual(lib.messageTargets(listed, parent), [parent]);
  for (const parent of [
    undefined,
    "null",
    "https://a.test.c.test",
    "https://b.test:8443",
    "https://xb.test:8443",
    "https://x.b.test",
    "http://x.b.test:8443",
  ])
    assert.deepEqual(lib.messageTargets(listed, parent), ["https://a.test"]);
  for (const policy of ["", "frame-ancestors 'none'", "frame-ancestors *"])
    assert.deepEqual(lib.frameAncestors(policy), []);
});

test("only a URL that starts with a host gets a scheme", () => {
  for (const typed of [
    "example.com",
    "münchen.example:8443/a",
    "127.0.0.1/a",
    "[::1]:8443",
    "example.com/?next=https://a.test",
  ])
    assert.equal(lib.completeUrl(typed, "http"), `https://${typed}`);
  for (const typed of ["example/a.php", "/a", "https:/a.test", "me@a.test"])
    assert.equal(lib.completeUrl(typed, "http"), null, typed);
  assert.equal(lib.completeUrl("http://orders/a", "http"), "http://orders/a");
  assert.equal(lib.completeUrl("rabbit/shop", "amqp"), "amqp://rabbit/shop");
});
