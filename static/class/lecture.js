// Hands the lecturer's key to the page through this tab's storage, so that it leaves the address bar and the history at once.
// The page uses that key only if this browser has no room yet. A shared server may first ask for its own key.

import { randomSecret } from "./secret.js";
import { TEXTS } from "./texts.js";

const page = new URL("./", location.href).href;
// `src/ui/hooks/class.rs` reads these entries.
const keyEntry = `paxoscope.class-key@${page}`;
const passEntry = `paxoscope.class-pass@${page}`;
const given = location.hash.slice(1);
history.replaceState(null, "", location.pathname);

/** @param {string} selector */
const element = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/** @param {string} text */
function fail(text) {
  element("[role=alert]").textContent = text;
}

/**
 * Opens the page if the relay accepts this key, and returns its answer.
 * @param {string} key
 * @returns {Promise<"accepted" | "needs-key" | "needs-link">}
 */
async function signIn(key) {
  const headers = { "Content-Type": "application/json" };
  const response = await fetch("relay/pass", { method: "POST", headers, body: JSON.stringify({ key }) });
  if (!response.ok) return response.status === 403 ? "needs-link" : "needs-key";
  // A server without a key has no pass. There, only the printed link's key opens a room.
  localStorage.setItem(passEntry, (await response.json()) || key);
  // With this cookie, the server includes the speaker notes.
  if (key === given) document.cookie = `paxoscope-lecturer=${given}; path=${new URL(page).pathname}; samesite=strict`;
  location.replace(`${page}?present`);
  return "accepted";
}

function askForKey() {
  const field = /** @type {HTMLInputElement} */ (element("#key"));
  element("label").textContent = TEXTS.serverKey;
  element("#enter").textContent = TEXTS.openRoom;
  element("form").hidden = false;
  element("form").addEventListener("submit", (event) => {
    event.preventDefault();
    fail("");
    signIn(field.value).then((answer) => answer === "accepted" || fail(TEXTS.wrongKey), explain);
  });
  field.focus();
}

/** @param {unknown} error */
function explain(error) {
  fail(error instanceof DOMException ? TEXTS.noStorage : TEXTS.noServer);
}

async function start() {
  sessionStorage.setItem(keyEntry, given || sessionStorage.getItem(keyEntry) || randomSecret());
  if (given && (await signIn(given)) === "accepted") return;
  const answer = await signIn(localStorage.getItem(passEntry) || "");
  if (answer === "needs-key") askForKey();
  if (answer === "needs-link") fail(TEXTS.lecturerOnly);
}

if (given && !/^[0-9a-f]{32}$/.test(given)) fail(TEXTS.brokenLink);
else start().catch(explain);
