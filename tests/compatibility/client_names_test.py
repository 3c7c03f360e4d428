"""Every public name of a released client library still exists."""
import tempfile
import unittest
from pathlib import Path
from textwrap import dedent

import client_names
import name_files
from releases import RELEASES, ROOT


class ClientNames(unittest.TestCase):
    def test_no_released_name_is_gone(self):
        releases = client_names.with_clients(RELEASES.values())
        for language in client_names.READERS:
            with self.subTest(language):
                released = name_files.load(language, releases)
                self.assertTrue(released)
                name_files.assert_none_gone(
                    released, client_names.collect(language, ROOT / "clients"))


class Readers(unittest.TestCase):
    """A name that is private, local or only in a comment does not count."""

    def assert_names(self, language, files, expected):
        clients = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in files.items():
            path = clients / language / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(dedent(text))
        self.assertEqual(set(client_names.collect(language, clients)),
                         {(scope, name) for scope, names in expected.items()
                          for name in names.split()})

    def test_go(self):
        self.assert_names("go", {"go.mod": "module m", "a.go": """
            // func Comment() {}
            const Text = `{
            func InText() {}`
            var (
                ErrA, errB = New("("), 1
            )
            type base struct{ Inherited int }
            type Event struct {
                base
                A, B   string `json:"a"`
                hidden struct{ Inner int }
            }
            func (e *Event) Send(to string) { var Local int }
            func (e Event) encode() {}
            func New[T any](a T) {}
            """, "a_test.go": "func TestNew() {}"}, {
                "package m": "Text ErrA Event New",
                "Event": "Inherited A B Send"})

    def test_php(self):
        self.assert_names("php", {"composer.json": r"""
            {"name": "p", "autoload": {"psr-4": {"Postrider\\": "src/"},
                                       "files": ["src/all.php"]}}
            """, "src/Event.php": """<?php namespace Postrider;
            final class Event extends Exception {
                const KIND = '}';
                private const HIDDEN = 1;
                /** @internal */
                public array $fields;
                // public int $comment;
                public function __construct(
                    #[Secret] public readonly int $a, private readonly int $b,
                ) { $local = 1; }
                private function encode($c) {}
            }
            class InAnotherFile {}
            """, "src/all.php": """<?php namespace Postrider;
            const TABLE = 'function inText() {}';
            function send(array $to = [1, 2]): void {}
            """}, {
                "package p": "Event TABLE send", "send()": "to 1=to",
                "Event": "KIND __construct $a", "Event extends": "Exception",
                "Event.__construct()": "a 1=a b 2=b"})

    def test_python(self):
        self.assert_names("python", {"postrider/__init__.py": """
            from .a import Event, Failed, missing, send as post, unlisted
            __all__ = ["Event", "Failed", "missing", "post", "not_imported"]
            """, "postrider/a.py": """
            @dataclass
            class Event:
                a: int
                _: KW_ONLY
                b: int = 0
            class Base(Exception):
                def retry(self, after):
                    self.count = self._hidden = local = 1
            class Failed(Base):
                def _encode(self): ...
            async def send(to, *, wait): ...
            def unlisted(): ...
            """}, {
                "package postrider": "Event Failed post",
                "Event": "a b __init__", "Event.__init__()": "a 1=a b",
                "Failed": "retry count", "Failed.retry()": "after 1=after",
                "Failed extends": "Exception", "post()": "to 1=to wait"})

    def test_typescript(self):
        self.assert_names("typescript", {
            "package.json": '{"name": "t"}', "src/index.ts": """
            export { Client, type Options as Settings, local } from "./a.js";
            export * from "./b.js";
            """, "src/a.ts": """
            const local = /[{"]/.test(`${1} }`);
            export function unlisted() {}
            export interface Options {
              wait?: { inner: number };
              // comment: string;
            }
            export class Client extends Base {
              #secret = 1;
              private hidden: number;
              constructor(readonly url: string, private readonly key: string) {}
              async send<T>(to: T): Promise<void> { inner(); }
            }
            """, "src/b.ts": """
            export class Base { readonly inherited = 1; }
            export const TABLE = "export const IN_TEXT = 1";
            """}, {
                "package t": "Client Settings Base TABLE", "Settings": "wait",
                "Client": "url send inherited", "Client extends": "Base",
                "Base": "inherited"})


if __name__ == "__main__":
    unittest.main()
