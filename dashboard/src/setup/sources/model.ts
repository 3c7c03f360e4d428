import type { Condition } from "../../api/types";

export interface WebhookSource {
  id: string;
  condition?: Condition;
  kind: "webhook";
  tenant: string;
  path: string;
  provider: string;
  tolerance_seconds?: number;
  max_body_bytes?: number;
  effective_max_body_bytes?: number;
  rate?: number;
  forward_headers?: string[];
  type_prefix?: string;
  previous_secret_expires_at?: string;
  managed: boolean;
  created_at: string;
  updated_at: string;
}

export interface OutboxSource {
  id: string;
  kind: keyof typeof outboxKinds;
  state: string;
  condition?: Condition;
  owner?: string;
  lag_seconds?: number;
  retained_wal_bytes?: number;
  failed_rows?: number;
  parked_rows?: number;
  last_error?: string;
  last_error_at?: string;
  slot_loss?: string;
  slot_lost_at?: string;
  reported_at?: string;
}

export type AnySource = WebhookSource | OutboxSource;

export const outboxKinds = {
  "postgresql-outbox": "PostgreSQL outbox",
  "postgresql-replication": "PostgreSQL replication",
  "mysql-outbox": "MySQL outbox",
  rabbitmq: "RabbitMQ",
  kafka: "Kafka",
  sqs: "SQS",
};

export const providers: Record<string, string> = {
  github: "GitHub",
  gitlab: "GitLab",
  stripe: "Stripe",
  shopify: "Shopify",
  slack: "Slack",
  twilio: "Twilio",
  square: "Square",
  adyen: "Adyen",
  sendgrid: "SendGrid",
  hubspot: "HubSpot",
  meta: "Meta",
  standard: "Standard Webhooks",
  hmac: "Other HMAC",
  basic: "Basic authentication",
  token: "Fixed token",
};

const describeProvider = (provider: string) =>
  provider === "hmac"
    ? "HMAC"
    : (providers[provider] ?? provider).replace(" Webhooks", "");

export const describeSource = (source: AnySource): string =>
  source.kind === "webhook"
    ? `${describeProvider(source.provider)} webhooks`
    : outboxKinds[source.kind];
