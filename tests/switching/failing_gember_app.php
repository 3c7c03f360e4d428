<?php

// Fails each message while the working directory has a file `fail-ID` for it.

declare(strict_types=1);

if (file_exists('fail-' . $_SERVER['HTTP_X_MESSAGE_ID'])) {
    http_response_code(500);
} else {
    require __DIR__ . '/../clients/gember_app.php';
}
