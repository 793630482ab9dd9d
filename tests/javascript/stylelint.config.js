// Checks the style sheets against the oldest supported browsers.
// The plugin needs tslib for @font-face but does not declare it, so package.json does.

import browserslist from "browserslist";

/** Features without which the page still works, by their names in MDN's data. */
const OPTIONAL = [
  "at-rules.media.scripting",
  "at-rules.page",
  "at-rules.page.size",
  "properties.overflow-anchor",
  "properties.forced-color-adjust",
  "properties.zoom",
];
const OPTIONAL_FOR_VOTING = [
  "at-rules.media.forced-colors",
  "at-rules.media.prefers-color-scheme",
  "at-rules.media.prefers-contrast",
  "properties.color-scheme",
  "properties.cursor",
];

/**
 * @param {string} environment A section of .browserslistrc.
 * @param {string[]} optional
 * @param {string[]} missingFunctions The plugin knows only some functions.
 */
function rules(environment, optional, missingFunctions) {
  const allow = { features: optional, partialImplementation: true };
  return {
    "plugin/browser-compat": [true, { browserslist: browserslist(undefined, { env: environment }), allow }],
    "function-disallowed-list": ["light-dark", "round", "mod", "rem", "pow", "sqrt", "abs", "sign", "anchor", "linear", ...missingFunctions],
    // WebKit misses a hover in a selector that also has :has().
    "selector-disallowed-list": [[/:hover.*:has\(|:has\(.*:hover/], { splitList: true }],
    "unit-disallowed-list": ["lh", "rlh", "cap"],
    "max-nesting-depth": [0, { ignoreAtRules: ["layer", "media", "container", "supports"] }],
  };
}

export default {
  plugins: ["stylelint-browser-compat"],
  rules: rules("defaults", OPTIONAL, []),
  overrides: [
    { files: ["../../static/class/*.css"], rules: rules("voting", OPTIONAL_FOR_VOTING, ["clamp", "min", "max"]) },
  ],
};
