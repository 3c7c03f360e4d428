import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import { fileURLToPath } from "node:url";
import typescript from "typescript-eslint";

export default defineConfig({
  files: ["**/*.ts", "**/*.tsx"],
  extends: [js.configs.recommended, typescript.configs.recommendedTypeChecked],
  languageOptions: {
    parserOptions: {
      projectService: true,
      tsconfigRootDir: fileURLToPath(new URL(".", import.meta.url)),
    },
  },
  rules: {
    "no-restricted-syntax": [
      "error",
      {
        selector:
          "[name=/^(dangerouslySetInner|inner|outer|insertAdjacent)HTML$/]",
        message: "API data is untrusted; render it as text.",
      },
    ],
  },
});
