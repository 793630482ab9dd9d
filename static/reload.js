// Reloads the page when `cargo xtask serve` or `paxoscope serve --course` has a new build. Published sites do not include this file.

const POLL_MS = 500;
// The build that lacks only the lab. Its successor has the same sources, so it is no reason to interrupt a run.
const STARTER = "starter";
let ownBuild = new URL(import.meta.url).searchParams.get("build");
const lacksLab = ownBuild === STARTER;

/** A link to a run may fail because it contains a student's code. */
const needsLab = () => document.querySelector(".awaits-lab") || (location.hash.startsWith("#/run/") && document.querySelector(".problem p"));

async function poll() {
  const response = await fetch("build.txt");
  const build = response.ok ? await response.text() : ownBuild;
  if (ownBuild === STARTER) ownBuild = build;
  if (build !== ownBuild || (lacksLab && build !== STARTER && needsLab())) location.reload();
  else setTimeout(poll, POLL_MS);
}

// Polling ends when the server stops.
await poll();
