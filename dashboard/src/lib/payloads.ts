import type { Event } from "../api/types";

export const hasPayload = (event: Event): boolean =>
  !event.payload_erased_at && !event.payload_expired_at;

export const describeLifetime = (lifetime: string): string =>
  lifetime === "delivered" ? "Until delivered" : lifetime;
