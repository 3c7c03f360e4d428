// Turns a JSON Schema into a flat list of the payload's fields.
import { isSchema, type Schema } from "./references";
import { keyword, listOf, type Shape, ShapeReader } from "./shapes";

export interface Property {
  /** A path such as items[].price. */
  name: string;
  depth: number;
  type: string;
  required: boolean;
  deprecated: boolean;
  /** Markdown. */
  description: string;
  /** The allowed values as JSON, if they are listed. */
  values: string[];
  /** Limits, the default and recursion, each as a label and its value. */
  rules: [string, string][];
  /** Which alternative of a oneOf or anyOf has it, such as "in Card". */
  variant?: string;
}

const maxRows = 300;
const maxDepth = 8;
const maxText = 200;

const ruleLabels = {
  minimum: "Minimum",
  exclusiveMinimum: "Greater than",
  maximum: "Maximum",
  exclusiveMaximum: "Less than",
  multipleOf: "Multiple of",
  minLength: "Minimum length",
  maxLength: "Maximum length",
  minItems: "Minimum items",
  maxItems: "Maximum items",
  pattern: "Pattern",
  default: "Default",
};

const unique = <T>(values: T[]) => [...new Set(values)];
const shorten = (text: string) =>
  text.length > maxText ? `${text.slice(0, maxText)}…` : text;
const asJson = (value: unknown) => shorten(JSON.stringify(value));

function textOf(shape: Shape, name: string): string {
  const value = keyword(shape, name);
  return typeof value === "string" ? value : "";
}

/** What every part allows; empty if no list limits the value. */
function listedValues({ parts, alternatives }: Shape): unknown[] {
  const lists = parts.map((part) =>
    part.const === undefined ? listOf(part.enum) : [part.const],
  );
  const each = alternatives.map(valuesOf);
  if (each.every((values) => values.length)) lists.push(each.flat());
  const [first = [], ...others] = lists.filter((list) => list.length);
  return others.reduce((allowed, list) => {
    const texts = new Set(list.map((value) => JSON.stringify(value)));
    return allowed.filter((value) => texts.has(JSON.stringify(value)));
  }, first);
}

function valuesOf(shape: Shape): unknown[] {
  const values = listedValues(shape);
  return values.length && shape.nullable ? [...values, null] : values;
}

function typeOfValue(value: unknown): string {
  const json = JSON.stringify(value);
  // An exact number is an object here.
  if (/^[-\d]/.test(json)) return "number";
  return json === "null" ? json : Array.isArray(value) ? "array" : typeof value;
}

function membersOf({ parts }: Shape): Map<string, unknown[]> {
  const members = new Map<string, unknown[]>();
  for (const { properties } of parts)
    for (const [name, schema] of Object.entries(
      isSchema(properties) ? properties : {},
    ))
      members.set(name, [...(members.get(name) ?? []), schema]);
  return members;
}

const requiredOf = ({ parts }: Shape) =>
  new Set(parts.flatMap((part) => listOf(part.required)));

const itemsOf = ({ parts }: Shape) =>
  parts.map((part) => part.items).filter(isSchema);

/** The limits of all parts apply, but only one default does. */
function rulesOf({ parts }: Shape): [string, string][] {
  return Object.entries(ruleLabels).flatMap(([name, label]) => {
    const texts = parts
      .map((part) => part[name])
      .filter((value) => value !== undefined && value !== null)
      .map((value) =>
        name === "pattern" && typeof value === "string"
          ? shorten(value)
          : asJson(value),
      );
    const shown = name === "default" ? texts.slice(0, 1) : unique(texts);
    return shown.map((text): [string, string] => [label, text]);
  });
}

/** Where a field is. */
interface Place {
  name: string;
  depth: number;
  variant?: string;
}

class FieldReader {
  readonly rows: Property[] = [];
  /** The schemas of the current field's ancestors, with their names. */
  private readonly open = new Map<Schema, string>();

  constructor(private readonly shapes: ShapeReader) {}

  /** Adds the fields below a value of this shape. */
  visit(shape: Shape, place: Place): void {
    if (this.repeated(shape) !== undefined) return;
    const opened = shape.parts.filter((part) => !this.open.has(part));
    for (const part of opened) this.open.set(part, place.name);
    this.addFields(shape, place);
    for (const part of opened) this.open.delete(part);
  }

