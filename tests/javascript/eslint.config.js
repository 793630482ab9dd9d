import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["static/{offline,speaker,start,codemirror}.js"] },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
];
