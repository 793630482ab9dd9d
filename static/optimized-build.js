// Loads the optimized module that `cargo xtask serve` builds behind an unoptimized page, for the page's workers.
// src/ui/platform/optimized_build.rs reads the result. Published sites do not include this file.

/** @typedef {{ status: "pending" | "unavailable" } | { status: "ready", bindings: string, module: string }} Report */

const POLL_MS = 1000;

/** @param {Report["status"]} status */
function announce(status) {
  document.documentElement.dataset.optimizedBuild = status;
  dispatchEvent(new Event("optimizedbuild"));
}

async function load() {
  for (;;) {
    const response = await fetch("optimized-build.json");
    /** @type {Report} */
    const report = await response.json();
    if (report.status === "ready") {
      const bindings = new URL(report.bindings, import.meta.url).href;
      const module = await WebAssembly.compileStreaming(fetch(report.module));
      Object.assign(window, { optimizedModule: [bindings, module] });
      return announce("ready");
    }
    announce(report.status);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

// If the server stops, the page keeps working with its own module.
load().catch(() => announce("unavailable"));
