// Runs the worker's module (src/worker.rs). The page sends its bindings and the compiled module, so that several workers
// share one download.

const SLICE_MS = 100;

/** @param {[string, WebAssembly.Module]} message */
async function start([bindings, module]) {
  const { default: init, Runner } = await import(bindings);
  await init({ module_or_path: module });
  const runner = new Runner(SLICE_MS, (/** @type {string} */ reply) => postMessage(reply));
  addEventListener("message", ({ data }) => runner.handle(data));
}

addEventListener("message", ({ data }) => start(data).catch(reportError), { once: true });
addEventListener("messageerror", () => reportError(new Error("The worker did not receive its module.")));
