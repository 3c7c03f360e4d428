import { toast } from "../../components/Toast";

export interface Saved {
  warnings?: { pointer: string; detail: string }[];
}

/** With warnings, the message stays until it is dismissed. */
export function toastSaved(what: string, { warnings = [] }: Saved): void {
  const notes = warnings.map(
    ({ pointer, detail }) => ` Check ${pointer.slice(1)}: ${detail}.`,
  );
  const text = `The ${what} was saved.${notes.join("")}`;
  toast(text, notes.length ? "bad" : "good");
}
