<?php

// Passes the request on standard input to Shopware's PHP SDK, and prints what
// an app would see. Arguments: the SDK's checkout and the shop's secret.
declare(strict_types=1);

use Shopware\App\SDK\Authentication\RequestVerifier;
use Shopware\App\SDK\Context\ContextResolver;
use Shopware\App\SDK\Test\MockShop;

require 'Nyholm/Psr7/autoload.php';

[, $checkout, $secret] = $argv;
spl_autoload_register(function (string $class) use ($checkout): void {
    $path = strtr($class, ['Shopware\\App\\SDK\\' => '', '\\' => '/']);
    require "$checkout/src/$path.php";
});

$input = json_decode(stream_get_contents(STDIN), true);
$request = new Nyholm\Psr7\Request('POST', '/', $input['headers'], $input['body']);
$request->getBody()->rewind();
// The constructor needs a clock library, which only storefront tokens use.
(new ReflectionClass(RequestVerifier::class))->newInstanceWithoutConstructor()
    ->authenticatePostRequest($request, $secret);
$webhook = (new ContextResolver())->assembleWebhook(
    $request,
    new MockShop('s1', 'https://shop.example', $secret)
);
echo json_encode([$webhook->eventName, $webhook->payload,
    $webhook->source->appVersion, $webhook->timestamp->getTimestamp()]);
