import js from "@eslint/js";
import globals from "globals";
import compatibility from "./compat.config.js";

export default [
  { ignores: ["static/codemirror.js"] },
  { ...js.configs.recommended, ignores: ["static/{offline,speaker,start}.js", "examples/**"] },
  { languageOptions: { globals: globals.browser } },
  ...compatibility,
];
