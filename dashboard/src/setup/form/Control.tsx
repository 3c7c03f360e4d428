import type { VNode } from "preact";
import { useId } from "preact/hooks";
import type { Field } from "./fields";
import type { Form } from "./useForm";

interface Props {
  form: Form;
  field: Field;
}

/** How the API shows a stored credential. */
export const mask = "********";

function Input(props: Props & { id: string; invalid: boolean }): VNode {
  const { form, field, id } = props;
  const value = form.values[field.name] ?? "";
  const set = (text: string) => form.set({ [field.name]: text });
  const common = {
    id,
    "aria-invalid": props.invalid,
    "aria-required": field.required,
    "aria-describedby": `${id}-about`,
  };
  const text = {
    ...common,
    value,
    placeholder: field.placeholder,
    spellcheck: false,
    autocapitalize: "off" as const,
    onInput: (event: { currentTarget: { value: string } }) =>
      set(event.currentTarget.value),
  };
  if (field.options)
    return (
      <select
        {...common}
        value={value}
        onChange={(event) => set(event.currentTarget.value)}
      >
        {!Object.hasOwn(field.options, value) && (
          <option value={value}>{value}</option>
        )}
        {Object.entries(field.options).map(([option, label]) => (
          <option key={option} value={option}>
            {label}
          </option>
        ))}
      </select>
    );
  switch (field.kind) {
    case "check":
      return (
        <input
          {...common}
          type="checkbox"
          checked={value === "true"}
          onChange={(event) => set(event.currentTarget.checked ? "true" : "")}
        />
      );
    case "prose":
      return <textarea {...text} rows={2} />;
    case "json":
    case "lines": {
      const lines = field.half ? 0 : value.split("\n").length;
      const rows = Math.min(Math.max(lines, 4), 18);
      return <textarea {...text} class="mono" rows={rows} />;
    }
    case "secret":
      return (
        <input
          {...text}
          type="password"
          autocomplete="new-password"
          onFocus={(event) => value === mask && event.currentTarget.select()}
        />
      );
  }
  return (
    <>
      <input
        {...text}
        autocomplete="off"
        inputMode={field.kind === "number" ? "decimal" : undefined}
        list={field.suggestions && `${id}-list`}
      />
      {field.suggestions && (
        <datalist id={`${id}-list`}>
          {field.suggestions.map((one) => (
            <option key={one} value={one} />
          ))}
        </datalist>
      )}
    </>
  );
}

function Cards({ form, field }: Props): VNode {
  const group = useId();
  return (
    <fieldset class="field">
      <legend>{field.label}</legend>
      <div class="option-cards">
        {Object.entries(field.options ?? {}).map(([option, label]) => (
          <label key={option}>
            <input
              type="radio"
              name={group}
              checked={form.values[field.name] === option}
              onChange={() => form.set({ [field.name]: option })}
            />
            {label}
          </label>
        ))}
      </div>
    </fieldset>
  );
}

/** One field with its label, hint and errors. */
export function Control({ form, field }: Props): VNode {
  const id = useId();
  if (field.kind === "cards") return <Cards form={form} field={field} />;
  const messages = form.messages(field);
  const classes = [
    "field",
    field.half && "half",
    field.kind === "check" && "tick",
  ];
  return (
    <div class={classes.filter(Boolean).join(" ")}>
      <label for={id}>{field.label}</label>
      <Input form={form} field={field} id={id} invalid={messages.length > 0} />
      <div id={`${id}-about`}>
        {messages.map((message) => (
          <p key={message} class="field-error">
            {message}
          </p>
        ))}
        {field.hint && <small>{field.hint}</small>}
      </div>
      {field.extra}
    </div>
  );
}
