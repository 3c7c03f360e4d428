// Prints zod.jsonl: schemas, and payloads with zod's verdicts.
// Run a copy in a folder that has zod 4 and zod-to-json-schema installed.
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { zodToJsonSchema } from "zod-to-json-schema";

function print(schema, model, payloads) {
  const passes = (payload) => model.safeParse(payload).success;
  const valid = payloads.filter(passes);
  const invalid = payloads.filter((payload) => !passes(payload));
  console.log(JSON.stringify({ schema, valid, invalid }));
}

function expression(zod) {
  const operand = zod.lazy(() => model);
  const model = zod.union([
    zod.number(),
    zod.object({ operator: zod.literal("abs"), of: operand }),
    zod.object({ operator: zod.literal("neg"), of: operand }),
  ]);
  return model;
}

const terms = [1, "a"].map((of) => ({ operator: "neg", of }));
const emails = ["a.b@example.com", ".a@example.com", "a..b@example.com"];
const emoji = ["😀", "👩‍🚀", "🇩🇪", "12", "😀a", ""];
const money = z.int().positive().meta({ id: "Money", unit: "cent" });

for (const [model, payloads] of [
  [z.email(), emails],
  [z.emoji(), emoji],
  [z.iso.duration(), ["P1W", "P1DT2.5S", "P", "P1DT", "P1Y1W"]],
  [z.hostname(), ["a.example.", "-a", "a".repeat(64), "a.".repeat(128)]],
  [z.iso.datetime(), ["2024-02-29T00:00:00Z", "2025-02-29T00:00:00Z"]],
  [z.cidrv6(), ["2001:db8::/32", "2001:db8::/129"]],
  [z.tuple([z.string()], money), [["a", 1], ["a", 0], [1]]],
  [z.record(z.enum(["net"]), money.max(9)), [{ net: 9 }, { net: 10 }, {}]],
  [expression(z), terms],
]) {
  for (const target of ["draft-2020-12", "draft-7"]) {
    print(z.toJSONSchema(model, { target }), model, payloads);
  }
}

for (const [model, payloads] of [
  [z3.string().email(), emails],
  [z3.string().emoji(), emoji],
  [z3.string().startsWith("é_"), ["é_1", "e_1"]],
  [expression(z3), terms],
]) {
  const options = { name: "Event", emailStrategy: "pattern:zod" };
  print(zodToJsonSchema(model, options), model, payloads);
}
