import type { ComponentChildren, VNode } from "preact";

export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** "main" takes the spare width; "actions" hides the title. */
  kind?: "main" | "number" | "actions";
}

export interface TableProps<T> {
  /** For screen readers. */
  caption: string;
  /** False entries are skipped, for conditional columns. */
  columns: (Column<T> | false)[];
  rows: T[];
  rowKey: (row: T) => string;
  /** Links the first cell, and makes the whole row clickable. */
  rowHref?: (row: T) => string;
}

function followRowLink(event: MouseEvent): void {
  const target = event.target as Element;
  if (target.closest("a, button, dialog, summary, input")) return;
  if (getSelection()?.type === "Range") return;
  target.closest("tr")?.querySelector<HTMLElement>("a.row-link")?.click();
}

export function Table<T>(props: TableProps<T>): VNode {
  const { rowHref } = props;
  const columns = props.columns.filter((column) => column !== false);
  const cell = (row: T, column: Column<T>, index: number) => (
    <td key={column.title} class={column.kind} data-label={column.title}>
      {index === 0 && rowHref ? (
        <a class="row-link" href={rowHref(row)}>
          {column.cell(row)}
        </a>
      ) : (
        column.cell(row)
      )}
    </td>
  );
  return (
    <div class="table">
      <table class={rowHref && "linked"}>
        <caption class="visually-hidden">{props.caption}</caption>
        <thead>
          <tr>
            {columns.map(({ title, kind }) => (
              <th key={title} scope="col" class={kind}>
                <span
                  class={kind === "actions" ? "visually-hidden" : undefined}
                >
                  {title}
                </span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody onClick={followRowLink}>
          {props.rows.map((row) => (
            <tr key={props.rowKey(row)}>
              {columns.map((column, index) => cell(row, column, index))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A cell's main text with a second, smaller line. */
export function TwoLines(props: {
  first: ComponentChildren;
  second?: ComponentChildren;
}): VNode {
  return (
    <span class="two-lines">
      <span>{props.first}</span>
      {props.second && <small>{props.second}</small>}
    </span>
  );
}
