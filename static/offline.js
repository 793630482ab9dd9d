// The page's service worker: one whole build of the page, for use without a network. Before this stands `self.build`, which
// `cli/site/src/offline.rs` writes: the build's name, and a digest of each of its files.
//
// Every build has a cache of its own, which is filled whole before anything comes from it. A page keeps the build that it
// was opened with, also while another window goes on to a newer one: `PAGES` holds which build each open page is of.
// Without `self.build`, as `cargo xtask serve` has it, this worker takes away what an earlier one has left, and itself.

const { name: BUILD, files: FILES } = self.build ?? {};
const HERE = registration.scope;
// Other pages of this host, also other copies of this one, keep caches beside ours.
const OURS = `paxoscope ${HERE} `;
const OWN = OURS + BUILD;
const PAGES = `${OURS}pages`;
const LESSONS = "offline.txt";
// So many files are fetched at once: whoever looks at the page meanwhile should not have to wait for them.
const AT_ONCE = 4;

async function digest(bytes) {
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(hash.subarray(0, 8), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

// A file of this build: from an older build that had the same one, from the browser's own cache, or from the host.
async function found(name) {
  const address = HERE + name;
  // Hosts know the page by its folder; many redirect from the name of its file.
  const asked = name === "index.html" ? HERE : address;
  for (const look of [() => caches.match(address), () => fetch(asked), () => fetch(asked, { cache: "reload" })]) {
    const response = await look();
    if (!response?.ok) continue;
    const bytes = await response.arrayBuffer();
    // Made anew, since a page may not be what a redirection led to. The policy is among the headers.
    if ((await digest(bytes)) === FILES[name]) return new Response(bytes, { headers: response.headers });
  }
  throw new Error(`${name} is not that of this build`);
}

// All files or none: where one is of another build, because the host is just being given a new one, this worker never starts.
async function fill() {
  const cache = await caches.open(OWN);
  const names = Object.keys(FILES).values();
  const some = async () => {
    for (const name of names) {
      if (!(await cache.match(HERE + name))) await cache.put(HERE + name, await found(name));
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, some));
}

const note = async (id, build) => (await caches.open(PAGES)).put(`${HERE}?${id}`, new Response(build));

// Removes the builds that no open page is of. A newer one that waits is not touched.
async function tidy() {
  if (registration.installing || registration.waiting) return;
  const pages = await caches.open(PAGES);
  const used = [OWN, PAGES];
  for (const { url } of await pages.keys()) {
    if (await clients.get(url.slice(HERE.length + 1))) used.push(await (await pages.match(url)).text());
    else await pages.delete(url);
  }
  await remove((name) => !used.includes(name));
}

async function remove(isMeant) {
  const names = (await caches.keys()).filter((name) => name.startsWith(OURS) && isMeant(name));
  await Promise.all(names.map((name) => caches.delete(name)));
}

async function leave() {
  await remove(() => true);
  await registration.unregister();
  for (const client of await clients.matchAll({ type: "window" })) client.navigate(client.url);
}

// A page comes from this build; what belongs to it, its workers too, from the build that it is of.
async function answer({ request, clientId, resultingClientId }, name) {
  const isPage = request.mode === "navigate";
  const known = isPage ? undefined : await caches.match(`${HERE}?${clientId}`, { cacheName: PAGES });
  const cacheName = known ? await known.text() : OWN;
  if (resultingClientId) await note(resultingClientId, cacheName);
  return (await caches.match(HERE + name, { cacheName })) ?? (await lesson(name, cacheName)) ?? fetch(request);
}

// A tab that still runs a build without embedded lessons fetches them from that build's cache.
async function lesson(name, cacheName) {
  if (!name.startsWith("lessons/")) return undefined;
  const texts = await caches.match(HERE + LESSONS, { cacheName });
  const text = (await texts?.json())?.[name];
  return text && new Response(text, { headers: { "content-type": "text/plain; charset=utf-8" } });
}

addEventListener("install", (event) => event.waitUntil(FILES ? fill() : skipWaiting()));
addEventListener("activate", (event) => event.waitUntil(FILES ? tidy() : leave()));

addEventListener("fetch", (event) => {
  const { method, mode, url } = event.request;
  if (!FILES || method !== "GET" || !url.startsWith(HERE)) return;
  const name = url.slice(HERE.length).split(/[?#]/)[0] || "index.html";
  // Pages that are not ours may lie below this one.
  if (mode !== "navigate" || name in FILES) event.respondWith(answer(event, name));
});

addEventListener("message", (event) => {
  const { data, source, ports } = event;
  if (data === "build") ports[0].postMessage(BUILD);
  if (data === "tidy") event.waitUntil(tidy());
  if (data === "take over") event.waitUntil(skipWaiting());
  // The page that has brought this worker came from the host, and goes on from here.
  if (data === "claim") event.waitUntil(note(source.id, OWN).then(() => clients.claim()));
});
