"""Schemas, patterns and payloads over one small alphabet, so they interact."""
import random

NAMES = ["a", "b", "cc"]


class Generator(random.Random):
    def several(self, make, least=0):
        return [make() for _ in range(self.randint(least, 3))]

    def text(self):
        return "".join(self.choices("aab1-é😀", k=self.randrange(6)))

    def pattern(self, depth=2):
        def term():
            if self.random() < 0.2:
                return self.choice(["^", "$", r"\b", "(?<!a)", r"(?<=\w)"])
            if depth and self.random() < 0.2:
                return f"(?{self.choice('=!')}{self.pattern(depth - 1)})"
            atom = self.choice([*"ab.é", r"\d", r"\W", "[^a]", r"[\Da]"])
            if depth and self.random() < 0.3:
                atom = f"({self.pattern(depth - 1)}|{self.pattern(0)})"
            return atom + self.choice(["", "", "*", "+?", "{2}", "{1,3}"])
        return "".join(self.several(term, 1))

    def payload(self, depth=3):
        kind = self.randrange(6 if depth else 2)
        if kind == 0:
            return self.choice([0, 1, 1.0, -2, 0.5, 12345.678, 1e-70, 1e300])
        if kind == 1:
            return self.choice([None, True, self.text(), self.text()])
        items = self.several(lambda: self.payload(depth - 1))
        return items if kind < 4 else dict(zip(self.sample(NAMES, 3), items))

    def schema(self, depth=3, descended=False):
        """Refers to the root only below a property or item, so never loops."""
        def same():
            return self.schema(depth - 1, descended)

        def child():
            return self.schema(depth - 1, True)

        def named(make):
            return {name: make() for name in self.sample(NAMES, 2)}

        if self.random() < 0.15:
            return self.random() < 0.6
        makers = {
            "type": lambda: self.sample(
                ["integer", "string", "array", "object"], 3),
            "enum": lambda: self.several(lambda: self.payload(1)),
            "minimum maximum exclusiveMinimum exclusiveMaximum multipleOf "
            "minLength maxLength minItems maxItems minProperties maxProperties":
                lambda: self.randint(1, 2),
            "pattern": lambda: self.pattern(1),
            "uniqueItems": lambda: True,
            "required": lambda: self.sample(NAMES, 1),
            "dependentRequired": lambda: named(lambda: self.sample(NAMES, 1))}
        if descended:
            makers["$ref"] = lambda: "#"
        if depth:
            makers |= {
                "properties patternProperties": lambda: named(child),
                "additionalProperties propertyNames items": child,
                "contains": child,
                "unevaluatedItems": child,
                "unevaluatedProperties": child,
                "prefixItems": lambda: self.several(child, 1),
                "allOf anyOf oneOf": lambda: self.several(same, 1),
                "dependentSchemas": lambda: named(same),
                "not if": same}
        schema = {self.choice(names.split()): makers[names]()
                  for names in self.sample(list(makers), depth + 1)}
        if "if" in schema:
            schema[self.choice(["then", "else"])] = same()
        if "contains" in schema:
            bound = self.choice(["minContains", "maxContains"])
            schema[bound] = self.randrange(3)
        return schema
