// The portal's verification code, run on real deliveries of each scheme.
//
// SNIPPET_LANGUAGES=PHP,Go,Ruby,Java,C# tests other languages. Their libraries
// must be on the usual paths, such as CLASSPATH and RUBYLIB. Go and C# download
// theirs.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createHmac } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { startNode, until } from "../clients/node.js";
import { startReceiver } from "./receiver.js";
import { runners } from "./snippet_runners.js";
import { importSources } from "./source_modules.js";

const { languages, schemeOf, snippetOf, variableOf } = await importSources(
  "portal/verify/scheme",
  "portal/verify/snippets",
);

/** A signature, and a secret unless it is generated. */
const schemes = [
  ["v1"],
  ["v1 github", "a receiver's own secret"],
  ["v1a svix"],
  ["svix"],
  ["github"],
  ["stripe"],
  ["shopify"],
  ["slack"],
  ["shop"],
  ["header=X-Sig SHA512 upper_hex stamp=MS key=hex", "00ff10ab"],
  ['header=X-Sig sha1 base64url prefix="#{$a}\\ key=base64', "-_-_c2VjcmV0"],
  [
    "header=X-Sig signed=${method}\\n${url}\\n${body}\\n${path}${sent_at} timestamp_header=X-Time key=standard",
  ],
  [
    "header=X-Sig signed=${event_id}${timestamp}${body} value='id=(${event_id})|~${timestamp}.${signature}' separator=|",
  ],
  ["header=X-Sig signed=${delivery_id}:${timestamp}:${body}"],
];

const receiver = await startReceiver();
const node = await startNode();

async function deliver([signature, secret], index) {
  const hook = `/hook/${index}?a=1`;
  const endpoint = await node.call("POST", "/v1/endpoints", {
    tenant: "acme",
    url: receiver.url(hook),
    types: [`type${index}`],
    signature,
    secret,
  });
  const scheme = schemeOf(endpoint);
  const base = `/v1/endpoints/${endpoint.id}`;
  // The header then has two signatures, and ours is not the first.
  if (scheme.separator) await node.call("POST", `${base}/secret/rotate`, {});
  await node.call("POST", "/v1/events", {
    tenant: "acme",
    type: `type${index}`,
    payload: { name: "Zoë €", total: 1 },
  });
  const request = await until("the delivery", () =>
    receiver.requests.find((one) => one.path === hook),
  );
  const key =
    scheme.algorithm === "ed25519"
      ? (await node.call("GET", `${base}/public-key`)).public_keys[0].public_key
      : endpoint.secret;
  return { signature, scheme, key, request };
}

/** Requests that must be refused. */
function forgeries({ signature, scheme, key, request }) {
  const { headers, body } = request;
  const forged = [
    { headers, body: body.replace("1", "2") },
    { headers: { host: "unsigned" }, body },
    { headers: { ...headers, [scheme.header]: "v1,é" }, body },
  ];
  if (signature === "stripe") {
    const time = Math.floor(Date.now() / 1000) - 600;
    const mac = createHmac("sha256", key).update(`${time}.${body}`);
    const old = `t=${time},v1=${mac.digest("hex")}`;
    forged.push({ headers: { "stripe-signature": old }, body });
  }
  return forged;
}

async function verdicts(language, { scheme, key }, requests) {
  const { code } = snippetOf(languages[language], scheme);
  const { command, files } = runners[language](code);
  const names = requests.map((_, index) => `request${index}`);
  for (const [index, { headers, body }] of requests.entries()) {
    const lines = Object.entries(headers).map((pair) => pair.join("\t"));
    files[names[index]] = `${lines.join("\n")}\n\n${body}`;
  }
  const cwd = await mkdtemp(path.join(tmpdir(), "postrider-snippet-"));
  try {
    for (const [name, text] of Object.entries(files))
      await writeFile(path.join(cwd, name), text);
    const { stdout } = await promisify(execFile)(
      "sh",
      ["-c", `${command} ${names.join(" ")}`],
      { cwd, env: { ...process.env, [variableOf(scheme)]: key } },
    );
    return stdout.trim().split("\n");
  } finally {
    await rm(cwd, { recursive: true });
  }
}

try {
  const chosen = process.env.SNIPPET_LANGUAGES ?? "Node.js,Python";
  for (const [index, one] of schemes.entries()) {
    const delivery = await deliver(one, index);
    const forged = forgeries(delivery);
    for (const language of chosen.split(","))
      await test(`${language} verifies ${one[0]}`, async () =>
        assert.deepEqual(
          await verdicts(language, delivery, [delivery.request, ...forged]),
          ["true", ...forged.map(() => "false")],
        ));
  }
} finally {
  await node.stop();
  receiver.stop();
}

test("a signed value that is not sent is reported", () => {
  const signature = "header=X-Sig signed=${event_id}${body}";
  const scheme = schemeOf({ signature, url: "https://a.test", method: "POST" });
  assert.equal(scheme.unsent, "event_id");
});
