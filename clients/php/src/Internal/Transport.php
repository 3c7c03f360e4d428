<?php

declare(strict_types=1);

namespace Postrider\Internal;

use CurlHandle;
use Postrider\ApiError;
use Postrider\InputError;
use Postrider\TransportError;

/** HTTP requests on a reused connection, each bounded in time and size. Redirects are not followed. */
final class Transport
{
    private const MAX_RESPONSE = 16 << 20;

    private readonly string $url;
    /** Holds the token, where var_dump cannot see it. */
    private readonly CurlHandle $curl;

    public function __construct(
        #[\SensitiveParameter] string $url,
        #[\SensitiveParameter] string $token,
        float $timeout,
    ) {
        $this->url = rtrim(trim($url), '/');
        if (preg_match('{^https?://((?![@?#])[!-~])+\z}i', $this->url) !== 1 || parse_url($this->url) === false) {
            throw new InputError('url must be http(s)://HOST[:PORT][/PATH]');
        }
        $token = trim($token);
        if (preg_match('/^[!-~]+\z/', $token) !== 1) {
            throw new InputError('token must be one word of visible ASCII');
        }
        $curl = extension_loaded('curl') ? curl_init() : false;
        $this->curl = $curl ?: throw new \LogicException('publishing over HTTP needs the PHP extension curl');
        curl_setopt_array($this->curl, [
            CURLOPT_HTTPHEADER => ["Authorization: Bearer $token", 'Content-Type: application/json'],
            CURLOPT_TIMEOUT_MS => (int) ceil($timeout * 1000),
        ]);
    }

    /**
     * @param list<string> $keys for errors
     * @return array<array-key, mixed> the JSON object of a 2xx response; empty if it has none
     */
    public function post(string $path, string $content, array $keys): array
    {
        $body = '';
        $retryAfter = '';
        curl_setopt_array($this->curl, [
            CURLOPT_URL => $this->url . $path,
            CURLOPT_POSTFIELDS => $content,
            CURLOPT_HEADERFUNCTION => static function (CurlHandle $_, string $line) use (&$retryAfter): int {
                if (stripos($line, 'Retry-After:') === 0) {
                    $retryAfter = trim(substr($line, strlen('Retry-After:')));
                }
                return strlen($line);
            },
            CURLOPT_WRITEFUNCTION => static function (CurlHandle $_, string $chunk) use (&$body): int {
                $body .= $chunk;
                return strlen($body) > self::MAX_RESPONSE ? 0 : strlen($chunk);
            },
        ]);
        if (curl_exec($this->curl) === false) {
            $reason = strlen($body) > self::MAX_RESPONSE ? 'the response is too large' : curl_error($this->curl);
            throw new TransportError("the request failed: $reason", $keys);
        }
        $json = json_decode($body, true);
        $object = is_array($json) ? $json : [];
        $status = (int) curl_getinfo($this->curl, CURLINFO_RESPONSE_CODE);
        if (intdiv($status, 100) !== 2) {
            throw new ApiError($status, $object, $keys, self::seconds($retryAfter));
        }
        return $object;
    }

    private static function seconds(string $retryAfter): ?float
    {
        if (preg_match('/^[0-9]+\z/', $retryAfter) === 1) {
            return floatval($retryAfter);
        }
        $date = str_ends_with($retryAfter, ' GMT') ? strtotime($retryAfter) : false;
        return $date === false ? null : max(0.0, $date - microtime(true));
    }
}
