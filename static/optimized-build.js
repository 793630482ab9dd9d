// Follows the builds that `cargo xtask serve` finishes behind an unoptimized page: its worker, and then the optimized one.
// src/ui/platform/optimized_build.rs reads the result. Published sites do not include this file.

/** @typedef {{ status: "pending" | "unavailable" | "ready", worker: string | null }} Report */

const POLL_MS = 1000;

/** @param {Report["status"]} status */
function announce(status) {
  document.documentElement.dataset.optimizedBuild = status;
  dispatchEvent(new Event("optimizedbuild"));
}

async function follow() {
  for (;;) {
    const response = await fetch("optimized-build.json");
    /** @type {Report} */
    const { status, worker } = await response.json();
    if (worker) {
      document.querySelector("meta[name=worker]")?.remove();
      document.head.insertAdjacentHTML("beforeend", worker);
    }
    announce(status);
    if (status === "ready") return;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

// If the server stops, the page keeps working with the worker that it has.
follow().catch(() => announce("unavailable"));
