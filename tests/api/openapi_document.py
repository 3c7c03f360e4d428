"""Checks responses against a node's OpenAPI document."""
from jsonschema import Draft202012Validator


class Document(dict):
    def __init__(self, api):
        super().__init__(api.call("GET", "/openapi.json"))
        self.validators = {}

    def check_response(self, route, body, method="get"):
        if (route, method) not in self.validators:
            response = self["paths"][route][method]["responses"]["200"]
            schema = (response["content"]["application/json"]["schema"]
                      | {"components": self["components"]})
            Draft202012Validator.check_schema(schema)
            self.validators[route, method] = Draft202012Validator(schema)
        self.validators[route, method].validate(body)
