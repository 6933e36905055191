import { backOffMs, isUnanswered, send, sleep } from "./http.js";

/** @typedef {{server: string, event: EventInfo}} Found */

const PROBE_TIMEOUT_MS = 2500;
const HEAD_START_MS = 200;
/** A server that is in use keeps its phones unless it is this much slower than the next one. */
const CURRENT_HEAD_START_MS = 400;
/** A server gives up on the cluster after 5 s, and says so. */
const REQUEST_TIMEOUT_MS = 6500;
const REMEMBERED_MAX = 12;

/** Remembers the cluster's web servers, and chooses one that answers. It fires "move" when it has chosen another. */
export class Servers extends EventTarget {
  /** @type {EventInfo | undefined} What the current server said about itself. */
  event;
  /** @type {string[]} The cluster's own list, lowest address first. */
  listed = [];
  /** @type {Promise<string> | undefined} */
  #choice;
  #isSearching = false;
  #isChecking = false;
  #failed = "";
  #store;

  /**
   * @param {string} origin
   * @param {import("./store.js").Store} store
   */
  constructor(origin, store) {
    super();
    this.origin = this.current = origin;
    this.#store = store;
  }

  /** Returns the server to use, or "" if none answers. */
  choose() {
    return (this.#choice ??= this.#search());
  }

  /** Makes the next request choose again, and try a server that has failed last. */
  reconsider(failed = "") {
    if (this.#isSearching || (failed && failed !== this.current)) return;
    this.#choice = undefined;
    this.#failed = failed;
  }

  /**
   * Moves to another server if the current one is gone. A server answers a probe without asking its cluster, so this
   * tells a silent machine from a slow cluster, to which it adds no load.
   */
  async check() {
    const choice = this.#choice;
    const others = this.#known().filter((server) => server !== this.current);
    if (!others.length || this.#isSearching || this.#isChecking) return;
    this.#isChecking = true;
    const found = await this.#quickest([this.current, ...others], CURRENT_HEAD_START_MS);
    this.#isChecking = false;
    if (!found?.event.connected || found.server === this.current || choice !== this.#choice) return;
    this.#choice = Promise.resolve(found.server);
    this.#use(found);
  }

  /** @param {string[]} servers */
  remember(servers) {
    if (!servers.length || String(servers) === String(this.listed)) return;
    this.listed = servers;
    const all = [...new Set([...servers, ...this.#remembered()])];
    this.#store.set("servers", { cluster: this.event?.cluster, all: all.slice(0, REMEMBERED_MAX) });
  }

  /**
   * @param {string} server
   * @returns {Promise<EventInfo | undefined>}
   */
  async probe(server, timeoutMs = PROBE_TIMEOUT_MS) {
    const { status, body } = await send(server, "/event", {}, timeoutMs);
    // A remembered address may belong to another cluster by now, which must not get the guest's token.
    const isOurs = server === this.origin || body.cluster === this.#store.get("servers")?.cluster;
    return status === 200 && isOurs ? body : undefined;
  }

  /** Returns the listed servers that answer and reach the cluster, in the list's order. */
  async survey(timeoutMs = PROBE_TIMEOUT_MS) {
    const { listed } = this;
    const events = await Promise.all(listed.map((server) => this.probe(server, timeoutMs)));
    return listed.filter((_, index) => events[index]?.connected);
  }

  /**
   * Sends a request, which must be idempotent: if the page moves meanwhile, the new server is asked as well.
   * It is sent soon or not at all, because the guest of a phone that has slept may no longer want a bid.
   * @param {string} path
   * @param {import("./http.js").Options} options
   * @returns {ReturnType<typeof send>}
   */
  async request(path, options) {
    const startMs = Date.now();
    const isLate = () => Math.abs(Date.now() - startMs) > REQUEST_TIMEOUT_MS;
    const server = await this.choose();
    if (!server) this.reconsider();
    if (!server || isLate()) return { status: 0, body: {} };
    const waiting = new AbortController();
    this.#checkDuring(waiting.signal);
    const answer = await this.#firstAnswer(path, options, isLate, waiting.signal);
    waiting.abort();
    return answer;
  }

  /** @param {AbortSignal} waiting */
  async #checkDuring(waiting) {
    for (let checks = 0; ; checks++) {
      await sleep(backOffMs(checks));
      if (waiting.aborted) return;
      await this.check();
    }
  }

  /**
   * Returns the first answer of any server that is asked, or the failure of the last one.
   * @param {string} path
   * @param {import("./http.js").Options} options
   * @param {() => boolean} isLate
   * @param {AbortSignal} waiting
   * @returns {ReturnType<typeof send>}
   */
  #firstAnswer(path, options, isLate, waiting) {
    let attempts = 0;
    return new Promise((resolve) => {
      const ask = async () => {
        const [server, attempt] = [this.current, ++attempts];
        const answer = await send(server, path, options, REQUEST_TIMEOUT_MS, waiting);
        if (waiting.aborted || (attempt < attempts && isUnanswered(answer.status))) return;
        if (!answer.status || answer.status >= 500) this.reconsider(server);
        resolve(answer);
      };
      this.addEventListener("move", () => isLate() || ask(), { signal: waiting });
      ask();
    });
  }

  /** @returns {string[]} */
  #remembered() {
    return this.#store.get("servers")?.all ?? [];
  }

  #known() {
    return [...new Set([this.origin, ...this.#remembered()])];
  }

  async #search() {
    this.#isSearching = true;
    const order = this.#known().sort((a, b) => Number(a === this.#failed) - Number(b === this.#failed));
    const found = await this.#quickest(order, HEAD_START_MS);
    this.#isSearching = false;
    if (found) this.#use(found);
    return found?.server ?? "";
  }

  /**
   * Probes one server after another, without waiting for their answers, until one reaches the cluster.
   * @param {string[]} order
   * @param {number} firstHeadStartMs
   * @returns {Promise<Found | undefined>}
   */
  #quickest(order, firstHeadStartMs) {
    /** @type {Found[]} */
    const answers = [];
    const best = () => answers.find(({ event }) => event.connected);
    const attempts = order.map(async (server, index) => {
      await sleep(index && firstHeadStartMs + (index - 1) * HEAD_START_MS);
      const event = best() ? undefined : await this.probe(server);
      if (event) answers.push({ server, event });
      return best() ?? Promise.reject();
    });
    // A server that is cut off from the cluster still knows the last state.
    return Promise.any(attempts).catch(() => answers[0]);
  }

  /** @param {Found} found */
  #use({ server, event }) {
    const isMove = server !== this.current;
    this.current = server;
    this.event = event;
    this.remember(event.servers);
    if (isMove) this.dispatchEvent(new Event("move"));
  }
}
