// Arguments: port, the server's port, and a round-trip time in milliseconds.
// Passes bytes on after half that time, with no limit on bandwidth.
import { connect, createServer } from "node:net";

const [port, serverPort, roundTrip] = process.argv.slice(2).map(Number);
const later = (action) => setTimeout(action, roundTrip / 2);

function forward(from, to) {
  from.setNoDelay();
  from.on("data", (bytes) => later(() => to.write(bytes)));
  from.on("end", () => later(() => to.end()));
  from.on("error", () => later(() => to.destroy()));
}

createServer({ allowHalfOpen: true }, (client) => {
  const host = "127.0.0.1";
  const server = connect({ host, port: serverPort, allowHalfOpen: true });
  forward(client, server);
  forward(server, client);
}).listen(port, "127.0.0.1");
