<?php

declare(strict_types=1);

namespace Postrider;

/** The request is not a webhook signed with one of the secrets. */
final class VerificationError extends PostriderError
{
}
