<?php

declare(strict_types=1);

namespace Postrider\Internal;

use Doctrine\DBAL\Connection;
use PDO;
use Postrider\TransactionError;

/** Runs statements in the caller's transaction. Every value is bound as text. */
final class Sql
{
    /** An event's field as a named argument of postrider.publish. */
    public static function argument(string $field): string
    {
        return match ($field) {
            'payload_base64' => "payload => decode(?, 'base64')",
            'endpoint_ids' => "$field => array(select json_array_elements_text(cast(? as json)))",
            'headers' => "$field => cast(? as jsonb)",
            'occurred_at', 'deliver_at', 'expires_at' => "$field => cast(? as timestamptz)",
            default => "$field => cast(? as text)",
        };
    }

    /**
     * The query must return one value of type json, which no fetch attribute of PDO alters.
     *
     * @param list<string|null> $values
     */
    public static function fetchJson(PDO|Connection $tx, string $query, array $values): mixed
    {
        if (!($tx instanceof PDO ? $tx->inTransaction() : $tx->isTransactionActive())) {
            throw new TransactionError('no transaction is open: call beginTransaction() first');
        }
        $json = $tx instanceof PDO ? self::fetchFromPdo($tx, $query, $values) : $tx->fetchOne($query, $values);
        return json_decode((string) $json, true, flags: JSON_THROW_ON_ERROR);
    }

    /**
     * Throws in any error mode, so that a failed claim cannot pass for a duplicate.
     *
     * @param list<string|null> $values
     */
    private static function fetchFromPdo(PDO $tx, string $query, array $values): mixed
    {
        $mode = $tx->getAttribute(PDO::ATTR_ERRMODE);
        $tx->setAttribute(PDO::ATTR_ERRMODE, PDO::ERRMODE_EXCEPTION);
        try {
            /** @var \PDOStatement $statement */
            $statement = $tx->prepare($query);
            $statement->execute($values);
            return $statement->fetchColumn();
        } finally {
            $tx->setAttribute(PDO::ATTR_ERRMODE, $mode);
        }
    }
}
