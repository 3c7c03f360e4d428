import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { Dialog } from "../components/Dialog";
import { Facts } from "../components/Layout";

function focusRow(step: number): void {
  const links = [...document.querySelectorAll<HTMLElement>("a.row-link")];
  const at = links.findIndex((link) => link === document.activeElement);
  links[at < 0 ? 0 : at + step]?.focus();
}

/** Handles the keyboard shortcuts and shows their help. */
export function Shortcuts(): VNode | null {
  const [help, setHelp] = useState(false);
  useLayoutEffect(() => {
    const actions: Record<string, (() => void) | undefined> = {
      "/": () => document.querySelector<HTMLElement>(".search input")?.focus(),
      j: () => focusRow(1),
      k: () => focusRow(-1),
      "?": () => setHelp(true),
    };
    const onKey = (event: KeyboardEvent) => {
      const action = actions[event.key];
      const target = event.target as Element;
      if (!action || event.ctrlKey || event.metaKey || event.altKey) return;
      if (target.closest("input, select, textarea, dialog")) return;
      event.preventDefault();
      action();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
  if (!help) return null;
  return (
    <Dialog title="Keyboard shortcuts" onClose={() => setHelp(false)}>
      <Facts
        items={[
          ["Search", <kbd>/</kbd>],
          ["Next row", <kbd>j</kbd>],
          ["Previous row", <kbd>k</kbd>],
          ["Open the row", <kbd>Enter</kbd>],
          ["Close a dialog", <kbd>Esc</kbd>],
        ]}
      />
    </Dialog>
  );
}
