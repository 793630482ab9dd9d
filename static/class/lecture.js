// Hands the lecturer's key to the page through this tab's storage, so that it leaves the address bar and the history at once.
// Without a key in the link, the tab keeps its room or gets a new one.

import { randomSecret } from "./secret.js";
import { TEXTS } from "./texts.js";

const page = new URL("./", location.href).href;
// `src/ui/hooks/class.rs` reads this entry.
const entry = `paxoscope.class-key@${page}`;
const given = location.hash.slice(1);
history.replaceState(null, "", location.pathname);

/** @param {string} text */
function fail(text) {
  document.querySelector("[role=alert]")?.replaceChildren(text);
}

if (given && !/^[0-9a-f]{32}$/.test(given)) {
  fail(TEXTS.brokenLink);
} else {
  try {
    sessionStorage.setItem(entry, given || (sessionStorage.getItem(entry) ?? randomSecret()));
    location.replace(`${page}?present`);
  } catch {
    fail(TEXTS.noStorage);
  }
}
