import {
  CircleAlert,
  CircleCheck,
  type IconNode,
  Inbox,
  Info,
  TriangleAlert,
} from "lucide";
import type { ComponentChildren, VNode } from "preact";
import type { ApiError } from "../api/client";
import type { Resource } from "../api/resource";
import { Icon } from "./Icon";

export type Tone = "good" | "warn" | "bad" | "info" | "muted";

const toneIcons: Record<Tone, IconNode> = {
  good: CircleCheck,
  warn: TriangleAlert,
  bad: CircleAlert,
  info: Info,
  muted: Info,
};

interface NoticeProps {
  tone: Tone;
  title?: ComponentChildren;
  actions?: ComponentChildren;
  role?: "alert" | "status";
  children?: ComponentChildren;
}

export function Notice(props: NoticeProps): VNode {
  return (
    <div class={`notice ${props.tone}`} role={props.role}>
      <Icon of={toneIcons[props.tone]} />
      <div class="notice-text">
        {props.title && <strong>{props.title}</strong>}
        {props.children}
      </div>
      {props.actions && <div class="row">{props.actions}</div>}
    </div>
  );
}

/** The API's messages start in lower case. */
export const sentence = (text: string): string =>
  text.replace(/^[a-z](?=[a-z]*\s)/, (letter) => letter.toUpperCase());

export function ErrorNotice(props: {
  error?: ApiError;
  retry?: () => void;
}): VNode | null {
  const { error, retry } = props;
  if (!error) return null;
  const temporary = error.status < 400 || error.status >= 429;
  return (
    <Notice
      tone="bad"
      role="alert"
      actions={retry && temporary && <button onClick={retry}>Try again</button>}
    >
      {sentence(error.message)}
    </Notice>
  );
}

interface EmptyProps {
  title: string;
  icon?: IconNode;
  action?: ComponentChildren;
  children?: ComponentChildren;
}

export function Empty(props: EmptyProps): VNode {
  return (
    <div class="empty">
      <Icon of={props.icon ?? Inbox} />
      <strong>{props.title}</strong>
      {props.children && <p>{props.children}</p>}
      {props.action}
    </div>
  );
}

export function Loading(): VNode {
  return (
    <div class="loading" aria-busy="true">
      <span class="visually-hidden">Loading</span>
    </div>
  );
}

/** Renders a resource's data, or its loading or error state. */
export function Load<T>(props: {
  of: Resource<T>;
  children: (data: T) => ComponentChildren;
}): VNode {
  const { data, error, reload } = props.of;
  return (
    <>
      <ErrorNotice error={error} retry={reload} />
      {data === undefined ? !error && <Loading /> : props.children(data)}
    </>
  );
}
