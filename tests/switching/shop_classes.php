<?php

// Stands in for a shop's vendor/autoload.php: the kinds of class that its payloads contain.

declare(strict_types=1);

namespace Shop;

enum Salutation: string
{
    case Mrs = 'mrs';
}

/** Like an entity, it encodes its protected properties and formats its dates. */
final class Customer implements \JsonSerializable
{
    public function __construct(protected string $name, protected \DateTimeImmutable $since)
    {
    }

    public function jsonSerialize(): array
    {
        return ['name' => $this->name, 'since' => $this->since->format(DATE_RFC3339_EXTENDED)];
    }
}

/** Like a mail, it is serialized with its private state and encoded without. */
final class Mail
{
    private string $body = 'not for apps';
}

final class WebhookMessage
{
    public function __construct(
        private string $webhookEventId,
        private array $payload,
        private ?string $appId,
        private string $webhookId,
        private string $shopwareVersion,
        private string $url,
        private ?string $secret,
        private ?string $languageId,
        private ?string $userLocale,
        private array $webhookHeaders,
    ) {
    }
}
