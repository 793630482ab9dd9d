// Offers a reload when the module has trapped or panicked. No Rust code can be trusted to run afterwards, so
// src/ui/components/shell/crash.rs keeps what this script needs in the attributes of `#recovery`.

/** The keys that a presenter's remote sends. */
const REMOTE_KEYS = ["PageDown", "PageUp", "ArrowRight", "ArrowLeft"];

/** @type {HTMLElement | undefined} */
let card;

/** @returns {DOMStringMap} */
const recovery = () => document.getElementById("recovery")?.dataset ?? {};

/** The address bar follows the page with a delay, so it may still name an earlier slide. */
function recover() {
  const { address } = recovery();
  if (address) history.replaceState(null, "", address);
  location.reload();
}

/**
 * Creates an element with text, never with HTML, because a message may quote the user's input.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string | undefined} textContent
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 */
const create = (tag, textContent, properties) => Object.assign(document.createElement(tag), { textContent }, properties);

/**
 * The speaker's window passes on the remote's keys while it has the focus.
 * @param {MessageEvent} message
 */
function hearSpeaker({ data }) {
  const isStep = ["next", "prev"].includes(data?.do) || REMOTE_KEYS.includes(data?.key);
  if (data?.to === "paxoscope" && isStep) recover();
}

/** @param {string} message */
function showCard(message) {
  const { title, reload, remote, channel } = recovery();
  // Until the module has started, static/loading.js reports its failures.
  if (card || !title) return;
  const button = create("button", reload, { className: "solid", onclick: recover });
  card = create("div", "", { className: "panic" });
  card.setAttribute("role", "alertdialog");
  card.setAttribute("aria-labelledby", "panic");
  card.append(create("h2", title, { id: "panic" }), create("p", remote, {}), create("pre", message, { tabIndex: 0 }), button);
  // An open dialog would cover the card, and make it inert.
  for (const dialog of document.querySelectorAll("dialog")) dialog.remove();
  document.body.append(card);
  button.focus();
  if (channel) new BroadcastChannel(channel).onmessage = hearSpeaker;
}

/** @param {unknown} error */
function isTrap(error) {
  // A stack overflow is no trap, but leaves the module in the middle of a step too.
  const isOverflow = error instanceof Error && ["RangeError", "InternalError"].includes(error.name) && /wasm/.test(error.stack ?? "");
  return error instanceof WebAssembly.RuntimeError || isOverflow;
}

addEventListener("error", ({ error }) => isTrap(error) && showCard(String(error)));
addEventListener("unhandledrejection", ({ reason }) => isTrap(reason) && showCard(String(reason)));
addEventListener("paxoscope-panic", () => showCard(recovery().message ?? ""));
addEventListener(
  "keydown",
  (event) => {
    if (!card) return;
    event.stopImmediatePropagation();
    if (REMOTE_KEYS.includes(event.key) && !event.repeat) recover();
  },
  { capture: true },
);
