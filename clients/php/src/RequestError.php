<?php

declare(strict_types=1);

namespace Postrider;

/** Publishing over HTTP failed. It is safe to try again with `keys`. */
abstract class RequestError extends PostriderError
{
    /** @param list<string> $keys */
    public function __construct(string $message, public readonly array $keys, public readonly ?float $retryAfter = null)
    {
        parent::__construct($message);
    }
}
