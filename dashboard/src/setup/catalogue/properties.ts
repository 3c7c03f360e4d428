export interface Property {
  /** A path such as items[].price. */
  name: string;
  type: string;
  required: boolean;
  description: string;
}

const maxRows = 200;
const maxDepth = 5;

const asObject = (value: unknown) =>
  (typeof value === "object" && value ? value : {}) as Record<string, unknown>;
const asList = (value: unknown): unknown[] => [value].flat();
const words = (value: unknown) =>
  asList(value).filter((one) => typeof one === "string");

/**
 * The first 200 properties that a JSON Schema declares in place, up to five
 * levels deep. References and combinators are left to the schema's own text.
 */
export function propertiesOf(root: unknown): Property[] {
  const rows: Property[] = [];
  const visit = (schema: unknown, prefix: string, depth: number) => {
    if (depth > maxDepth) return;
    const { properties, required, items } = asObject(schema);
    if (items) visit(items, `${prefix}[]`, depth + 1);
    for (const [key, value] of Object.entries(asObject(properties))) {
      if (rows.length === maxRows) return;
      const name = prefix ? `${prefix}.${key}` : key;
      const { type, description } = asObject(value);
      rows.push({
        name,
        type: words(type).join(" or ") || "See the schema",
        required: asList(required).includes(key),
        description: words(description).join(),
      });
      visit(value, name, depth + 1);
    }
  };
  visit(root, "", 1);
  return rows;
}
