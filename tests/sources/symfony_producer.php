<?php

// Fills Symfony Messenger's Doctrine table at the URL given, from Tokyo.

declare(strict_types=1);

namespace App\Message;

use Doctrine\DBAL\DriverManager;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport\Connection;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport\DoctrineTransport;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\BusNameStamp;
use Symfony\Component\Messenger\Stamp\DelayStamp;
use Symfony\Component\Messenger\Transport\Serialization\PhpSerializer;
use Symfony\Component\Messenger\Transport\Serialization\Serializer;
use Symfony\Component\Serializer\Encoder\JsonEncoder;
use Symfony\Component\Serializer\Normalizer\ArrayDenormalizer;
use Symfony\Component\Serializer\Normalizer\ObjectNormalizer;
use Symfony\Component\Serializer\Serializer as ObjectSerializer;

require_once 'Doctrine/DBAL/autoload.php';
require_once 'Symfony/Component/Messenger/autoload.php';
require_once 'Symfony/Component/PropertyAccess/autoload.php';
require_once 'Symfony/Component/Serializer/autoload.php';

final class OrderPaid
{
    public function __construct(public string $order)
    {
    }
}

function paid(string $order): Envelope
{
    return new Envelope(new OrderPaid($order), [new BusNameStamp('events')]);
}

date_default_timezone_set('Asia/Tokyo');
$database = DriverManager::getConnection(['url' => $argv[1]]);
$webhooks = new Connection(['queue_name' => 'webhooks'], $database);
$encoder = new ObjectSerializer(
    [new ArrayDenormalizer(), new ObjectNormalizer()],
    [new JsonEncoder()]
);
$json = new DoctrineTransport($webhooks, new Serializer($encoder));
$native = new DoctrineTransport($webhooks, new PhpSerializer());
$other = new DoctrineTransport(new Connection([], $database), new PhpSerializer());

$json->setup();
$json->send(paid('taken by a worker'));
$json->get();
$other->send(paid('in another queue'));
$json->send(paid('tomorrow')->with(new DelayStamp(86_400_000)));
$json->send(paid('json'));
$native->send(paid('native'));
$native->send(paid("not UTF-8: \xff"));
