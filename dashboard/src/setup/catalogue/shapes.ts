// Collects the subschemas of a JSON Schema that apply to one value.
import { isSchema, resolverOf, type Schema } from "./references";

/** The subschemas that apply to one value, and its alternatives. */
export interface Shape {
  parts: Schema[];
  alternatives: Shape[];
  nullable: boolean;
}

const maxParts = 64;
/** Roughly in characters of JSON. A subschema counts each time it is used. */
const maxWork = 2_000_000;
const workPerSubschema = 20;

export const listOf = (value: unknown): unknown[] =>
  Array.isArray(value) ? value : [];

/** The first value that a part gives this keyword. */
export const keyword = ({ parts }: Shape, name: string): unknown =>
  parts.find((part) => Object.hasOwn(part, name))?.[name];

/** Their subschemas are counted when they are used. */
const subschemaLists = ["allOf", "oneOf", "anyOf", "prefixItems", "items"];
const uncounted = new Set([
  ...subschemaLists,
  "$defs",
  "definitions",
  "properties",
  "additionalProperties",
  "description",
  "examples",
]);

function workOf(schema: Schema): number {
  const own = Object.entries(schema).filter(([name]) => !uncounted.has(name));
  const names = isSchema(schema.properties)
    ? Object.keys(schema.properties)
    : [];
  const subschemas = subschemaLists.reduce(
    (count, name) => count + listOf(schema[name]).length,
    names.length,
  );
  return (
    (1 + subschemas) * workPerSubschema + JSON.stringify([own, names]).length
  );
}

/** Follows references and combinators, up to a limit for the whole schema. */
export class ShapeReader {
  /** False once a limit has left something out. */
  complete = true;
  private work = 0;
  private readonly resolve: (schema: Schema) => unknown;

  constructor(root: unknown) {
    this.resolve = resolverOf(root);
  }

  /** From then on, every shape is empty. */
  get exhausted(): boolean {
    return this.work > maxWork;
  }

  /** Notes if a limit leaves something out. */
  allows(withinLimit: boolean): boolean {
    const allowed = withinLimit && !this.exhausted;
    this.complete &&= allowed;
    return allowed;
  }

  shapeOf(schemas: unknown[], outer = new Set<Schema>()): Shape {
    const shape: Shape = { parts: [], alternatives: [], nullable: false };
    const seen = new Set(outer);
    const choices: unknown[][] = [];
    const add = (schema: unknown) => {
      if (!isSchema(schema) || seen.has(schema)) return;
      if (!this.exhausted) this.work += workOf(schema);
      if (!this.allows(seen.size < maxParts)) return;
      seen.add(schema);
      shape.parts.push(schema);
      add(this.resolve(schema));
      listOf(schema.allOf).forEach(add);
      for (const branches of [schema.oneOf, schema.anyOf].map(listOf)) {
        const others = branches.filter(
          (one) => !isSchema(one) || one.type !== "null",
        );
        shape.nullable ||= others.length < branches.length;
        if (others.length === 1) add(others[0]);
        else choices.push(others);
      }
    };
    schemas.forEach(add);
    for (const one of choices.flat())
      if (this.allows(true)) shape.alternatives.push(this.shapeOf([one], seen));
    return shape;
  }
}
