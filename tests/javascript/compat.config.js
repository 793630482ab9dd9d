// ESLint's rules for the oldest supported browsers. They apply to every script that a browser runs.

import data from "@mdn/browser-compat-data/forLegacyNode";
import browserslist from "browserslist";
import compat from "eslint-plugin-compat";
import es from "eslint-plugin-es-x";

/** MDN's names for the browsers that browserslist names differently. */
const MDN_NAMES = { ios_saf: "safari_ios" };
const DOM_INTERFACES = ["Node", "Element", "HTMLElement", "HTMLDialogElement", "HTMLInputElement", "HTMLFormElement", "Document"];

/**
 * Whether a feature in MDN's data works in a browser without a prefix or flag.
 * @param {import("@mdn/browser-compat-data").Identifier} feature
 * @param {string} browser For example "ios_saf 12.0-12.1".
 */
function isSupported(feature, browser) {
  const [name, version] = browser.split(" ");
  const statements = [feature.__compat.support[MDN_NAMES[name] ?? name]].flat();
  const plain = statements.filter(({ prefix, flags, alternative_name }) => !prefix && !flags && !alternative_name);
  return plain.some(({ version_added }) => parseFloat(String(version_added).replace("≤", "")) <= parseFloat(version));
}

/**
 * Returns the members of elements and documents that one of the browsers lacks. eslint-plugin-compat sees only those of globals.
 * @param {string[]} browsers
 */
function missingMembers(browsers) {
  const members = DOM_INTERFACES.flatMap((name) => Object.entries(data.api[name])).filter(([name]) => name !== "__compat");
  const available = members.filter(([, feature]) => browsers.every((browser) => isSupported(feature, browser)));
  const availableNames = new Set(available.map(([name]) => name));
  return members.map(([name]) => name).filter((name) => !availableNames.has(name));
}

/**
 * @param {string} environment A section of .browserslistrc.
 * @param {string} edition The ECMAScript edition that those browsers implement, apart from the exceptions.
 * @param {import("eslint").Linter.RulesRecord} exceptions
 */
function target(environment, edition, exceptions) {
  const browsers = browserslist(undefined, { env: environment });
  const callsMissingMember = `CallExpression > .callee[property.name=/^(${missingMembers(browsers).join("|")})$/]`;
  // Aggressive mode reports a method whatever its receiver, so it would take an array's `map` for an iterator's.
  const editionRules = Object.entries(es.configs[`flat/restrict-to-${edition}`].rules).filter(([name]) => !name.includes("iterator-prototype"));
  return {
    plugins: { compat, "es-x": es },
    settings: { browserslistOpts: { env: environment }, "es-x": { aggressive: true } },
    rules: {
      "compat/compat": "error",
      "no-restricted-syntax": ["error", { selector: callsMissingMember, message: "One of the supported browsers lacks this method." }],
      ...Object.fromEntries(editionRules),
      // Safari has had these since 16.4.
      "es-x/no-regexp-lookbehind-assertions": "error",
      "es-x/no-class-static-block": "error",
      ...exceptions,
    },
  };
}

export default [
  { files: ["static/*.js", "examples/**/*.js"], ...target("defaults", "es2022", {}) },
  // start.js tests for the first, and old-browsers.js for the second.
  { files: ["static/start.js"], settings: { polyfills: ["navigator.connection"] } },
  { files: ["static/single-file.js"], settings: { polyfills: ["DecompressionStream"] } },
  {
    files: ["static/class/*.js"],
    ...target("voting", "es2018", {
      "es-x/no-optional-catch-binding": "off",
      "es-x/no-array-prototype-flat": "off",
      "es-x/no-import-meta": "off",
      "es-x/no-dynamic-import": "off",
    }),
  },
  { files: ["static/old-browsers.js"], languageOptions: { ecmaVersion: 5, sourceType: "script" } },
];
