// Starts a WebAssembly module in a worker. The page sends its own bindings and compiled module, so nothing is downloaded
// or compiled twice. For a search it also names a faster module, which is used if it arrives in time.

const DOWNLOAD_MS = 3000;

/** @param {string} files The names of the bindings and the binary, separated by a space. */
async function download(files) {
  const [bindings, binary] = files.split(" ");
  const module = await WebAssembly.compileStreaming(fetch(binary, { signal: AbortSignal.timeout(DOWNLOAD_MS) }));
  return [await import(`./${bindings}`), module];
}

/** @param {[string, WebAssembly.Module, string | undefined]} message */
async function start([bindings, ownModule, search]) {
  const faster = search && (await download(search).catch(() => undefined));
  const [{ default: init }, module] = faster || [await import(bindings), ownModule];
  await init({ module_or_path: module });
}

addEventListener("message", ({ data }) => start(data).catch(reportError), { once: true });
addEventListener("messageerror", () => reportError(new Error("The worker did not receive its module.")));
