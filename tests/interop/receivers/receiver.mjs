// Arguments: port, log file, and for TLS with HTTP/2 a certificate and its key.
// Like the other receivers, logs each request's path, id, sequence and size.
import { appendFileSync, openSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createSecureServer } from "node:http2";

const [port, path, ...files] = process.argv.slice(2);
const log = openSync(path, "a");

function receive(request, response) {
  let size = 0;
  request.on("data", (chunk) => (size += chunk.length));
  request.on("end", () => {
    if (!request.complete) return;
    const { "webhook-id": id, "x-postrider-sequence": n } = request.headers;
    appendFileSync(log, `${request.url} ${id} ${n} ${size}\n`);
    response.end("ok");
  });
}

const [cert, key] = files.map((file) => readFileSync(file));
const allowHTTP1 = !process.env.ONLY_HTTP2;
const server = cert
  ? createSecureServer({ cert, key, allowHTTP1 }, receive)
  : createServer({ keepAliveTimeout: 600_000 }, receive);
server.listen(port, "127.0.0.1");
