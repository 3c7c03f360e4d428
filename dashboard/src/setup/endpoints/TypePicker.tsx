import type { VNode } from "preact";
import { useEventTypes } from "../catalogue/types";
import { splitList } from "../form/fields";

/** Toggles the catalogue's types in a comma-separated list. */
export function TypePicker(props: {
  value: string;
  set: (value: string) => void;
}): VNode | null {
  const types = useEventTypes();
  if (!types.length) return null;
  const chosen = splitList(props.value);
  const toggle = (name: string) => {
    const others = chosen.filter((one) => one !== name && one !== "*");
    if (chosen.includes(name)) props.set(others.join(", "));
    else props.set(name === "*" ? name : [...others, name].join(", "));
  };
  return (
    <div class="chips" role="group" aria-label="Known types">
      {[{ name: "*", description: undefined }, ...types].map((type) => (
        <button
          key={type.name}
          type="button"
          class="small"
          title={type.description}
          aria-pressed={chosen.includes(type.name)}
          onClick={() => toggle(type.name)}
        >
          {type.name === "*" ? "All events" : type.name}
        </button>
      ))}
    </div>
  );
}
