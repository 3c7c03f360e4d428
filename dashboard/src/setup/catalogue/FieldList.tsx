import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { Badge } from "../../components/Badge";
import { Card } from "../../components/Layout";
import { formatCount } from "../../lib/format";
import { Markdown } from "./Markdown";
import { type Property, propertiesOf } from "./properties";

const maxValues = 40;
const maxDescription = 2000;
const maxIndent = 4;
/** Parsing can take quadratic time, so later descriptions stay plain text. */
const maxMarkdown = 40_000;

function Values({ values }: { values: string[] }): VNode {
  return (
    <p class="field-rule">
      {values.length === 1 ? "Always" : "One of"}{" "}
      {values.slice(0, maxValues).map((value) => (
        <>
          <code>{value}</code>{" "}
        </>
      ))}
      {values.length > maxValues &&
        `and ${formatCount(values.length - maxValues)} more`}
    </p>
  );
}

function Field(props: { row: Property; plain: boolean }): VNode {
  const { row, plain } = props;
  const description = row.description.slice(0, maxDescription);
  return (
    <li class={`level-${Math.min(row.depth, maxIndent)}`}>
      <div class="field-name">
        <code>{row.name}</code>
        <span class="muted">{row.type}</span>
        {row.required && <span class="required">required</span>}
        {row.deprecated && <Badge tone="warn">Deprecated</Badge>}
      </div>
      {row.variant && <p class="field-rule">Only {row.variant}</p>}
      {description && <Markdown text={description} plain={plain} />}
      {row.values.length > 0 && <Values values={row.values} />}
      {row.rules.length > 0 && (
        <p class="field-rule">
          {row.rules.map(([label, value]) => (
            <>
              {label} <code>{value}</code>{" "}
            </>
          ))}
        </p>
      )}
    </li>
  );
}

/** The fields that a JSON Schema describes; nothing if it names none. */
export function FieldList({ schema }: { schema: unknown }): VNode | null {
  const { rows, complete } = useMemo(() => propertiesOf(schema), [schema]);
  if (!rows.length) return null;
  let length = 0;
  const fields = rows.map((row) => {
    length += Math.min(row.description.length, maxDescription);
    return <Field row={row} plain={length > maxMarkdown} />;
  });
  return (
    <Card flush title="Fields">
      <ul class="field-list" aria-label="Fields">
        {fields}
      </ul>
      {!complete && (
        <p class="list-note muted">
          This list is incomplete. The JSON Schema has every field.
        </p>
      )}
    </Card>
  );
}
