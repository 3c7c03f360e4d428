import type { VNode } from "preact";
import { Notice } from "../../components/States";
import { humanize, plural } from "../../lib/format";
import type { Field, Values } from "../form/fields";

function shown(field: Field | undefined, value = ""): string {
  if (field?.kind === "check") return value ? "on" : "off";
  // Its own field has the whole text.
  const isLong = field?.kind === "json" || field?.name === "ca_certificate";
  if (isLong && value.length > 100)
    return `${value.replace(/\s+/g, " ").slice(0, 60)}…`;
  return field?.options?.[value] ?? (value || "not set");
}

/** The settings that saving changes because another profile was chosen. */
export function ProfileChanges(props: {
  fields: Field[];
  stored: Values;
  /** What the new profile makes of `stored`. */
  switched: Values;
  /** `switched` with the user's edits, which take precedence. */
  values: Values;
}): VNode {
  const { fields, stored, switched, values } = props;
  const differs = (name: string, other: Values) =>
    (stored[name] ?? "") !== (other[name] ?? "");
  const changed = Object.keys({ ...stored, ...switched }).filter(
    (name) => differs(name, switched) && differs(name, values),
  );
  if (!changed.length)
    return (
      <Notice tone="info" role="status">
        Switching the profile changes no other setting.
      </Notice>
    );
  return (
    <Notice
      tone="warn"
      role="status"
      title={`Switching the profile changes ${plural(changed.length, "setting")}`}
    >
      <table class="changes">
        <caption class="visually-hidden">Changed settings</caption>
        <thead>
          <tr>
            <th scope="col">Setting</th>
            <th scope="col">Now</th>
            <th scope="col">After saving</th>
          </tr>
        </thead>
        <tbody>
          {changed.map((name) => {
            const field = fields.find((one) => one.name === name);
            return (
              <tr key={name}>
                <td>{field?.label ?? humanize(name.replace("/", " "))}</td>
                <td>{shown(field, stored[name])}</td>
                <td>{shown(field, values[name])}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </Notice>
  );
}
