"""Source text in which a regular expression sees one level of nesting."""
import re

COMMENT = r"//[^\n]*|/\*(?s:.*?)\*/"
STRING = r""""(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
CLOSING = {"(": ")", "[": "]", "{": "}"}


class Outline:
    """`top` is the text with a number for the content of each bracket.

    `f(a, g(b)) { c }` becomes `f(1) {2}`, and `self["1"]` is `a, g(0)`.
    Comments are removed. What `literals` matches becomes `""`, unless it is a
    plain word or path in quotes.
    """

    def __init__(self, text: str, literals: str) -> None:
        def simplify(match: re.Match[str]) -> str:
            if match["comment"]:
                return " "
            return match[0] if re.fullmatch(r'"[\w./-]*"', match[0]) else '""'

        text = re.sub(f"(?P<comment>{COMMENT})|{literals}", simplify, text)
        self.contents: list[str] = []
        levels = [""]
        for piece in re.split(r"([][(){}])", text):
            if piece in CLOSING:
                levels.append(piece)
            elif piece in CLOSING.values():
                level = levels.pop()
                if not levels or CLOSING[level[0]] != piece:
                    raise SyntaxError(f"unmatched {piece} after {level[-80:]}")
                levels[-1] += f"{level[0]}{len(self.contents)}{piece}"
                self.contents.append(level[1:])
            else:
                levels[-1] += piece
        if len(levels) > 1:
            raise SyntaxError(f"unclosed {levels[-1][:80]}")
        self.top = levels[0]

    def __getitem__(self, number: str) -> str:
        return self.contents[int(number)]
