// Loads the module, and meanwhile shows the home page's text or the linked lesson's article (crates/app/src/article/).
// The module empties the body when it starts.

const placeholder = document.querySelector(".placeholder") ?? document.createElement("div");
const bar = document.querySelector(".loading");
const live = new AbortController();

/** The parameters before and after the `#`. */
const parameters = () => new URLSearchParams(`${location.search}&${location.hash.split("?")[1] ?? ""}`.replaceAll("&amp;", "&"));

/** @param {string} name */
const isOn = (name) => !["false", "0", "no", "off", null].includes(parameters().get(name));

/**
 * Reads from a storage, which a frame may not be allowed to do.
 * @template T
 * @param {() => T} read
 */
function stored(read) {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/**
 * Returns this site's version of a storage key, as `storage_scope` in crates/app/src does.
 * @param {string} key
 */
const scoped = (key) => `${key}@${new URL(".", location.href).pathname}`;

const homes = [...placeholder.querySelectorAll("div")];
const languages = [/[?&;]lang=([\w-]+)/.exec(location.hash)?.[1], stored(() => localStorage.getItem("paxoscope.language.1")), ...navigator.languages];
const home = languages.map((tag) => homes.find((it) => it.lang === tag?.toLowerCase().split("-")[0])).find(Boolean) ?? homes.at(0);
const showsOnlyTitle = isOn("embed") || isOn("present") || Boolean(stored(() => sessionStorage.getItem(scoped("paxoscope.hall"))));

/** The file and title of each article, by the route of its lesson. */
const articles = new Map(Array.from(home?.querySelectorAll("a") ?? [], (it) => [it.dataset.live, { file: it.href, title: it.text }]));

/** Firefox may run this script before the style sheet has arrived, which would move every passage. */
const isStyled = new Promise((resolve) => {
  const link = /** @type {HTMLLinkElement | null} */ (document.querySelector("link[rel=stylesheet]"));
  if (!link || link.sheet) resolve(true);
  for (const event of ["load", "error"]) link?.addEventListener(event, resolve);
});

const LESSON = /^(#\/lesson\/[^/?]+)(?:\/(\d+))?/;

/** The scroll position that this script last set. */
let placedAt = 0;
/** The stop of the passage that was then in view, and the address that led there. It may name a step within that passage. */
let placed = { stop: 0, hash: "" };
/** The article's distance from the top of the window, once the reader has scrolled. @type {number | undefined} */
let articleTop;
/** The first link in view, once the reader has scrolled the home page's text. @type {HTMLAnchorElement | undefined} */
let topLink;

/**
 * Gives links and pictures the addresses that they have in the page, so that following a link does not restart the download.
 * @param {Element} text
 */
function show(text) {
  for (const it of text.querySelectorAll("[data-live]")) it.setAttribute(it.hasAttribute("src") ? "src" : "href", it.getAttribute("data-live") ?? "");
  placeholder.replaceChildren(text);
  scrollTo(0, 0);
  [placedAt, articleTop, topLink] = [0, undefined, undefined];
}

async function showAddress() {
  const { hash } = location;
  const [, lesson, stop = "0"] = LESSON.exec(hash) ?? [];
  const entry = articles.get(`${lesson}/0`.toLowerCase());
  if (home && !showsOnlyTitle && /^(#\/?(learn)?)?(\?|$)/.test(hash)) return show(home);
  show(Object.assign(document.createElement("h1"), { textContent: entry?.title ?? document.title }));
  // An offline copy starts at once, and has no articles.
  if (!entry || showsOnlyTitle || stored(() => navigator.serviceWorker.controller)) return;
  const html = await fetch(entry.file, { priority: "high" }).then((response) => response.text()).catch(() => "");
  await isStyled;
  const article = new DOMParser().parseFromString(html, "text/html").querySelector(".article");
  if (!article || !placeholder.isConnected || location.hash !== hash) return;
  show(article);
  // After a reload, the browser would restore the live page's scroll position, and the address would follow it.
  history.scrollRestoration = "manual";
  const passages = [...article.querySelectorAll("[data-stop]")];
  const reached = Math.max(...passages.map(stopOf).filter((it) => it <= Number(stop)));
  const heading = [...article.querySelectorAll("[id]")].find((it) => it.id === parameters().get("at"));
  (heading ?? passages.find((it) => stop !== "0" && stopOf(it) === reached))?.scrollIntoView();
  [placedAt, placed] = [scrollY, { stop: stopInView(article), hash }];
}

/** @param {Element} passage */
const stopOf = (passage) => Number(passage.closest("[data-stop]")?.getAttribute("data-stop"));

/** @param {Element} article */
function stopInView(article) {
  const part = [...article.querySelectorAll("section")].filter((it) => it.getBoundingClientRect().top < innerHeight / 3).at(-1);
  const passage = [...(part?.children ?? [])].find((it) => it.getBoundingClientRect().bottom > 20) ?? part;
  return passage ? stopOf(passage) : 0;
}

/** Keeps the address at the passage that is being read, so that the page goes live there. */
function followReader() {
  if (home?.isConnected) topLink = [...home.querySelectorAll("a")].find((it) => scrollY > 100 && it.getBoundingClientRect().top > 0);
  const article = placeholder.querySelector(".article");
  if (!article?.isConnected || (articleTop === undefined && scrollY === placedAt)) return;
  articleTop = article.getBoundingClientRect().top;
  // The browser also scrolls, when the window's size changes or a picture arrives.
  const stop = stopInView(article);
  const hash = stop === placed.stop ? placed.hash : placed.hash.replace(LESSON, `$1/${stop}`).replace(/\?at=[^&]*$|(\?)at=[^&]*&/, "$1");
  if (hash !== location.hash) history.replaceState(null, "", hash);
}

/** A note stays an article in the live page. It keeps its scroll position and its open folds. */
function handOver() {
  const article = document.querySelector("main .article");
  if (!article || article.querySelector("h1")?.textContent !== placeholder.querySelector(".article h1")?.textContent) return;
  const folds = placeholder.querySelectorAll("details");
  article.querySelectorAll("details").forEach((fold, index) => (fold.open = folds[index]?.open ?? false));
  if (articleTop !== undefined) scrollBy(0, article.getBoundingClientRect().top - articleTop);
}

/** Scrolls the live home page to the lesson that the reader had reached, or else to its deck. */
function findTopLink() {
  const links = [...document.querySelectorAll("main a")];
  const deck = topLink?.closest("section")?.querySelector("h2")?.textContent;
  const isLesson = (/** @type {Element} */ link) => link.closest("li") && link.getAttribute("href") === topLink?.dataset.live;
  (links.find(isLesson) ?? links.find((it) => deck && it.textContent?.includes(deck)))?.scrollIntoView({ block: "center" });
}

/** The live page sets its scroll position some frames after rendering, and then sends `initialscroll`. */
function goLive() {
  live.abort();
  history.scrollRestoration = "auto";
  const later = new AbortController();
  const restore = topLink ? findTopLink : handOver;
  addEventListener("initialscroll", restore, { once: true, signal: later.signal });
  addEventListener("hashchange", () => later.abort(), { once: true });
  if (placeholder.querySelector(".article") && !document.querySelector("main .article")) scrollTo(0, 0);
  restore();
}

/**
 * @param {Response} response
 * @param {number} size The module's size. `Content-Length` would give the compressed one.
 */
async function showProgress(response, size) {
  const reader = response.body?.getReader();
  for (let loaded = 0, chunk; (chunk = (await reader?.read())?.value); ) {
    loaded += chunk.length;
    bar?.querySelector("progress")?.setAttribute("value", (loaded / size).toFixed(2));
  }
}

/**
 * Returns the routes of a page's listed lessons and of all its course's lessons and lectures.
 * @param {Document} page
 */
function lessonRoutes(page) {
  const { sources = {}, lectures = [] } = JSON.parse(page.querySelector("script#course")?.textContent ?? "{}");
  // This page's lists have left the document.
  const lists = page === document ? homes : [page.body];
  const listed = lists.flatMap((list) => Array.from(list.querySelectorAll("a"), (link) => link.dataset.live));
  const lectureRoutes = Object.keys(Object.fromEntries(lectures)).map((slug) => `#/lecture/${slug}/0`.toLowerCase());
  return [...listed, ...Object.keys(sources).map((slug) => `#/lesson/${slug}/0`), ...lectureRoutes];
}

/**
 * Reloads the page if the address names a lesson that only the host's page has. This page may have come from a cache, or have
 * been open since before the lesson was published.
 * @param {(string | undefined)[]} ownRoutes
 * @param {string} address
 */
async function openNewLesson(ownRoutes, address) {
  const [, lesson] = /^(#\/(?:lesson|lecture)\/[^/?.]+)(?:[/?]|\.?$)/.exec(new URL(address).hash) ?? [];
  const route = `${lesson}/0`.toLowerCase();
  if (!lesson || ownRoutes.includes(route)) return;
  const html = await fetch(location.pathname + location.search, { cache: "no-cache" }).then((response) => response.text()).catch(() => "");
  const isPublished = lessonRoutes(new DOMParser().parseFromString(html, "text/html")).includes(route);
  if (isPublished && location.href === address) location.reload();
}

async function startModule() {
  const bindings = /** @type {HTMLLinkElement | null} */ (document.querySelector("link[rel=modulepreload]"));
  const module = /** @type {HTMLLinkElement | null} */ (document.querySelector("link[data-size]"));
  // A page that Trunk has built starts its module itself.
  if (!bindings || !module) return;
  const isParsed = document.readyState !== "loading" || new Promise((resolve) => document.addEventListener("readystatechange", resolve));
  const [response, { default: init }] = await Promise.all([fetch(module.href), import(bindings.href), isParsed]);
  if (!response.ok) throw new Error(`${module.href}: status ${response.status}`);
  const ownRoutes = lessonRoutes(document);
  addEventListener("hashchange", ({ newURL }) => openNewLesson(ownRoutes, newURL));
  openNewLesson(ownRoutes, location.href);
  await Promise.all([showProgress(response.clone(), Number(module.dataset.size)), init({ module_or_path: response })]);
}

/** @param {unknown} error */
function showFailure(error) {
  console.error(error);
  bar?.setAttribute("data-failed", "");
  bar?.querySelector("p")?.replaceChildren(home?.dataset.failed ?? "The page could not be loaded.");
  bar?.querySelector("progress")?.remove();
  bar?.querySelector("button")?.removeAttribute("hidden");
}

/** static/old-browsers.js has then shown the list of articles. */
const isTooOld = document.documentElement.hasAttribute("data-too-old");

if (placeholder.isConnected && !isTooOld) {
  const theme = stored(() => JSON.parse(localStorage.getItem(scoped("paxoscope.progress.2")) ?? "{}").theme);
  if (theme && !isOn("embed")) document.documentElement.dataset.theme = theme;
  if (showsOnlyTitle) document.querySelector(".banner")?.remove();
  if (home) {
    bar?.setAttribute("lang", home.lang);
    bar?.querySelector("p")?.replaceChildren(home.dataset.loading ?? "");
    bar?.querySelector("button")?.replaceChildren(home.dataset.retry ?? "");
  }
  bar?.querySelector("button")?.addEventListener("click", () => location.reload());
  placeholder.setAttribute("data-chosen", "");
  addEventListener("hashchange", showAddress, { signal: live.signal });
  addEventListener("scroll", followReader, { signal: live.signal });
  new MutationObserver((_, observer) => {
    if (!document.querySelector("main")) return;
    observer.disconnect();
    goLive();
  }).observe(document.body, { childList: true });
  showAddress();
}
// The module has started, but the lesson or language that it needs did not load.
addEventListener("paxoscope-load-failed", showFailure);
if (!isTooOld) startModule().catch(showFailure);
