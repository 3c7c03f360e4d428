import { useState } from "preact/hooks";
import type { ApiError, FieldError } from "../../api/client";
import { useAction } from "../../api/resource";
import { sentence } from "../../components/States";
import { type Body, bodyOf, type Field, type Values } from "./fields";

export interface Form {
  /** The values when the form opened. */
  initial: Values;
  values: Values;
  set: (changes: Values) => void;
  /** Replaces `initial`, and the values that were never `set`. */
  rebase: (initial: Values) => void;
  /** The fields that these values call for. */
  fields: Field[];
  /** See bodyOf. */
  body: (empty?: null) => Body;
  submit: (work: () => Promise<unknown>) => void;
  busy: boolean;
  error?: ApiError;
  /** The parts of `error` that belong to a field, or with null to none. */
  messages: (field: Field | null) => string[];
}

/** The field that holds the pointer's value, or else the first one inside it. */
function ownerOf(pointer: string, fields: Field[]): Field | null {
  const inside = (inner: string, outer: string) =>
    `${inner}/`.startsWith(`${outer}/`);
  return (
    fields.find(({ name }) => inside(pointer, `/${name}`)) ??
    fields.find(({ name }) => pointer && inside(`/${name}`, pointer)) ??
    null
  );
}

function describe({ pointer, detail }: FieldError, field: Field | null) {
  const place = pointer.slice(field ? field.name.length + 1 : 0);
  if (!place) return sentence(detail);
  const index = Number(place.slice(1));
  return field?.kind === "list"
    ? `Item ${index + 1}: ${detail}`
    : `${field?.kind === "json" ? place : place.slice(1)}: ${detail}`;
}

/** `start` is read once, so a refresh of the page keeps what was typed. */
export function useForm(
  start: Values,
  fieldsOf: (values: Values, set: Form["set"]) => Field[],
): Form {
  const [initial, rebase] = useState(start);
  const [edits, setEdits] = useState<Values>({});
  const values = { ...initial, ...edits };
  const [submitted, setSubmitted] = useState(initial);
  const { run, busy, error } = useAction();
  const set = (changes: Values) => setEdits((old) => ({ ...old, ...changes }));
  const fields = fieldsOf(values, set);
  return {
    initial,
    values,
    set,
    rebase,
    fields,
    busy,
    error,
    body: (empty) => bodyOf(fields, values, empty),
    submit(work) {
      setSubmitted(values);
      void run(work);
    },
    messages: (field) =>
      field && values[field.name] !== submitted[field.name]
        ? []
        : (error?.errors ?? [])
            .filter(({ pointer }) => ownerOf(pointer, fields) === field)
            .map((one) => describe(one, field)),
  };
}
