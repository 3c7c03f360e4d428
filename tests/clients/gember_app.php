<?php

// An application behind GemberBridge, for `php -S`. It has the Symfony buses and
// serializer that Gember's adapters wrap, and logs each message to HANDLED.

declare(strict_types=1);

namespace App\Domain;

use Symfony\Component\Messenger\Handler\HandlersLocator;
use Symfony\Component\Messenger\MessageBus;
use Symfony\Component\Messenger\Middleware\HandleMessageMiddleware;
use Symfony\Component\Serializer\Encoder\JsonEncoder;
use Symfony\Component\Serializer\Normalizer\PropertyNormalizer;
use Symfony\Component\Serializer\Serializer;

require 'Symfony/Component/Messenger/autoload.php';
require 'Symfony/Component/Serializer/autoload.php';
require __DIR__ . '/../../docs/examples/GemberBridge.php';

final class CourseCreated
{
    public function __construct(public string $name)
    {
    }
}

final class Rename_Course
{
    public function __construct(public string $name)
    {
    }
}

function bus(string $kind): MessageBus
{
    $handler = static function (object $message) use ($kind): void {
        if ($message->name === '') {
            throw new \DomainException('a course needs a name');
        }
        $line = json_encode([$kind, $message::class, $message->name]);
        file_put_contents(getenv('HANDLED'), "$line\n", FILE_APPEND);
    };
    return new MessageBus([new HandleMessageMiddleware(new HandlersLocator(['*' => [$handler]]))]);
}

$serializer = new Serializer([new PropertyNormalizer()], [new JsonEncoder()]);
$bridge = new \GemberBridge(
    getenv('WEBHOOK_SECRET'),
    __NAMESPACE__,
    static fn (string $body, string $class): object => $serializer->deserialize($body, $class, 'json'),
    bus('event')->dispatch(...),
    bus('command')->dispatch(...),
);
[$status, $text] = $bridge->handle(getallheaders(), file_get_contents('php://input'));
http_response_code($status);
echo $text;
