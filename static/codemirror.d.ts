// The types of the bundle.
export * from "../tests/javascript/codemirror";
