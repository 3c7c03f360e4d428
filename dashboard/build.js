// Bundles src/ into dist/, or into the folder given as the argument. dist/ is
// committed and embedded in the binary, so building Postrider needs no Node.js.
import { build } from "esbuild";
import { cp, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";

const root = path.dirname(fileURLToPath(import.meta.url));
const outdir = path.resolve(process.argv[2] ?? path.join(root, "dist"));
/** @param {string} file */
const read = (file) => readFile(path.join(root, file), "utf8");

await build({
  absWorkingDir: root,
  entryPoints: { app: "src/main.tsx", theme: "src/theme.ts" },
  outdir,
  bundle: true,
  minify: true,
  target: "es2022",
  legalComments: "none",
  banner: { js: "/* Third-party licences: licenses.txt */" },
});
await cp(path.join(root, "static"), outdir, { recursive: true });

/** @type {{dependencies: Record<string, string>}} */
const { dependencies } = JSON.parse(await read("package.json"));
const notices = await Promise.all(
  Object.keys(dependencies).map(
    async (name) => `${name}\n\n${await read(`node_modules/${name}/LICENSE`)}`,
  ),
);
await writeFile(path.join(outdir, "licenses.txt"), notices.join("\n\n"));
