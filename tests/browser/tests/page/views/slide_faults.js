/**
 * A line of visible text.
 * @typedef {{ node: Node, box: DOMRect, text: string, size: number, isCut: boolean, isMain: boolean }} Line
 */

/**
 * Finds what a reader in the back row cannot read on the slide that is shown.
 * @returns {{ covered: string[], cut: string[], small: string[], smallMain: string[] }} The texts with each fault.
 */
export function slideFaults() {
  const isShown = (/** @type {Element} */ element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const overlap = (/** @type {DOMRect} */ a, /** @type {DOMRect} */ b) => ({
    width: Math.min(a.right, b.right) - Math.max(a.left, b.left),
    height: Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top),
  });

  /** @type {Line[]} */
  const lines = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const [element, text] = [node.parentElement, node.textContent.trim()];
    if (text.length < 2 || !isShown(element)) continue;
    const clips = [new DOMRect(0, 0, innerWidth, innerHeight)];
    let isForScreenReader = false;
    for (let outer = element; outer; outer = outer.parentElement) {
      const style = getComputedStyle(outer);
      isForScreenReader ||= style.clipPath === "inset(50%)";
      if (style.overflow !== "visible") clips.push(outer.getBoundingClientRect());
    }
    if (isForScreenReader || clips.some((clip) => clip.width < 3)) continue;
    const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM().a : 1;
    const size = element.closest("sub, sup") ? Infinity : scale * parseFloat(getComputedStyle(element).fontSize);
    const isMain = element.closest(".presentation-story, .card") !== null;
    range.selectNodeContents(node);
    for (const box of range.getClientRects()) {
      // A line's box is slightly higher than its letters.
      const cuts = (/** @type {DOMRect} */ clip) =>
        overlap(box, clip).width < box.width - 3 || overlap(box, clip).height < box.height - 5;
      lines.push({ node, box, text, size, isMain, isCut: !element.closest("svg") && clips.some(cuts) });
    }
  }

  const coversText = (/** @type {Line} */ line) =>
    lines.some((other) => {
      const { width, height } = overlap(line.box, other.box);
      return other.node !== line.node && width > 4 && height > 0.4 * Math.min(line.box.height, other.box.height);
    });
  const shapes = [...document.querySelectorAll(".pill-label, .card, .refusal")].filter(isShown);
  const coversShape = (/** @type {Element} */ label) =>
    shapes.some((other) => {
      const { width, height } = overlap(label.getBoundingClientRect(), other.getBoundingClientRect());
      return other !== label && width > 3 && height > 3;
    });
  const labels = shapes.filter((shape) => shape.matches(".pill-label") && coversShape(shape));
  const texts = (/** @type {(line: Line) => boolean} */ isFaulty) => lines.filter(isFaulty).map((line) => line.text);
  return {
    covered: [...texts(coversText), ...labels.map((label) => label.textContent)],
    cut: texts((line) => line.isCut),
    small: texts((line) => line.size < 15.5),
    smallMain: texts((line) => line.isMain && line.size < 19.5),
  };
}
