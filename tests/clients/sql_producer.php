<?php

// Publishes with PDO for tests/sql/publish_php_test.py. The argument selects
// `native` or `emulated` prepared statements.
$input = json_decode(stream_get_contents(STDIN));
$pdo = new PDO(
    "pgsql:host=$input->host;port=$input->port;dbname=$input->database",
    $input->user,
    $input->password,
    [PDO::ATTR_EMULATE_PREPARES => $argv[1] === 'emulated']
);
$pdo->exec('set role postrider_producer');

$events = [];
function publish(
    string $name,
    string $call,
    array $values,
    int $type = PDO::PARAM_STR
): void {
    global $pdo, $events;
    $statement = $pdo->prepare("select event from postrider.$call");
    foreach ($values as $i => $value) {
        $statement->bindValue(
            $i + 1,
            $value,
            is_int($value) ? PDO::PARAM_INT : $type
        );
    }
    $statement->execute();
    $events[$name] = [...$events[$name] ?? [],
                      ...$statement->fetchAll(PDO::FETCH_COLUMN)];
}

// PDO cannot bind arrays.
function literal(array $items): string
{
    $quote = fn($item) => '"' . addcslashes($item, '"\\') . '"';
    return '{' . implode(',', array_map($quote, $items)) . '}';
}

foreach (
    ['' => PDO::PARAM_STR, '::json' => PDO::PARAM_STR,
          '::bytea' => PDO::PARAM_LOB] as $cast => $type
) {
    foreach ($input->texts as $text) {
        publish('texts', "publish('t', 'a', ?$cast)", [$text], $type);
    }
}
$repeat = fn($item) => array_fill(0, count($input->texts), $item);
$names = [literal($repeat('t')), literal($repeat('a'))];
publish('texts', 'publish_many(?, ?, ?)', [...$names, literal($input->texts)]);
$marks = implode(',', $repeat('?'));
publish(
    'texts',
    "publish_many(?, ?, array[$marks])",
    [...$names, ...$input->texts]
);

publish(
    'binary',
    "publish('t', 'a', ?::bytea, content_type => 'image/png')",
    [hex2bin($input->binary)],
    PDO::PARAM_LOB
);
publish(
    'binary',
    "publish_many('{t}', '{a}', ?, content_types => '{image/png}')",
    [literal(['\x' . $input->binary])]
);

$values = [42, 'a', $input->texts[0], 99, '17', json_encode(['a' => 'b'])];
publish(
    'objects',
    'publish(?, ?, ?, ?, ordering_key => ?, headers => ?)',
    $values
);
publish('objects', 'publish_many(array[?], array[?], array[?], array[?], '
        . 'ordering_keys => array[?], headers => array[?])', $values);
publish('empty', 'publish_many(?, ?, ?)', ['{}', '{}', '{}']);

echo json_encode($events);
