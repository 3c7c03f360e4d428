"""Judges payloads by JSON Schemas of draft 7: judge.py FILE

Each line of the file is [schema, payload]; prints 1 for good and 0 for bad.
"""
import json
import sys

import jsonschema

with open(sys.argv[1], encoding="utf-8") as file:
    for line in file:
        schema, payload = json.loads(line)
        jsonschema.Draft7Validator.check_schema(schema)
        try:
            good = jsonschema.Draft7Validator(schema).is_valid(payload)
        except TypeError:  # it could not put its complaint into words
            good = False
        sys.stdout.write("1" if good else "0")
