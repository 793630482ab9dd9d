// The parts of CodeMirror that the editor uses. `npm run vendor` bundles them into static/codemirror.js.

export { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
export { HighlightStyle, StreamLanguage, type StreamParser, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
export { Annotation, Compartment, EditorState } from "@codemirror/state";
export { Decoration, EditorView, type ViewUpdate, keymap, lineNumbers } from "@codemirror/view";
export { tags } from "@lezer/highlight";
