import { can, type Session } from "../../api/session";
import type { Endpoint } from "../../api/types";

export interface EndpointDetails extends Endpoint {
  headers: Record<string, string>;
  batch: object | null;
  auth: object | null;
  signature: string;
  http2: boolean;
  /** Only in the response that creates it. */
  secret?: string;
}

export const targets = {
  http: {
    label: "HTTP",
    scheme: "https",
    example: "https://example.com/webhooks",
    hint: "Each event is sent here as a signed request.",
  },
  amqp: {
    label: "RabbitMQ",
    scheme: "amqp",
    example: "amqp://rabbit.internal:5672/vhost",
    hint: "Use amqps:// for TLS.",
  },
  kafka: {
    label: "Kafka",
    scheme: "kafka",
    example: "kafka://broker1:9092,broker2:9092/topic",
    hint: "Bootstrap servers and an existing topic. Use kafkas:// for TLS.",
  },
  sqs: {
    label: "Amazon SQS",
    scheme: "sqs",
    example: "https://sqs.eu-west-1.amazonaws.com/123456789012/orders",
    hint: "The queue's URL. Its access key needs sqs:SendMessage.",
  },
};
export type TargetKind = keyof typeof targets;

export const kindOfUrl = (url: string): TargetKind =>
  (/^\s*(amqp|kafka|sqs)(s|\+http)?:\/\//i.exec(url)?.[1]?.toLowerCase() ??
    "http") as TargetKind;

/** A host name with a dot, or an IP address, and perhaps a port. */
const startsWithHost =
  /^([^\s/?#@:.]+(\.[^\s/?#@:.]+)+\.?|\[[\da-f:.]+\])(:\d+)?([/?#]|$)/i;

/**
 * Adds a missing scheme, and takes an SQS URL as AWS shows it. Null for text
 * such as `example/hook`, which is more likely a mistake than an HTTPS URL.
 */
export function completeUrl(url: string, kind: TargetKind): string | null {
  if (!/^[a-z][a-z\d+.-]*:\/\//i.test(url))
    return kind !== "http" || startsWithHost.test(url)
      ? `${targets[kind].scheme}://${url}`
      : null;
  if (kind !== "sqs") return url;
  return url.replace(/^https:/i, "sqs:").replace(/^http:/i, "sqs+http:");
}

/** The portal only shows broker endpoints and those of a configuration file. */
export const mayChange = (session: Session, endpoint: Endpoint): boolean =>
  can(session, "manage") &&
  !(session.portal && (endpoint.managed || kindOfUrl(endpoint.url) !== "http"));
