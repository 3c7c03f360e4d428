// Loads modules of dashboard/src that need no browser.
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

const source = new URL("../../dashboard/src/", import.meta.url);

/** Resolves to all exports of the modules, such as "lib/json". */
export function importSources(...modules) {
  const { outputFiles } = createRequire(source)("esbuild").buildSync({
    stdin: {
      contents: modules.map((name) => `export * from "./${name}";`).join(""),
      resolveDir: fileURLToPath(source),
    },
    bundle: true,
    write: false,
    format: "esm",
  });
  const code = Buffer.from(outputFiles[0].contents).toString("base64");
  return import(`data:text/javascript;base64,${code}`);
}
