// A phone's connection to its room. `cli/site/src/relay/wire.rs` defines the messages.

import { randomSecret } from "./secret.js";

/**
 * @typedef {"open" | "closed" | {revealed: {right: number | null, link: string | null}}} Phase
 * @typedef {{id: number, round: number, text: string, options: string[], phase: Phase}} Poll
 * @typedef {"connecting" | "online" | "offline" | "unknownRoom" | "full"} Connection
 * @typedef {object} Saved What survives a reload. The browser's tabs share it, so they have one vote.
 * @property {string} voter
 * @property {number | null} poll The poll that the two choices belong to.
 * @property {number | null} wanted The option that the student chose last.
 * @property {number | null} confirmed The option that the relay confirmed last.
 * @property {{text: string, link: string}[]} links The steps of the revealed questions.
 */

/** The relay holds a request for 20 s. */
const WAIT_TIMEOUT_MS = 27_000;
const VOTE_TIMEOUT_MS = 5_000;
const LINKS_MAX = 50;

/** Waits for a random time, so that a hall does not retry in step. */
const backOff = () => new Promise((resolve) => setTimeout(resolve, 500 + 1000 * Math.random()));

export class Phone {
  /** @type {Poll | null} */
  poll = null;
  /** @type {Connection} */
  connection = "connecting";
  /** @type {Saved} */
  saved = { voter: randomSecret(), poll: null, wanted: null, confirmed: null, links: [] };
  /** Whether the relay is known to hold the wanted option. */
  isDelivered = false;
  #isSending = false;
  #waiting = new AbortController();
  #code;
  #onChange;

  /**
   * @param {string} code
   * @param {() => void} onChange
   */
  constructor(code, onChange) {
    this.#code = code;
    this.#onChange = onChange;
    this.#load();
    addEventListener("storage", (event) => {
      if (event.key !== this.#storageKey) return;
      this.#load();
      onChange();
    });
    // A request from before a sleep or a change of network may never finish.
    addEventListener("online", () => this.#waiting.abort());
    document.addEventListener("visibilitychange", () => document.hidden || this.#waiting.abort());
  }

  get #storageKey() {
    return `paxoscope.voter.1@${this.#code}`;
  }

  #load() {
    try {
      const stored = JSON.parse(localStorage.getItem(this.#storageKey) ?? "{}");
      if (/^[0-9a-f]{32}$/.test(stored.voter) && Array.isArray(stored.links)) this.saved = stored;
    } catch {
      // Without storage, the vote lasts until the page is reloaded.
    }
  }

  /** @param {Partial<Saved>} change */
  #update(change) {
    Object.assign(this.saved, change);
    try {
      localStorage.setItem(this.#storageKey, JSON.stringify(this.saved));
    } catch {
      // See #load.
    }
    this.#onChange();
  }

  /**
   * Returns the reply's status and text. The status is 0 if the relay did not answer.
   * @param {"wait" | "vote"} action
   * @param {object} fields
   * @param {number} timeout
   */
  async #post(action, fields, timeout, controller = new AbortController()) {
    const timer = setTimeout(() => controller.abort(), timeout);
    try {
      const response = await fetch(`relay/rooms/${this.#code}/${action}`, {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify({ voter: this.saved.voter, ...fields }),
        signal: controller.signal,
      });
      // A Wi-Fi login page is not a reply from the relay.
      const isPage = response.headers.get("Content-Type")?.startsWith("text/html");
      return { status: isPage ? 0 : response.status, text: await response.text() };
    } catch {
      return { status: 0, text: "" };
    } finally {
      clearTimeout(timer);
    }
  }

  /** Follows the room until the page closes. */
  async follow() {
    this.#update({});
    /** @type {number | null} */
    let seen = null;
    for (;;) {
      this.#waiting = new AbortController();
      const { status, text } = await this.#post("wait", { seen }, WAIT_TIMEOUT_MS, this.#waiting);
      if (status === 200) {
        const view = JSON.parse(text);
        seen = view.revision;
        this.#receive(view.poll, view.choice);
      } else if (seen !== null) {
        // Ask again at once, without waiting for a change. The relay may have restarted and lost this phone's vote.
        seen = null;
      } else {
        this.connection = status === 404 ? "unknownRoom" : status === 507 ? "full" : "offline";
        this.#onChange();
        await backOff();
      }
    }
  }

  /**
   * @param {Poll | null} poll
   * @param {number | null} choice
   */
  #receive(poll, choice) {
    this.#load();
    this.poll = poll;
    this.connection = "online";
    if (poll && poll.id !== this.saved.poll) Object.assign(this.saved, { poll: poll.id, wanted: choice, confirmed: null });
    this.isDelivered = choice === this.saved.wanted;
    const link = typeof poll?.phase === "object" && poll.phase.revealed.link;
    const others = this.saved.links.filter((it) => it.link !== link || it.text !== poll?.text);
    const links = link ? [...others, { text: poll.text, link }].slice(-LINKS_MAX) : others;
    this.#update({ confirmed: choice ?? this.saved.confirmed, links });
    void this.#send();
  }

  /** @param {number} option */
  choose(option) {
    if (this.poll?.phase !== "open") return;
    this.isDelivered = false;
    this.#update({ poll: this.poll.id, wanted: option });
    void this.#send();
  }

  /** Sends the wanted option until the relay confirms it. One request runs at a time, so the last choice arrives last. */
  async #send() {
    if (this.#isSending) return;
    this.#isSending = true;
    while (!this.isDelivered && this.poll?.phase === "open" && this.saved.poll === this.poll.id && this.saved.wanted !== null) {
      const { poll, wanted: choice } = this.saved;
      const { status } = await this.#post("vote", { poll, choice }, VOTE_TIMEOUT_MS);
      if (status !== 200) {
        await backOff();
      } else if (poll === this.saved.poll) {
        this.isDelivered = choice === this.saved.wanted;
        this.#update({ confirmed: choice });
      }
    }
    this.#isSending = false;
  }
}
