// Starts the single-file page. Its other files are stored in script elements, gzipped and in base64.

if (document.documentElement.hasAttribute("data-too-old")) throw new Error("This browser cannot run the page.");

/** @param {string} name */
function unpack(name) {
  const base64 = document.getElementById(name)?.textContent ?? "";
  const gzipped = new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))]);
  return new Response(gzipped.stream().pipeThrough(new DecompressionStream("gzip")));
}

/**
 * @param {string} text
 * @param {string} type
 */
const blobUrl = (text, type) => URL.createObjectURL(new Blob([text], { type }));

/**
 * Under file://, a worker or another module could not import a blob URL of the page.
 * @param {string} code
 */
const moduleUrl = (code) => `data:text/javascript,${encodeURIComponent(code)}`;

const [bindings, worker, speakerPage, speakerStyle, speakerScript] = await Promise.all(
  ["bindings.js", "worker.js", "speaker.html", "speaker.css", "speaker.js"].map((name) => unpack(name).text()),
);
const module = await unpack("module.wasm").arrayBuffer();

const workerTag = /** @type {HTMLMetaElement} */ (document.querySelector("meta[name=worker]"));
workerTag.dataset.bindings = moduleUrl(await unpack(workerTag.dataset.bindings ?? "").text());

const workerUrl = blobUrl(worker, "text/javascript");
window.Worker = class extends Worker {
  constructor() {
    super(workerUrl);
  }
};

const fetchFromNetwork = window.fetch.bind(window);
window.fetch = async (url, options) => (document.getElementById(String(url)) ? unpack(String(url)) : fetchFromNetwork(url, options));

const speakerUrl = blobUrl(
  speakerPage
    .replace(/<link rel="stylesheet"[^>]*>/, () => `<style>${speakerStyle}</style>`)
    .replace(/<script type="module"[^>]*>/, (tag) => tag.replace(/ src="[^"]*"/, "") + speakerScript),
  "text/html",
);
const openWindow = window.open.bind(window);
window.open = (url, ...options) => openWindow(String(url).replace(/^speaker\.html/, speakerUrl), ...options);

const licenses = /** @type {HTMLTemplateElement} */ (document.getElementById("licenses.txt"));
const licensesUrl = blobUrl(licenses.content.textContent, "text/plain;charset=utf-8");
// The link appears with the help dialog. Every way of following it starts with one of these events.
for (const type of ["pointerdown", "click"]) {
  document.addEventListener(type, ({ target }) => {
    if (target instanceof Element) target.closest('a[href="licenses.txt"]')?.setAttribute("href", licensesUrl);
  });
}

let editor = await unpack("editor.js").text();
for (const name of ["lesson-syntax.js", "rhai-syntax.js", "codemirror.js"]) {
  const url = moduleUrl(await unpack(name).text());
  editor = editor.replace(`from "./${name}"`, () => `from "${url}"`);
}
await import(moduleUrl(editor));

const { default: init } = await import(moduleUrl(bindings));
await init({ module_or_path: module });
