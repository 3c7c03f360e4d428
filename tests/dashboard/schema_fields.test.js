// The list of fields that the event catalog makes from a JSON Schema.
import assert from "node:assert/strict";
import { test } from "node:test";
import { importSources } from "./source_modules.js";

const { propertiesOf } = await importSources("setup/catalogue/properties");

const repeat = (length, make) => Array.from({ length }, (_, n) => make(n));
const named = (count, schema) =>
  Object.fromEntries(repeat(count, (n) => [`field${n}`, schema]));
const fieldOf = (schema) => propertiesOf({ properties: { a: schema } }).rows[0];
const shared = { $ref: "#/$defs/shared" };

test("a value must be in every list that applies", () => {
  const allOf = [{ enum: ["a", "b", "c"] }, { enum: ["c", "b"] }];
  assert.deepEqual(fieldOf({ allOf }).values, ['"b"', '"c"']);
  const oneOf = [{ const: "a" }, { const: "d" }];
  assert.deepEqual(fieldOf({ ...allOf[0], oneOf }).values, ['"a"']);
});

test("null is among the values of a nullable field", () => {
  const { type, values } = fieldOf({
    anyOf: [{ const: "a" }, { type: "null" }],
  });
  assert.deepEqual([type, values], ["string or null", ['"a"', "null"]]);
});

test("every limit is shown, but one default", () => {
  const allOf = [{ minimum: 1, default: 6 }, { minimum: 5 }];
  assert.deepEqual(fieldOf({ allOf, default: 7 }).rules, [
    ["Minimum", "1"],
    ["Minimum", "5"],
    ["Default", "7"],
  ]);
});

test("a reference to itself ends", () => {
  const { rows, complete } = propertiesOf({
    properties: { parent: { $ref: "#" }, loop: shared },
    $defs: { shared: { allOf: [shared], oneOf: [shared, shared] } },
  });
  assert.deepEqual(
    rows.map(({ name }) => name),
    ["parent", "loop"],
  );
  assert.deepEqual(rows[0].rules, [["Same fields as", "the payload"]]);
  assert.ok(complete);
});

test("a long list of values can be shared by 300 fields", () => {
  const { rows, complete } = propertiesOf({
    properties: named(300, shared),
    $defs: { shared: { enum: repeat(250, (n) => `C${n}`) } },
  });
  assert.deepEqual([rows.length, rows[299].values.length], [300, 250]);
  assert.ok(complete);
});

for (const [keyword, value] of Object.entries({
  enum: repeat(2000, (n) => n),
  required: Object.keys(named(2000, {})),
  properties: named(2000, {}),
  anyOf: repeat(2000, () => true),
}))
  test(`references do not multiply the work on a large ${keyword}`, () => {
    let reads = 0;
    const counted = new Proxy(value, {
      get: (target, key) => (reads++, target[key]),
      getOwnPropertyDescriptor: (target, key) => (
        reads++,
        Reflect.getOwnPropertyDescriptor(target, key)
      ),
    });
    const { rows, complete } = propertiesOf({
      properties: { before: {}, many: { oneOf: repeat(2000, () => shared) } },
      $defs: { shared: { [keyword]: counted } },
    });
    assert.ok(reads < 1_000_000, `${reads} reads`);
    assert.deepEqual(
      rows.map(({ name }) => name),
      ["before"],
    );
    assert.equal(complete, false);
  });