  private addFields(shape: Shape, place: Place): void {
    const inside = (name: string, depth = place.depth) => ({
      ...place,
      name,
      depth,
    });
    const field = (name: string) =>
      inside(place.name ? `${place.name}.${name}` : name, place.depth + 1);
    const required = requiredOf(shape);
    const members = membersOf(shape);
    for (const name of required)
      if (typeof name === "string" && !members.has(name) && !place.variant)
        members.set(name, []);
    for (const [name, schemas] of members)
      this.add(schemas, field(name), required.has(name));
    const rest = keyword(shape, "additionalProperties");
    if (isSchema(rest) && Object.keys(rest).length)
      this.add([rest], field("*"), false);
    const tuple = keyword(shape, "prefixItems") ?? keyword(shape, "items");
    for (const [index, item] of listOf(tuple).entries())
      this.add(
        [item],
        inside(`${place.name}[${index}]`, place.depth + 1),
        index < Number(keyword(shape, "minItems")),
      );
    if (itemsOf(shape).length && this.shapes.allows(place.name.length < 1000))
      this.visit(
        this.shapes.shapeOf(itemsOf(shape)),
        inside(`${place.name}[]`),
      );
    for (const [index, one] of shape.alternatives.entries())
      this.visit(one, {
        ...inside(place.name),
        variant: this.labelOf(one) ?? `in option ${index + 1}`,
      });
  }

  /** The name of the ancestor whose fields this value has again. */
  private repeated(shape: Shape): string | undefined {
    const { open } = this;
    const fields = shape.parts.filter(
      (part) => part.properties ?? part.items ?? part.oneOf ?? part.anyOf,
    );
    return fields.every((part) => open.has(part))
      ? fields[0] && open.get(fields[0])
      : undefined;
  }

  /** What tells an alternative from the others. */
  private labelOf(shape: Shape): string | undefined {
    for (const [name, schemas] of membersOf(shape)) {
      const values = valuesOf(this.shapes.shapeOf(schemas));
      if (values.length === 1)
        return `when ${shorten(name)} is ${asJson(values[0])}`;
    }
    const name = textOf(shape, "$ref").split(/[/#]/).at(-1);
    const title = textOf(shape, "title") || name;
    return title ? `in ${shorten(title)}` : undefined;
  }

  private typesOf(shape: Shape, nesting = 0): string[] {
    const declared = [keyword(shape, "type")].flat();
    let types = declared.filter((one) => typeof one === "string");
    if (!types.length)
      types = shape.alternatives.flatMap((one) => this.typesOf(one, nesting));
    if (!types.length) types = valuesOf(shape).map(typeOfValue);
    if (!types.length && keyword(shape, "properties")) types = ["object"];
    const items = itemsOf(shape);
    if (!types.length && items.length) types = ["array"];
    const format = shorten(textOf(shape, "format"));
    const inner =
      items.length && nesting < 2
        ? this.typesOf(this.shapes.shapeOf(items), nesting + 1)
        : [];
    const describe = (type: string) => {
      if (type === "array" && inner.length)
        return `array of ${inner.length > 1 ? `(${inner.join(" or ")})` : inner.join()}`;
      return format && type !== "null" ? `${type} (${format})` : type;
    };
    return unique([
      ...types.map(describe),
      ...(shape.nullable ? ["null"] : []),
    ]);
  }

  private add(schemas: unknown[], place: Place, required: boolean): void {
    if (schemas.includes(false)) return;
    if (
      !this.shapes.allows(this.rows.length < maxRows && place.depth <= maxDepth)
    )
      return;
    const shape = this.shapes.shapeOf(schemas);
    const items = this.shapes.shapeOf(itemsOf(shape));
    // Part of a list of types or values would pass for the whole.
    if (this.shapes.exhausted) return;
    const rules = rulesOf(shape);
    const ancestor = this.repeated(shape) ?? this.repeated(items);
    if (ancestor !== undefined)
      rules.unshift(["Same fields as", shorten(ancestor) || "the payload"]);
    this.rows.push({
      name: shorten(place.name),
      depth: place.depth,
      type: this.typesOf(shape).slice(0, 8).join(" or ") || "any",
      required,
      deprecated: keyword(shape, "deprecated") === true,
      description: textOf(shape, "description"),
      values: unique([...valuesOf(shape), ...valuesOf(items)].map(asJson)),
      rules,
      variant: place.variant,
    });
    this.visit(shape, place);
  }
}

/**
 * The first 300 fields, up to 8 levels deep. `complete` is false if a limit left
 * something out. Conditions such as `if` and `not` are left to the schema's text.
 */
export function propertiesOf(root: unknown): {
  rows: Property[];
  complete: boolean;
} {
  const shapes = new ShapeReader(root);
  const reader = new FieldReader(shapes);
  reader.visit(shapes.shapeOf([root]), { name: "", depth: 0 });
  return { rows: reader.rows, complete: shapes.complete };
}
