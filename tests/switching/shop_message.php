<?php

// Reads a sample's name and a message's fields as JSON. Prints two lines: the
// serialized message in hex, and its payload as the shop's own worker encodes it.

declare(strict_types=1);

namespace Shop;

require __DIR__ . '/shop_classes.php';

['sample' => $sample, 'event' => $event, 'fields' => $fields] = json_decode(stream_get_contents(STDIN), true);
$date = new \DateTimeImmutable('2026-03-01 12:00:00.250', new \DateTimeZone('Europe/Berlin'));
$data = match ($sample) {
    'order', 'flow action' => ['city' => 'Köln', 'translated' => ['customFields' => new \stdClass()]],
    'scalars' => [0.1 + 0.2, 1.0, -0.0, 1e100, PHP_INT_MAX, null, false, '', "📮 </a> \0 \u{2028}", '${attempt}'],
    'arrays' => [[], [[]], [1 => 'live version'], ['' => 1], (object) ['a' => (object) []], new \ArrayObject()],
    'dates' => [$date, \DateTime::createFromImmutable($date), $date->getTimezone()],
    'marker as text' => '{"__PHP_Incomplete_Class_Name":"stdClass"}',
    'deep' => array_reduce(range(1, 500), static fn (mixed $inner): array => [$inner]),
    'entity' => ['templateData' => [new Customer('Ada', $date)]],
    'mail' => (object) ['message' => new Mail()],
    'enum' => ['salutation' => Salutation::Mrs],
    'invalid text' => "K\xf6ln",
    'infinite' => INF,
    'large' => str_repeat('x', 300_000),
    'huge' => str_repeat('x', 6_000_000),
};
$source = ['url' => 'https://shop.example', 'eventId' => $fields['webhookEventId'], 'appVersion' => '1.0.0',
    'shopId' => 'shop-1', 'inAppPurchases' => null];
$payload = $sample === 'flow action'
    ? $data + ['source' => $source + ['action' => $event]]
    : ['data' => ['payload' => $data, 'event' => $event], 'source' => $source];
echo bin2hex(serialize(new WebhookMessage(...$fields, payload: $payload))), "\n", json_encode($payload) ?: 'null', "\n";
