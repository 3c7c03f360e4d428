#include "config/resources/manual.hpp"

namespace postrider::config {

std::string_view resources_manual() {
  return R"md(## Resources

The file and its includes can declare up to 2,000 tenants, endpoints, event types,
profiles, policies and webhook sources. [config/examples](../config/examples) has
complete files. A `[[source]]` for an outbox has [its own page](sources.md), and so has
[`[[grant]]`](targets.md#the-nodes-identity).

```toml
[[tenant]]
id = "acme"

[[retry_policy]]
name = "quick"
waits = ["5s", "1m", "10m"]

[[endpoint]]
tenant = "acme"
uid = "orders"
url = "https://shop.example/hooks"
types = ["order.*"]
retry = "quick"
secret_file = "credential:orders-secret"
auth = { type = "bearer", token_env = "ORDERS_TOKEN" }
```

| Table | Identified by | Other keys |
|---|---|---|
| `[[tenant]]` | `id` | those of `PUT /v1/tenants/{id}` |
| `[[endpoint]]` | `tenant`, `uid` | those of `POST /v1/endpoints`; `filter` and `template` are tables or JSON text |
| [`[[profile]]`](profiles.md) | `name` | those of `[[endpoint]]`, without ids, URL, secret and credentials |
| `[[event_type]]` | `name` | those of `PUT /v1/event-types/{id}`; `schema` and `sample` are tables or JSON text |
| `[[source]]` with a `provider` | `name` | those of [`PUT /v1/sources/{id}`](incoming.md#settings) |
| `[[retry_policy]]` | `name` | `waits`, `max_attempts`, `jitter`, `max_age` |
| `[[health_policy]]` | `name` | those of [`[health]`](#health), with their built-in defaults |

An omitted key has its default, and declaring a resource twice is an error.
Endpoints name a policy in `retry` or `health_policy`, in the file or through the
API of a node that has the file. Its rules are copied into the endpoint, so they hold
on every node. A later change to the policy reaches only the file's endpoints.

`KEY_file` or `KEY_env` reads any string from a file (up to 64 KiB; 1 MiB for
JSON text) or an environment variable, also inside `auth`, `headers`
and `client_certificate`. A changed `secret` is rotated, and the old one also signs
for 24 hours if the [scheme](signatures.md#rotation) carries several signatures.
Without `secret`, a new endpoint gets a random one and an existing one keeps its own.

### Applying

Nodes apply the resources at start and on reload, as does this command, which
connects to the database and prints the difference without secrets:

    postrider apply --config postrider.toml [--dry-run] [--prune]

With `--embedded DIR` it uses the database of a running `serve --embedded DIR`.

Each run is one transaction of at most two minutes that writes only what differs.
Runs take turns, and other changes to endpoints wait for one that writes any.
Any error, including an expired client certificate, changes nothing: `apply` and a
starting node exit with 3, and a reload keeps the current configuration. A node
is not ready until its resources are applied, and reloading a file that has any
needs the database.

Declared resources, including those that already existed, have `"managed": true`
in the API. The API can still change or delete them, until the next run restores
the file's definition. Paused and disabled endpoints stay so.

Only `--prune` deletes. It removes every managed resource that the given file and
its includes do not declare, and cancels their open deliveries. It fails if such a
tenant has unmanaged endpoints, the file has zero bytes, or the directory of an
`include` is missing.

### Rollouts

The database remembers each resource's last 200 definitions (fewer during a master
key rotation). A node skips, with a warning, a definition that a newer file has
replaced or pruned, so restarting with an older file changes nothing. To roll back:

- run `postrider apply` with the older file, which always applies it; or
- restore the older file on a node that ran the newer one, and reload or restart
  it. The node must have the same `node.name` and file path as before.

)md";
}

} // namespace postrider::config
