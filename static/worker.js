// Starts the page's WebAssembly module in a worker. The page sends its bindings and the compiled module, so nothing is
// downloaded or compiled twice.

/** @param {[string, WebAssembly.Module]} message */
async function start([bindings, module]) {
  const { default: init } = await import(bindings);
  await init({ module_or_path: module });
}

addEventListener("message", ({ data }) => start(data).catch(reportError), { once: true });
addEventListener("messageerror", () => reportError(new Error("The worker did not receive its module.")));
