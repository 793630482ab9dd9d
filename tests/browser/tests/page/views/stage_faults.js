/**
 * Where the cards and their buttons have been seen since the last call with `isStart`.
 * @type {Map<string, string>}
 */
const places = new Map();

/** @param {string} selector */
const shown = (selector) =>
  [...document.querySelectorAll(selector)].filter((element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
  );

/**
 * The distance between the edges of two elements.
 * @param {Element} one
 * @param {Element} other
 */
function distance(one, other) {
  const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
  return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
}

/**
 * Finds what has moved on the stage, or hides the run.
 * @param {boolean} isStart Whether a new run begins.
 * @returns {string[]}
 */
export function stageFaults(isStart) {
  if (isStart) places.clear();
  const faults = [];
  const stage = document.querySelector(".canvas")?.getBoundingClientRect() ?? new DOMRect();
  const hasMoved = (/** @type {string} */ name, /** @type {number[]} */ numbers) => {
    const place = numbers.map(Math.round).join();
    if (!places.has(name)) places.set(name, place);
    return places.get(name) !== place;
  };
  for (const card of shown(".card")) {
    const name = card.getAttribute("data-target") ?? "";
    const { offsetWidth, offsetHeight, style } = /** @type {HTMLElement} */ (card);
    const corner = style.translate.split(" ").map(parseFloat);
    if (hasMoved(name, [...corner, offsetWidth, offsetHeight])) faults.push(`the card ${name} has moved`);
    for (const seat of card.parentElement?.querySelectorAll(".card-actions") ?? []) {
      const button = `${name} ${seat.getAttribute("data-turn")}`;
      if (hasMoved(button, [seat.getBoundingClientRect().top - stage.top])) faults.push(`${button} has moved`);
      const covered = shown(".card").find((other) => other !== card && distance(other, seat) < -1);
      if (covered) faults.push(`${button} covers another card`);
    }
  }
  for (const menu of shown(".canvas .menu")) {
    const subject = document.querySelector('.card[aria-pressed="true"], .pill[aria-pressed="true"] .pill-label');
    if (subject && distance(menu, subject) > 14) faults.push("the menu is away from its subject");
  }
  if (document.querySelector(".inspector, .enlarged")) faults.push("the inspector has opened");
  const caption = document.querySelector(".last-step .why, .presentation-words")?.textContent ?? "";
  if (caption.trim().split(". ").length > 2) faults.push(`the caption is long: ${caption}`);
  return faults;
}

/**
 * Returns the middle of each control that a pointer can reach. An open menu comes first.
 * @returns {number[][]}
 */
export function stageControls() {
  const inMenu = shown(".canvas .menu [data-verb]");
  const controls = inMenu.length > 0 ? inMenu : shown(".card, .card-action, .pill:enabled, .round-deliver");
  return controls.flatMap((control) => {
    const { x, y, width, height } = control.getBoundingClientRect();
    const middle = [x + width / 2, y + height / 2];
    const isReachable = control.contains(document.elementFromPoint(middle[0] ?? 0, middle[1] ?? 0));
    return isReachable ? [middle] : [];
  });
}
