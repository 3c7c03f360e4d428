<?php

declare(strict_types=1);

namespace Postrider;

/** An argument is invalid. Nothing was sent. */
final class InputError extends PostriderError
{
}
