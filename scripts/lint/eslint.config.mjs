// Paths are relative to the top of the repository.
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

export default defineConfig(
  js.configs.recommended,
  { rules: { "no-control-regex": "off" } }, // the first bytes of binary files have such characters
  { files: ["**/*.{ts,mts,cts,tsx}"], extends: [typescript.configs.recommended] },
  // Tests in browsers have functions that run in their pages.
  {
    files: ["web/**", "docs/site/**", "test/{dashboard,browsers,ceremony}/**", "test/perf/browser.mjs"],
    languageOptions: { globals: globals.browser },
  },
  { files: ["test/projects/hardhat-*/test/**"], languageOptions: { globals: globals.mocha } },
  { ignores: ["web/**", "docs/site/**"], languageOptions: { globals: globals.node } },
);
