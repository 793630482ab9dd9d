// The students' page: it asks for a room code, and then shows the lecture's current question.
// The scripts in this folder must run on old phones, so they keep to ES2018.

import { Phone } from "./phone.js";
import { TEXTS } from "./texts.js";

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Changes a text only if it differs, so that screen readers do not repeat it.
 * @param {Element} target
 * @param {string} text
 */
function write(target, text) {
  if (target.textContent !== text) target.textContent = text;
}

/**
 * Returns a room code in its standard form, or null if the text is not one.
 * @param {string} text
 */
function parseCode(text) {
  const code = text.toUpperCase().replace(/[\s-]/g, "");
  return /^[A-Z0-9]{6}$/.test(code) ? code : null;
}

/** @param {Phone} phone */
function status({ connection, poll, saved, answer, isDelivered }) {
  if (connection !== "online") return TEXTS[connection];
  if (!poll) return TEXTS.waiting;
  if (poll.phase === "closed") return saved.wanted === saved.confirmed ? TEXTS.closed : TEXTS.tooLate;
  if (poll.phase !== "open") return answer !== null && answer === poll.phase.revealed.right ? TEXTS.right : TEXTS.solution;
  if (saved.wanted === null) return poll.round > 1 ? TEXTS.again : TEXTS.choose;
  return isDelivered ? TEXTS.received : TEXTS.sending;
}

/**
 * Updates the buttons in place, so that they keep the focus.
 * @param {Phone} phone
 */
function showOptions(phone) {
  const { poll, saved } = phone;
  const list = element("options");
  const options = poll ? poll.options : [];
  const isOpen = phone.isOpen;
  while (list.children.length > options.length) list.children[options.length].remove();
  for (const [index, text] of options.entries()) {
    if (!list.children[index]) {
      const button = list.appendChild(document.createElement("button"));
      button.append(...["b", "span", "small"].map((tag) => document.createElement(tag)));
      button.addEventListener("click", () => phone.choose(index));
    }
    const button = list.children[index];
    const isOwn = index === (isOpen ? saved.wanted : phone.answer);
    const isRight = phone.revealed.right === index;
    const mark = isRight ? TEXTS.rightMark : isOwn ? TEXTS.ownMark : "";
    [String(index + 1), text, mark].forEach((part, at) => write(button.children[at], part));
    button.setAttribute("aria-pressed", String(isOwn));
    button.setAttribute("aria-disabled", String(!isOpen));
    button.toggleAttribute("data-right", isRight);
  }
}

/** @param {Phone} phone */
function showLinks({ poll, saved, revealed: { link } }) {
  element("step").hidden = !link;
  element("step").setAttribute("href", `./${link || ""}`);
  const earlier = saved.links.filter((it) => it.link !== link && !(poll && it.text === poll.text));
  element("earlier").hidden = earlier.length === 0;
  if (element("links").textContent === earlier.map((it) => it.text).join("")) return;
  const items = earlier.map(({ text, link }) => {
    const item = document.createElement("li");
    item.append(Object.assign(document.createElement("a"), { href: `./${link}`, target: "_blank", textContent: text }));
    return item;
  });
  element("links").textContent = "";
  element("links").append(...items);
}

/** @param {string} code */
function enterRoom(code) {
  const name = `${code.slice(0, 3)} ${code.slice(3)}`;
  Object.assign(element("room"), { hidden: false, textContent: `${name} · ${TEXTS.changeRoom}` });
  write(element("step"), TEXTS.step);
  write(element("earlier-label"), TEXTS.earlier);
  const phone = new Phone(code, () => {
    write(element("question"), phone.poll ? phone.poll.text : name);
    showOptions(phone);
    write(element("status"), status(phone));
    showLinks(phone);
  });
  void phone.follow();
}

function askForCode() {
  const field = /** @type {HTMLInputElement} */ (element("code"));
  write(element("code-label"), TEXTS.code);
  write(element("enter"), TEXTS.enter);
  element("entry").hidden = false;
  element("question").hidden = true;
  element("entry").addEventListener("submit", (event) => {
    event.preventDefault();
    const code = parseCode(field.value);
    if (code) location.search = `room=${code}`;
    else write(element("status"), TEXTS.badCode);
  });
  field.focus();
}

const code = parseCode(new URLSearchParams(location.search).get("room") || "");
if (code) enterRoom(code);
else askForCode();
