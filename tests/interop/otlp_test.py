"""OpenTelemetry's generated classes decode the exported traces."""
import base64
import json
import re
import sys
import unittest

from harness import poll
from svix_sdk import ROOT, use_pypi_environment

use_pypi_environment()
sys.path.insert(0, str(ROOT / "tests/tracing"))
from google.protobuf import json_format  # noqa: E402
from opentelemetry.proto.collector.trace.v1 import (  # noqa: E402
    trace_service_pb2 as service)
from opentelemetry.proto.trace.v1.trace_pb2 import Span, Status  # noqa: E402
from tracing_case import PARENT, SAMPLED, TRACE, TracingCase  # noqa: E402


def from_protobuf(body):
    request = service.ExportTraceServiceRequest.FromString(body)
    size = request.ByteSize()
    request.DiscardUnknownFields()
    assert request.ByteSize() == size, "it has unknown fields"
    return request


def from_json(body):
    """OTLP has ids in hexadecimal, where Protobuf's JSON has base64."""
    def convert_ids(members):
        return {name: base64.b64encode(bytes.fromhex(value)).decode()
                if re.fullmatch("(trace|span|parentSpan)Id", name) else value
                for name, value in members.items()}
    return json_format.ParseDict(json.loads(body, object_hook=convert_ids),
                                 service.ExportTraceServiceRequest())


def attributes(of):
    return {one.key: getattr(one.value, one.value.WhichOneof("value"))
            for one in of.attributes}


class Otlp(TracingCase):
    def check(self, protocol, decode):
        self.statuses["/hook"] = 400
        self.start(EXPORTER_OTLP_PROTOCOL=protocol,
                   RESOURCE_ATTRIBUTES="region=K%C3%B6ln")
        self.endpoint()
        self.publish(traceparent=SAMPLED)

        def sources():
            return [source for export in self.collector.accepted
                    for source in decode(export.body).resource_spans]

        def spans():
            return [span for source in sources() for scope in source.scope_spans
                    for span in scope.spans]

        self.assertTrue(poll(lambda: len(spans()) >= 2))
        self.assertEqual(attributes(sources()[0].resource)["region"], "Köln")
        ingest, attempt = sorted(spans(), key=lambda s: s.start_time_unix_nano)
        self.assertEqual(
            [(span.trace_id.hex(), span.parent_span_id.hex(), span.status.code)
             for span in (ingest, attempt)],
            [(TRACE, PARENT, Status.STATUS_CODE_UNSET),
             (TRACE, ingest.span_id.hex(), Status.STATUS_CODE_ERROR)])
        self.assertEqual(attempt.kind, Span.SPAN_KIND_CLIENT)
        self.assertEqual(attributes(attempt)["http.response.status_code"], 400)
        self.assertTrue(1.7e18 < attempt.start_time_unix_nano
                        < attempt.end_time_unix_nano)

    def test_protobuf(self):
        self.check("http/protobuf", from_protobuf)

    def test_json(self):
        self.check("http/json", from_json)


if __name__ == "__main__":
    unittest.main()
