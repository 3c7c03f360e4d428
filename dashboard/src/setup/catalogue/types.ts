import { useResource } from "../../api/resource";
import type { List } from "../../api/types";

export interface EventType {
  name: string;
  description?: string;
  validate: "off" | "warn" | "reject";
  schema?: unknown;
  unchecked?: string[];
  sample?: unknown;
  warnings?: { pointer: string; detail: string }[];
  managed: boolean;
  version: number;
  updated_at: string;
}

export const validationLabels = {
  off: "Not validated",
  warn: "Warn about invalid events",
  reject: "Reject invalid events",
};

/** The first 250 types as suggestions, without their schemas and samples. */
export const useEventTypes = (): EventType[] =>
  useResource<List<EventType>>("/v1/event-types?limit=250").data?.data ?? [];
