<?php

// Publishes the rows of Shopware's webhook outbox to Postrider, and copies their outcomes back.
// Needs DATABASE_URL, POSTRIDER_URL and POSTRIDER_TOKEN_FILE; see switching-shopware.md.
// It exits when either server is unavailable, and loses nothing when restarted.

declare(strict_types=1);

final class ShopwareWorker
{
    private const TENANT = 'shop';
    private const REJECTED_PAUSE_SECONDS = 10;

    /** @var array<int, string> Postrider's event id by row, least recently checked first */
    private array $published = [];
    /** @var array<int, int> when each rejected row is tried again */
    private array $rejected = [];

    public function __construct(
        private readonly PDO $db,
        private readonly string $url,
        #[SensitiveParameter] private readonly string $token,
    ) {
    }

    public function poll(int $limit): void
    {
        // Shopware is sending a `running` row itself, unless its lease has expired.
        $open = $this->query("
            select id from webhook_delivery
            where delivery_status <> 'running' or last_attempt_at < utc_timestamp() - interval 240 second
            order by id")->fetchAll(PDO::FETCH_COLUMN);
        $this->rejected = array_filter($this->rejected, static fn (int $due): bool => $due > time());
        $new = array_diff($open, array_keys($this->published), array_keys($this->rejected));
        foreach (array_slice($new, 0, $limit) as $id) {
            try {
                $this->published[$id] = $this->publish($id);
            } catch (DomainException | JsonException $error) {
                error_log("webhook_delivery $id stays queued: {$error->getMessage()}");
                $this->rejected[$id] = time() + self::REJECTED_PAUSE_SECONDS;
            }
        }
        foreach (array_slice($this->published, 0, $limit, preserve_keys: true) as $id => $event) {
            unset($this->published[$id]);
            if (!$this->copyOutcome($id, $event)) {
                $this->published[$id] = $event;
            }
        }
    }

    /** Returns the event's id, which is the same each time. */
    private function publish(int $id): string
    {
        [$type, $serialized] = $this->query('
            select l.event_name, l.serialized_webhook_message
            from webhook_delivery d join webhook_event_log l on l.id = d.webhook_event_log_id
            where d.id = ?', $id)->fetch(PDO::FETCH_NUM);
        $message = [];
        foreach ((array) @unserialize($serialized ?? '', ['allowed_classes' => false]) as $name => $value) {
            // The name of a private property starts with its class, between NUL bytes.
            $message[preg_replace('/^.*\0/', '', (string) $name)] = $value;
        }
        $payload = $message['payload'] ?? throw new DomainException('its message is unreadable');
        $payload['source']['sequence'] = $id;
        return $this->request('/v1/events', [
            'tenant' => self::TENANT,
            'type' => $type,
            'id' => $message['webhookEventId'],
            'endpoint_ids' => [$message['webhookId']],
            'payload' => $payload,
            'headers' => [
                'sw-version' => $message['shopwareVersion'],
                ...$message['webhookHeaders'] ?? [],
                'sw-context-language' => $message['languageId'],
                'sw-user-language' => $message['userLocale'],
            ],
        ])['id'];
    }

    /** Returns whether the delivery has ended. */
    private function copyOutcome(int $id, string $event): bool
    {
        $delivery = $this->request("/v1/deliveries?event=$event")['data'][0] ?? null;
        $status = match ($delivery['state'] ?? null) {
            'succeeded' => 'success',
            'failed', 'cancelled' => 'failed',
            default => empty($delivery['attempts']) ? null : 'pending_retry',
        };
        if ($status === null) {
            return false;
        }
        $ended = $status !== 'pending_retry';
        $this->db->beginTransaction();
        $this->query('
            update webhook_event_log l join webhook_delivery d on l.id = d.webhook_event_log_id
            set l.delivery_status = ?, l.response_status_code = ?
            where d.id = ?', $status, $delivery['last_status_code'] ?? null, $id);
        if ($ended) {
            $this->query('delete from webhook_delivery where id = ?', $id);
        } else {
            $due = $delivery['due_at'] ?? null;
            $this->query('
                update webhook_delivery
                set delivery_status = ?, execution_count = ?,
                    next_retry_at = coalesce(?, next_retry_at, utc_timestamp())
                where id = ?', $status, $delivery['attempts'], $due ? gmdate('Y-m-d H:i:s', strtotime($due)) : null, $id);
        }
        $this->db->commit();
        return $ended;
    }

    private function query(string $sql, int|string|null ...$values): PDOStatement
    {
        $statement = $this->db->prepare($sql);
        $statement->execute($values);
        return $statement;
    }

    /**
     * @param array<string, mixed>|null $body
     * @return array<string, mixed>
     * @throws DomainException if Postrider rejects this body, but may accept others
     */
    private function request(string $path, ?array $body = null): array
    {
        $stream = fopen($this->url . $path, 'r', context: stream_context_create(['http' => [
            'method' => $body === null ? 'GET' : 'POST',
            'header' => ["Authorization: Bearer $this->token", 'Content-Type: application/json'],
            'content' => $body === null ? '' : json_encode($body, JSON_THROW_ON_ERROR),
            'follow_location' => false,
            'ignore_errors' => true,
            'timeout' => 30,
        ]])) ?: throw new RuntimeException('Postrider is unreachable');
        $status = (int) explode(' ', stream_get_meta_data($stream)['wrapper_data'][0])[1];
        $text = stream_get_contents($stream);
        return match ($status) {
            200, 201 => json_decode($text, true, flags: JSON_THROW_ON_ERROR),
            400, 404, 409, 413, 422 => throw new DomainException($text),
            default => throw new RuntimeException("HTTP $status: $text"),
        };
    }
}

function setting(string $name): string
{
    return getenv($name) ?: throw new RuntimeException("set $name");
}

$url = parse_url(setting('DATABASE_URL')) + ['port' => 3306, 'pass' => ''];
$worker = new ShopwareWorker(
    new PDO(
        "mysql:host=$url[host];port=$url[port];charset=utf8mb4;dbname=" . ltrim($url['path'], '/'),
        rawurldecode($url['user']),
        rawurldecode($url['pass']),
    ),
    rtrim(setting('POSTRIDER_URL'), '/'),
    trim(file_get_contents(setting('POSTRIDER_TOKEN_FILE'))),
);
if (in_array('--once', $argv, true)) {
    $worker->poll(PHP_INT_MAX);
    exit;
}
while (true) {
    $worker->poll(200);
    usleep(200_000);
}
