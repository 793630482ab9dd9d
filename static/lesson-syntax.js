// Highlights a lesson file in the editor. It only colours the text; `crates/lesson/src` decides what it means.

/** @typedef {[RegExp, string][]} Rules Patterns, each with the name of its highlighting tag. */

/** @type {Rules} */
const INLINE = [
  [/^`[^`]+`/, "monospace"],
  [/^\$\$?[^\s$][^$]*\$\$?/, "string"],
  [/^\*\*[^*]+\*\*/, "strong"],
  [/^\*[^\s*][^*]*\*/, "emphasis"],
  [/^!?\[[^\]]*\]\([^)]*\)/, "link"],
];

/** @type {Rules} */
const QUESTION = [[/^\{[^{}]*[:=][^{}]*\}/, "typeName"], ...INLINE];

/**
 * The rules of each region of a file: those for the start of a line, and those for anywhere.
 * @type {Record<string, [Rules, Rules]>}
 */
const REGIONS = {
  front: [[[/^[\w-]+(?=:)/, "propertyName"]], [[/^#(\s.*|$)/, "comment"]]],
  prose: [[[/^#{1,6}\s.*/, "heading"]], INLINE],
  ask: [[[/^[-+>=](?=\s)/, "keyword"]], QUESTION],
  task: [[[/^([\w ]{1,12}:|[>=](?=\s))/, "keyword"]], QUESTION],
  notes: [[[/^.+/, "comment"]], []],
  run: [
    [
      [/^\s*(#|\/\/).*/, "comment"],
      [/^\s*(expect|given|answer|together)\b/i, "propertyName"],
      [/^\s*(deliver|drop|duplicate|hold|release|fire|crash|restart|reboot|wipe|cut|mend|heal|partition)\b/i, "keyword"],
    ],
    [
      [/^#(\s.*|$)/, "comment"],
      [/^(prepares|sends|wants|retries|asks|proposes|resends|executes|replies|every)\b/i, "keyword"],
      [/^(prepare|promise|ready|accept|accepted|reject|success|learn|commit|abort|request|p[12][ab])\b/i, "typeName"],
      [/^(->|→|=)/, "operator"],
      [/^\d+/, "number"],
    ],
  ],
};

/**
 * @typedef {object} State
 * @property {string} region `start`, a key of `REGIONS`, or the language of another fenced block.
 * @property {string} fence The fence that closes the current block, if any.
 */

/**
 * Enters or leaves a region if the line delimits one. Returns whether it does.
 * @param {string} line
 * @param {State} state
 */
function delimits(line, state) {
  const [, fence, language = ""] = /^\s{0,3}(`{3,}|~{3,})\W*(\w*)/.exec(line) ?? [];
  if (["start", "front"].includes(state.region)) {
    const isDelimiter = line.trim() === "---";
    if (state.region === "start") state.region = isDelimiter ? "front" : "prose";
    else if (isDelimiter) state.region = "prose";
    return isDelimiter;
  }
  if (!fence || (state.fence && (language || !fence.startsWith(state.fence)))) return false;
  Object.assign(state, state.fence ? { region: "prose", fence: "" } : { region: language.toLowerCase(), fence });
  return true;
}

/** @type {import("./codemirror.js").StreamParser<State>} */
export const lesson = {
  startState: () => ({ region: "start", fence: "" }),
  token(stream, state) {
    if (stream.sol() && delimits(stream.string, state)) {
      stream.skipToEnd();
      return "meta";
    }
    const [atStart, anywhere] = Object.hasOwn(REGIONS, state.region) ? REGIONS[state.region] : [[], []];
    const rule = (stream.sol() ? [...atStart, ...anywhere] : anywhere).find(([pattern]) => stream.match(pattern));
    if (!rule && !stream.match(/^[\p{L}\p{N}_]+/u)) stream.next();
    return rule?.[1] ?? null;
  },
};
