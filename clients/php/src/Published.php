<?php

declare(strict_types=1);

namespace Postrider;

/** `id` is a UUID from SQL and `evt_…` over HTTP. The API takes both. */
final class Published
{
    public function __construct(
        public readonly string $id,
        public readonly bool $duplicate,
        public readonly int $deliveries,
    ) {
    }
}
