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
     * The lifetime is a setting. One statement changes and restores it, so that no
     * other event can come between. Each step reads the row of the one before.
     * Naming the column makes a database fail that would ignore the setting.
     */
    public static function withLifetime(string $call): string
    {
        return "(
          with earlier as materialized (
            select current_setting('postrider.payload_lifetime', true) as setting,
                   (cast(null as postrider.event)).payload_lifetime
          ), changed as materialized (
            select setting, set_config('postrider.payload_lifetime', cast(? as text), true)
            from earlier
          ), published as materialized (select setting, $call as outcome from changed
          ), restored as materialized (
            select outcome,
                   set_config('postrider.payload_lifetime', coalesce(setting, ''), true)
            from published
          ) select (outcome).* from restored)";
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
