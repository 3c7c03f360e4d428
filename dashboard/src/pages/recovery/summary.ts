export interface Group {
  error: string;
  count: number;
  oldest_at: string;
  newest_at: string;
}

/** The response of GET /v1/dead-letters/summary. */
export interface Summary {
  count: number;
  groups: number;
  by_error: (Group & { endpoints: number })[];
  data: (Group & { endpoint: string; tenant: string })[];
}

/** Selects dead letters, or the events of a replay. */
export type Selection = Partial<
  Record<"tenant" | "endpoint" | "type" | "error" | "since" | "until", string>
>;
