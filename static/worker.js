// Starts the page's own WebAssembly module in a worker. The page sends the URL of the bindings and the compiled module,
// so nothing is downloaded or compiled twice.
addEventListener(
  "message",
  /** @param {MessageEvent<[string, WebAssembly.Module]>} event */
  ({ data: [bindings, module] }) => {
    import(bindings).then(({ default: init }) => init({ module_or_path: module })).catch(reportError);
  },
  { once: true },
);
addEventListener("messageerror", () => reportError(new Error("The worker did not receive its module.")));
