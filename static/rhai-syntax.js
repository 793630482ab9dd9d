// Highlights and indents Rhai in the editor.

/** @type {[RegExp, string | null][]} Patterns, each with the name of its highlighting tag. */
const RULES = [
  [/^\/\/.*/, "comment"],
  [/^"(\\.|[^"\\])*"?|^'(\\.|[^'\\])'|^`[^`]*`?/, "string"],
  [/^(fn|let|const|if|else|for|in|while|do|until|loop|switch|break|continue|return|throw|try|catch|this)\b/, "keyword"],
  [/^(\d\w*|true\b|false\b)/, "number"],
  [/^(send|broadcast|decide|acceptor_count|prepare|promise|accept|accepted|reject)(?=\s*\()/, "typeName"],
  [/^\w+/, null],
];

/**
 * @typedef {object} State
 * @property {number} depth The number of open braces.
 * @property {boolean} isInComment Whether a block comment is open.
 */

/** @type {import("./codemirror.js").StreamParser<State>} */
export const rhai = {
  startState: () => ({ depth: 0, isInComment: false }),
  token(stream, state) {
    if (state.isInComment || stream.match("/*")) {
      state.isInComment = !stream.match(/^.*?\*\//);
      if (state.isInComment) stream.skipToEnd();
      return "comment";
    }
    const rule = RULES.find(([pattern]) => stream.match(pattern));
    if (rule) return rule[1];
    const character = stream.next();
    state.depth = Math.max(0, state.depth + Number(character === "{") - Number(character === "}"));
    return null;
  },
  indent: (state, textAfter, context) => context.unit * Math.max(0, state.depth - Number(textAfter.startsWith("}"))),
  languageData: { commentTokens: { line: "//" }, indentOnInput: /^\s*\}$/ },
};
