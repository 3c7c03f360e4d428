export interface Group {
  error: string;
  count: number;
  oldest_at: string;
  newest_at: string;
}

/** The `examine` of a page that refreshes, since each failure costs lookups. */
export const quickCount = 2000;

/** The response of GET /v1/dead-letters/summary. */
export interface Summary {
  count: number;
  groups: number;
  /** Set if earlier dead letters were not counted. */
  counted_since?: string;
  by_error: (Group & { endpoints: number })[];
  data: (Group & { endpoint: string; tenant: string })[];
}

/** Selects dead letters, or the events of a replay. */
export type Selection = Partial<
  Record<"tenant" | "endpoint" | "type" | "error" | "since" | "until", string>
>;
