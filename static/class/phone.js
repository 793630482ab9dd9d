// A phone's connection to its room. `cli/site/src/relay/wire.rs` defines the messages.

import { randomSecret } from "./secret.js";

/**
 * @typedef {"open" | "closed" | {revealed: {right: number | null, link: string | null}}} Phase
 * @typedef {{id: number, round: number, text: string, options: string[], phase: Phase}} Poll
 * @typedef {"connecting" | "online" | "offline" | "unknownRoom" | "full" | "roomClosed"} Connection
 * @typedef {object} Saved What survives a reload. The browser's tabs share it, so they have one vote.
 * @property {string} voter
 * @property {number | null} poll The poll that the two choices belong to.
 * @property {number | null} wanted The option that the student chose last.
 * @property {number | null} confirmed The option that the relay confirmed last.
 * @property {number | null} [earlier] The confirmed option in an earlier round of the same question.
 * @property {string} [question]
 * @property {{text: string, link: string}[]} links The steps of the revealed questions.
 */

/** The relay holds a request for 20 s. */
const WAIT_TIMEOUT_MS = 27000;
const VOTE_TIMEOUT_MS = 5000;
const LINKS_MAX = 50;
const NO_REPLY = { status: 0, text: "" };

/** @type {Record<number, Connection>} */
const REFUSALS = { 404: "unknownRoom", 423: "roomClosed", 507: "full" };

/** Waits for a random time, so that a hall does not retry in step. */
const backOff = () => new Promise((resolve) => setTimeout(resolve, 500 + 1000 * Math.random()));

/**
 * Without storage, the vote lasts until the page is reloaded.
 * @param {(storage: Storage) => void} use
 */
function withStorage(use) {
  try {
    use(localStorage);
  } catch (error) {
    console.warn("The vote cannot be stored.", error);
  }
}

/** @param {Response} response */
async function readReply(response) {
  // A Wi-Fi login page is not a reply from the relay.
  const isPage = (response.headers.get("Content-Type") || "").startsWith("text/html");
  return isPage ? NO_REPLY : { status: response.status, text: await response.text() };
}

export class Phone {
  /**
   * @param {string} code
   * @param {() => void} onChange
   */
  constructor(code, onChange) {
    this.code = code;
    this.storageKey = `paxoscope.voter.1@${code}`;
    this.onChange = onChange;
    /** @type {Poll | null} */
    this.poll = null;
    /** @type {Connection} */
    this.connection = "connecting";
    /** @type {Saved} */
    this.saved = { voter: randomSecret(), poll: null, wanted: null, confirmed: null, links: [] };
    /** Whether the relay is known to hold the wanted option. */
    this.isDelivered = false;
    this.isSending = false;
    this.waiting = new AbortController();
    this.load();
    addEventListener("storage", (event) => {
      if (event.key !== this.storageKey) return;
      this.load();
      onChange();
    });
    // A request from before a sleep or a change of network may never finish.
    addEventListener("online", () => this.waiting.abort());
    document.addEventListener("visibilitychange", () => document.hidden || this.waiting.abort());
  }

  /** The student's last confirmed option. It stays if they sit out a further round, or if the lecturer skips that. */
  get answer() {
    const { confirmed, earlier = null } = this.saved;
    return confirmed === null ? earlier : confirmed;
  }

  get isOpen() {
    return this.poll !== null && this.poll.phase === "open";
  }

  /** The right option and the link to the step, once the lecturer has revealed them. */
  get revealed() {
    return this.poll && typeof this.poll.phase === "object" ? this.poll.phase.revealed : { right: null, link: null };
  }

  load() {
    withStorage((storage) => {
      const stored = JSON.parse(storage.getItem(this.storageKey) || "{}");
      if (/^[0-9a-f]{32}$/.test(stored.voter) && Array.isArray(stored.links)) this.saved = stored;
    });
  }

  /** @param {Partial<Saved>} change */
  update(change) {
    Object.assign(this.saved, change);
    withStorage((storage) => storage.setItem(this.storageKey, JSON.stringify(this.saved)));
    this.onChange();
  }

  /**
   * Returns the reply's status and text. The status is 0 if the relay did not answer.
   * @param {"wait" | "vote"} action
   * @param {object} fields
   * @param {number} timeout
   */
  async post(action, fields, timeout, controller = new AbortController()) {
    const timer = setTimeout(() => controller.abort(), timeout);
    const request = fetch(`relay/rooms/${this.code}/${action}`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ voter: this.saved.voter, ...fields }),
      signal: controller.signal,
    });
    // Safari before 12.1 has the signal, but its `fetch` ignores it.
    /** @type {Promise<typeof NO_REPLY>} */
    const aborted = new Promise((resolve) => controller.signal.addEventListener("abort", () => resolve(NO_REPLY)));
    const reply = await Promise.race([request.then(readReply).catch(() => NO_REPLY), aborted]);
    clearTimeout(timer);
    return reply;
  }

  /** Follows the room until the page closes. */
  async follow() {
    this.update({});
    /** @type {number | null} */
    let seen = null;
    for (;;) {
      this.waiting = new AbortController();
      const { status, text } = await this.post("wait", { seen }, WAIT_TIMEOUT_MS, this.waiting);
      if (status === 200) {
        const view = JSON.parse(text);
        seen = view.revision;
        this.receive(view.poll, view.choice);
      } else if (seen !== null) {
        // Ask again at once, without waiting for a change. The relay may have restarted and lost this phone's vote.
        seen = null;
      } else {
        this.connection = REFUSALS[status] || "offline";
        // An answer that is chosen offline is sent later, but a phone outside the room has nothing to answer.
        if (this.connection !== "offline") this.poll = null;
        this.onChange();
        await backOff();
      }
    }
  }

  /**
   * @param {Poll | null} poll
   * @param {number | null} choice
   */
  receive(poll, choice) {
    this.load();
    this.poll = poll;
    this.connection = "online";
    if (poll && poll.id !== this.saved.poll) {
      const earlier = poll.round > 1 && poll.text === this.saved.question ? this.answer : null;
      Object.assign(this.saved, { poll: poll.id, question: poll.text, wanted: choice, confirmed: null, earlier });
    }
    this.isDelivered = choice === this.saved.wanted;
    const { link } = this.revealed;
    if (poll && link) {
      const others = this.saved.links.filter((earlier) => earlier.link !== link || earlier.text !== poll.text);
      this.saved.links = [...others, { text: poll.text, link }].slice(-LINKS_MAX);
    }
    this.update({ confirmed: choice === null ? this.saved.confirmed : choice });
    void this.send();
  }

  /** @param {number} option */
  choose(option) {
    if (!this.poll || !this.isOpen) return;
    this.isDelivered = false;
    this.update({ poll: this.poll.id, wanted: option });
    void this.send();
  }

  /** Sends the wanted option until the relay confirms it. One request runs at a time, so the last choice arrives last. */
  async send() {
    if (this.isSending) return;
    this.isSending = true;
    while (!this.isDelivered && this.poll && this.isOpen && this.saved.poll === this.poll.id && this.saved.wanted !== null) {
      const { poll, wanted: choice } = this.saved;
      const { status } = await this.post("vote", { poll, choice }, VOTE_TIMEOUT_MS);
      if (status !== 200) {
        await backOff();
      } else if (poll === this.saved.poll) {
        this.isDelivered = choice === this.saved.wanted;
        this.update({ confirmed: choice });
      }
    }
    this.isSending = false;
  }
}
