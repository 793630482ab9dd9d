// Reloads the page when `cargo xtask serve` or `paxoscope serve --course` has a new build. Published sites do not include this file.

const POLL_MS = 500;
const ownBuild = new URL(import.meta.url).searchParams.get("build");

async function poll() {
  const response = await fetch("build.txt");
  const build = response.ok ? await response.text() : ownBuild;
  if (build === ownBuild) setTimeout(poll, POLL_MS);
  else location.reload();
}

// Polling ends when the server stops.
await poll();
