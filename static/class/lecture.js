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
 * Opens the page if the relay accepts this key, and returns whether it does.
 * @param {string} key
 */
async function signIn(key) {
  const headers = { "Content-Type": "application/json" };
  const response = await fetch("relay/pass", { method: "POST", headers, body: JSON.stringify({ key }) });
  if (response.status === 401) return false;
  // A server without a key has no pass. There, the printed link's key gets a room even when all others are taken.
  const pass = (await response.json()) || given;
  if (pass) localStorage.setItem(passEntry, pass);
  location.replace(`${page}?present`);
  return true;
}

function askForKey() {
  const field = /** @type {HTMLInputElement} */ (element("#key"));
  element("label").textContent = TEXTS.serverKey;
  element("#enter").textContent = TEXTS.openRoom;
  element("form").hidden = false;
  element("form").addEventListener("submit", (event) => {
    event.preventDefault();
    fail("");
    signIn(field.value).then((isAccepted) => isAccepted || fail(TEXTS.wrongKey), explain);
  });
  field.focus();
}

/** @param {unknown} error */
function explain(error) {
  fail(error instanceof DOMException ? TEXTS.noStorage : TEXTS.noServer);
}

async function start() {
  sessionStorage.setItem(keyEntry, given || sessionStorage.getItem(keyEntry) || randomSecret());
  if (given && (await signIn(given))) return;
  if (!(await signIn(localStorage.getItem(passEntry) || ""))) askForKey();
}

if (given && !/^[0-9a-f]{32}$/.test(given)) fail(TEXTS.brokenLink);
else start().catch(explain);
