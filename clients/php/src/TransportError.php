<?php

declare(strict_types=1);

namespace Postrider;

/** No usable response arrived. The events may have been stored. */
final class TransportError extends RequestError
{
}
