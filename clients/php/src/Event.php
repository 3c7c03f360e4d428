<?php

declare(strict_types=1);

namespace Postrider;

use BackedEnum;
use DateTimeInterface;
use Postrider\Internal\Input;
use Stringable;

/** @phpstan-type Id string|int|Stringable|BackedEnum */
final class Event
{
    /**
     * @internal The fields that are set, for both SQL and HTTP. The server checks their syntax and sizes.
     * @var array<string, string|list<string>|object>
     */
    public readonly array $fields;

    /**
     * The parameters are declared `mixed` and checked here, since without strict_types in the
     * caller PHP would convert a key of `false` to 0, and every such event would share it.
     *
     * @param Id|null $tenant null only over HTTP, with a tenant's API key
     * @param string|BackedEnum $type
     * @param mixed $payload JSON-encoded, even a string, unless it is Raw. For `{}`, pass `(object) []`.
     *                       JSON may nest up to 2,047 levels
     * @param Id|null $key
     * @param 'event'|'command'|null $kind
     * @param array<array-key, Id>|null $endpointIds
     * @param Id|null $orderingKey
     * @param array<string, Id>|null $headers
     * @param Id|null $correlationId
     * @param string|null $producer
     * @param Id|null $schemaVersion
     * @param string|null $traceparent
     * @param DateTimeInterface|null $occurredAt
     * @param DateTimeInterface|null $deliverAt
     * @param DateTimeInterface|null $expiresAt
     * @param string|null $payloadLifetime 'delivered', or a duration such as '7d'
     * @throws InputError
     */
    public function __construct(
        mixed $tenant,
        mixed $type,
        mixed $payload,
        mixed $key = null,
        mixed $kind = null,
        mixed $endpointIds = null,
        mixed $orderingKey = null,
        mixed $headers = null,
        mixed $correlationId = null,
        mixed $producer = null,
        mixed $schemaVersion = null,
        mixed $traceparent = null,
        mixed $occurredAt = null,
        mixed $deliverAt = null,
        mixed $expiresAt = null,
        mixed $payloadLifetime = null,
    ) {
        $raw = Input::payload($payload);
        $fields = ['type' => Input::text('type', $type), 'payload_base64' => base64_encode($raw->data)];
        $others = [
            'tenant' => $tenant,
            'content_type' => $raw->contentType,
            'key' => $key,
            'kind' => $kind,
            'endpoint_ids' => $endpointIds,
            'ordering_key' => $orderingKey,
            'headers' => $headers,
            'correlation_id' => $correlationId,
            'producer' => $producer,
            'schema_version' => $schemaVersion,
            'traceparent' => $traceparent,
            'occurred_at' => $occurredAt,
            'deliver_at' => $deliverAt,
            'expires_at' => $expiresAt,
            'payload_lifetime' => $payloadLifetime,
        ];
        foreach ($others as $field => $value) {
            if ($value !== null) {
                $fields[$field] = match ($field) {
                    'endpoint_ids' => Input::ids($field, $value),
                    'headers' => Input::headers($field, $value),
                    'occurred_at', 'deliver_at', 'expires_at' => Input::time($field, $value),
                    'payload_lifetime' => Input::lifetime($field, $value),
                    default => Input::text($field, $value),
                };
            }
        }
        $this->fields = $fields;
    }
}
