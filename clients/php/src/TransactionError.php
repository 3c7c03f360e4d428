<?php

declare(strict_types=1);

namespace Postrider;

/** The argument is not an open transaction. Nothing was written. */
final class TransactionError extends PostriderError
{
}
