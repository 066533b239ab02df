import js from "@eslint/js";
import globals from "globals";

// Pages load plain scripts (.js); tools and tests are modules for Node.js (.mjs).
export default [
  js.configs.recommended,
  { files: ["**/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
  { files: ["**/*.mjs", "**/*.cjs"], languageOptions: { globals: globals.node } },
];
