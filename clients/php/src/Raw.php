<?php

declare(strict_types=1);

namespace Postrider;

use Postrider\Internal\Input;

/** A payload that is already serialized. */
final class Raw
{
    public readonly string $data;

    /** @param string $data */
    public function __construct(mixed $data, public readonly string $contentType = 'application/json')
    {
        $this->data = Input::bytes('a Raw payload', $data);
    }
}
