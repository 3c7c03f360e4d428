import { Check, Copy } from "lucide";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { formatCount } from "../lib/format";
import { indentJson } from "../lib/json";
import { Icon } from "./Icon";
import { toast } from "./Toast";

/** For plain HTTP and for frames, which may lack the clipboard API. */
function copyByCommand(text: string): boolean {
  const fill = (event: ClipboardEvent) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", fill);
  const copied = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  return copied;
}

export function CopyButton(props: { text: string; label: string }): VNode {
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    try {
      if (!copyByCommand(props.text))
        await navigator.clipboard.writeText(props.text);
      setCopied(true);
      setTimeout(() => setCopied(false), 1500);
    } catch {
      toast("The browser denied access to the clipboard.", "bad");
    }
  };
  const label = copied ? "Copied" : `Copy ${props.label}`;
  return (
    <button
      type="button"
      class="quiet copy"
      aria-label={label}
      title={label}
      onClick={() => void copy()}
    >
      <Icon of={copied ? Check : Copy} />
    </button>
  );
}

/** An id, URL or secret with a copy button. */
export function Copyable(props: { text: string; label: string }): VNode {
  return (
    <span class="copyable">
      <code>{props.text}</code>
      <CopyButton {...props} />
    </span>
  );
}

const maxShown = 300_000;
const maxHighlighted = 5000;

function highlight(text: string): (VNode | string)[] {
  const tokens = indentJson(text);
  if (!tokens) return [text];
  if (tokens.length > maxHighlighted)
    return [tokens.map((token) => token.text).join("")];
  return tokens.map(({ kind, text }) =>
    kind === "plain" ? text : <span class={`json-${kind}`}>{text}</span>,
  );
}

/** A block of untrusted text. JSON is indented unless `raw` is set. */
export function Code(props: {
  text: string;
  label: string;
  raw?: boolean;
}): VNode {
  const { text, label, raw } = props;
  const long = text.length > maxShown;
  const content = useMemo(
    () => (raw || long ? text.slice(0, maxShown) : highlight(text)),
    [text, raw, long],
  );
  return (
    <div class="code">
      <pre tabIndex={0} role="group" aria-label={label}>
        {content}
      </pre>
      <CopyButton text={text} label={label.toLowerCase()} />
      {long && (
        <p class="muted">
          Showing the first {formatCount(maxShown)} of{" "}
          {formatCount(text.length)} characters.
        </p>
      )}
    </div>
  );
}

export function Headers(props: {
  headers: Record<string, string>;
  label: string;
}): VNode {
  const lines = Object.entries(props.headers).map((pair) => pair.join(": "));
  return <Code raw text={lines.join("\n")} label={props.label} />;
}
