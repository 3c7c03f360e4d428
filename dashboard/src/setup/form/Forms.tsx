import { ChevronRight } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Badge } from "../../components/Badge";
import { Dialog } from "../../components/Dialog";
import { Icon } from "../../components/Icon";
import { Card } from "../../components/Layout";
import { ErrorNotice, Notice } from "../../components/States";
import { Control } from "./Control";
import type { Form } from "./useForm";

function Fields(props: { form: Form; section?: string }): VNode {
  return (
    <div class="fields">
      {props.form.fields
        .filter((field) => field.section === props.section)
        .map((field) => (
          <Control key={field.name} form={props.form} field={field} />
        ))}
    </div>
  );
}

/** Shows errors that have no field, and leads to the first one that has. */
function Errors({ form }: { form: Form }): VNode {
  const { error } = form;
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const invalid = element.current
      ?.closest("form")
      ?.querySelectorAll<HTMLElement>("[aria-invalid=true]");
    for (const control of invalid ?? [])
      control.closest("details")?.setAttribute("open", "");
    if (error) invalid?.[0]?.focus();
  }, [error]);
  const others = form.messages(null);
  return (
    <div ref={element} class="form-errors">
      {error?.code === "precondition_failed" ? (
        <Notice tone="bad" role="alert" title="Someone else has changed this">
          Nothing was saved. Copy your changes and reload the page.
        </Notice>
      ) : error?.errors.length ? (
        others.length > 0 && (
          <Notice tone="bad" role="alert">
            {others.map((message) => (
              <p key={message}>{message}</p>
            ))}
          </Notice>
        )
      ) : (
        <ErrorNotice error={error} />
      )}
    </div>
  );
}

/** A field's default is on, empty, its placeholder or its first option. */
const isCustomized = (form: Form, section: string) =>
  form.fields.some((field) => {
    const defaults = field.onByDefault
      ? ["true"]
      : ["", field.placeholder, Object.keys(field.options ?? {})[0]];
    return (
      field.section === section &&
      !defaults.includes(form.values[field.name] ?? "")
    );
  });

interface FormProps {
  form: Form;
  /** The label of the submit button. */
  action: string;
  save: () => Promise<unknown>;
  children?: ComponentChildren;
}

/**
 * A form that fills a page. `sections` describes each folded section, and
 * `summary` comes last, before the buttons.
 */
export function PageForm(
  props: FormProps & {
    cancel: string;
    sections?: Record<string, string>;
    summary?: ComponentChildren;
  },
): VNode {
  const { form } = props;
  const sections = Object.entries(props.sections ?? {}).filter(([title]) =>
    form.fields.some((field) => field.section === title),
  );
  return (
    <form
      class="stack page-form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        form.submit(props.save);
      }}
    >
      {props.children}
      <Card>
        <Fields form={form} />
      </Card>
      {sections.length > 0 && (
        <div class="card">
          {sections.map(([title, summary]) => (
            <details key={title} class="fold">
              <summary>
                <Icon of={ChevronRight} />
                <strong>{title}</strong>
                <span class="muted">{summary}</span>
                {isCustomized(form, title) && <Badge tone="info">Set</Badge>}
              </summary>
              <Fields form={form} section={title} />
            </details>
          ))}
        </div>
      )}
      {props.summary}
      <div class="stack form-actions">
        <Errors form={form} />
        <div class="row">
          <button type="submit" class="primary" aria-disabled={form.busy}>
            {props.action}
          </button>
          <a class="button" href={props.cancel}>
            Cancel
          </a>
        </div>
      </div>
    </form>
  );
}

/** A short form in a dialog. `children` follow the fields. */
export function FormDialog(
  props: FormProps & {
    title: string;
    intro?: ComponentChildren;
    danger?: boolean;
    close: () => void;
  },
): VNode {
  const { form, close } = props;
  return (
    <Dialog
      title={props.title}
      onClose={close}
      onSubmit={() => form.submit(props.save)}
      footer={
        <>
          <button type="button" onClick={close}>
            Go back
          </button>
          <button
            type="submit"
            class={props.danger ? "primary danger" : "primary"}
            aria-disabled={form.busy}
          >
            {props.action}
          </button>
        </>
      }
    >
      {props.intro && <p>{props.intro}</p>}
      <Fields form={form} />
      <Errors form={form} />
      {props.children}
    </Dialog>
  );
}
