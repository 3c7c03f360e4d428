<?php

declare(strict_types=1);

namespace Postrider;

/** An error response. */
final class ApiError extends RequestError
{
    /** The problem document's `code`, or empty. Exception has taken the shorter name. */
    public readonly string $errorCode;

    /**
     * @param array<array-key, mixed> $problem
     * @param list<string> $keys
     */
    public function __construct(
        public readonly int $status,
        public readonly array $problem,
        array $keys,
        ?float $retryAfter = null,
    ) {
        $texts = array_filter($problem, is_string(...));
        $this->errorCode = $texts['code'] ?? '';
        $detail = $texts['detail'] ?? 'no problem document';
        parent::__construct(trim("HTTP $status $this->errorCode") . ": $detail", $keys, $retryAfter);
    }
}
