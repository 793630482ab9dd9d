// Keeps the page for use without a network, and hears of new builds.
// What it knows stands in the root's `data-offline`, by which style sheets show some of the words
// that `src/ui/offline.rs` has ready:
//   offer    nothing is kept, on a first visit or since somebody counts the bytes: they are asked first
//   filling  all files are being fetched
//   failed   the files could not be fetched or stored
//   ready    the page works without a network
//   update   so does a newer build, which waits until somebody wants it
//   later    the same, and nobody wants to be reminded
// The root also has `data-pictures-missing` while some of a course's pictures are not kept. Only the button downloads them all.

const root = document.documentElement;
const workers = navigator.serviceWorker;
const folder = new URL(".", document.baseURI).href;
const build = document.querySelector("meta[name=build]")?.content;
// So long, in milliseconds, a visit belongs to the page alone.
const STAY_MS = 5000;

// Where the browser keeps that somebody has been here.
const VISITED = "paxoscope.visited";

const show = (state) => {
  root.dataset.offline = state;
};

// An embedded page has no banner. Once the module has started, the banner is not ours to remove.
if (new URLSearchParams(location.search).has("embed") && !document.querySelector("main")) document.querySelector(".banner")?.remove();

// Two hundred who open a link in one hall share one network, and most of them never come back: a first visit fetches what it shows.
const isBack = () => {
  try {
    const visits = localStorage.getItem(VISITED);
    localStorage.setItem(VISITED, "1");
    return visits;
  } catch {
    return false;
  }
};

const isWanted = () => {
  const { saveData, type } = navigator.connection ?? {};
  const isInstalled = matchMedia("(display-mode: standalone)").matches;
  return isInstalled || (isBack() && !saveData && type !== "cellular");
};

const ask = (worker, question) =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data);
    worker.postMessage(question, [port2]);
  });

// The worker that served this page. If its build is another, it has passed on a newer page from the host.
const servedBy = workers?.controller;
let updateCheck;
let wantsPictures = false;

async function look(registration) {
  const { installing, waiting, active } = registration;
  const newest = waiting ?? active;
  if (!newest) return show(installing ? "filling" : "failed");
  if ((await ask(newest, "build")) !== build) return lookForOwnBuild(registration, newest);
  if (newest === active) active.postMessage(workers.controller ? "tidy" : "claim");
  if (!wantsPictures) show("ready");
  else if (newest === workers.controller) await savePictures(newest);
  root.toggleAttribute("data-pictures-missing", (await ask(newest, "missing pictures")).length > 0);
}

// The newest worker is of another build. That is an update, unless this page's own build has yet to be installed.
async function lookForOwnBuild(registration, newest) {
  await (updateCheck ??= registration.update().catch(() => {}));
  const { installing, waiting, active } = registration;
  if (newest !== (waiting ?? active)) return look(registration);
  if (installing) return show("filling");
  if (newest === servedBy) return show("failed");
  if (root.dataset.offline !== "later") show("update");
}

// The worker keeps each picture that passes through it.
async function savePictures(worker) {
  show("filling");
  for (const name of await ask(worker, "missing pictures")) await fetch(name).then((response) => response.blob()).catch(() => {});
  wantsPictures = false;
  show((await ask(worker, "missing pictures")).length > 0 ? "failed" : "ready");
}

let kept;
function watch(registration) {
  kept = registration;
  updateCheck = undefined;
  const again = () => look(registration);
  const hear = () => registration.installing?.addEventListener("statechange", again);
  registration.addEventListener("updatefound", hear);
  workers.addEventListener("controllerchange", again);
  hear();
  again();
}

const take = () => workers.register("offline.js").then(watch, () => show(workers.controller ? "ready" : "failed"));

// The run is kept when a page is left, and taken up again by the next.
function update() {
  const { waiting } = kept;
  if (!waiting) return location.reload();
  waiting.addEventListener("statechange", () => waiting.state === "activated" && location.reload());
  waiting.postMessage("take over");
}

// A frame has a storage of its own in each page that it stands in: nobody would find again there what is kept.
if (build && workers && window === top && !root.hasAttribute("data-too-old")) {
  const takeWithPictures = () => {
    wantsPictures = true;
    take();
  };
  const deeds = { take: takeWithPictures, update, later: () => show("later"), dismiss: () => show("offer") };
  addEventListener("click", ({ target }) => deeds[target.closest?.("[data-do]")?.dataset.do]?.());
  const known = (await workers.getRegistration())?.scope === folder;
  addEventListener("appinstalled", take);
  if (known || isWanted()) setTimeout(() => (self.requestIdleCallback ?? setTimeout)(take), known ? 0 : STAY_MS);
  else show("offer");
}
