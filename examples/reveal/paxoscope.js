// Lets the fragments of a slide drive the Paxoscope in its frame: <span class="fragment" data-step="7"></span> goes to
// step 7 when it is shown, and to the step of the fragment before it, or the first one, when it is hidden again.

export function drive(deck) {
  const frame = () => deck.getCurrentSlide()?.querySelector("iframe[data-paxoscope]");
  const say = (message) => frame()?.contentWindow.postMessage({ to: "paxoscope", ...message }, "*");
  const follow = () => {
    const shown = deck.getCurrentSlide()?.querySelectorAll(".fragment.visible[data-step]") ?? [];
    const last = [...shown].sort((a, b) => a.dataset.fragmentIndex - b.dataset.fragmentIndex).at(-1);
    say({ do: "goto", at: Number(last?.dataset.step ?? 0) });
  };
  for (const event of ["fragmentshown", "fragmenthidden", "slidechanged"]) deck.on(event, follow);
  // A page that has just been loaded says where it is: then it is told where it should be.
  let heard = new WeakSet();
  addEventListener("message", ({ data, source }) => {
    if (data?.from === "paxoscope" && source === frame()?.contentWindow && (data.first || !heard.has(source))) {
      heard.add(source);
      follow();
    }
  });
  // A click into the frame takes the keys along, and a clicker would no longer reach the slides: they take them back. Whoever goes
  // there by Tab has them there, until Shift+Tab or a click on the slide.
  let isByTab = false;
  for (const kind of ["keydown", "keyup", "focus"]) addEventListener(kind, ({ key }) => (isByTab = kind === "keydown" && key === "Tab"));
  addEventListener("blur", () =>
    setTimeout(() => {
      if (isByTab || !frame() || document.activeElement !== frame()) return;
      frame().blur();
      focus();
    }),
  );
  say({ do: "state" });
}
