import { send, sleep } from "./http.js";

const PROBE_TIMEOUT_MS = 2500;
const HEAD_START_MS = 200;
/** A server gives up on the cluster after 5 s, and says so. */
const REQUEST_TIMEOUT_MS = 6500;
const REMEMBERED_MAX = 12;

/** Remembers the cluster's web servers, and chooses one that answers. */
export class Servers {
  /** @type {EventInfo | undefined} What the current server said about itself. */
  event;
  /** @type {string[]} The cluster's own list, lowest address first. */
  listed = [];
  /** @type {Promise<string> | undefined} */
  #choice;
  #isSearching = false;
  #failed = "";
  #store;

  /**
   * @param {string} origin
   * @param {import("./store.js").Store} store
   */
  constructor(origin, store) {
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

  /**
   * Returns the listed servers that answer and reach the cluster, in the list's order, and the cluster's other present
   * and earlier addresses. Anybody may have those by now, so they get no secret.
   */
  async survey(timeoutMs = PROBE_TIMEOUT_MS) {
    const { listed } = this;
    const events = await Promise.all(listed.map((server) => this.probe(server, timeoutMs)));
    const living = listed.filter((_, index) => events[index]?.connected);
    const all = new Set([...listed, ...(events.find((event) => event?.connected)?.earlierServers ?? [])]);
    return { living, earlier: [...all].filter((server) => !living.includes(server)) };
  }

  /**
   * @param {string} path
   * @param {import("./http.js").Options} options
   * @returns {ReturnType<typeof send>}
   */
  async request(path, options) {
    const server = await this.choose();
    const answer = server ? await send(server, path, options, REQUEST_TIMEOUT_MS) : { status: 0, body: {} };
    if (!answer.status || answer.status >= 500) this.reconsider(server);
    return answer;
  }

  /** @returns {string[]} */
  #remembered() {
    return this.#store.get("servers")?.all ?? [];
  }

  async #search() {
    this.#isSearching = true;
    const order = [...new Set([this.origin, ...this.#remembered()])];
    order.sort((a, b) => Number(a === this.#failed) - Number(b === this.#failed));
    /** @type {{server: string, event: EventInfo}[]} */
    const answers = [];
    const best = () => answers.find(({ event }) => event.connected);
    const attempts = order.map(async (server, index) => {
      await sleep(index * HEAD_START_MS);
      const event = best() ? undefined : await this.probe(server);
      if (event) answers.push({ server, event });
      return best() ?? Promise.reject();
    });
    // A server that is cut off from the cluster still knows the last state.
    const found = await Promise.any(attempts).catch(() => answers[0]);
    this.#isSearching = false;
    if (!found) return "";
    this.current = found.server;
    this.event = found.event;
    this.remember(found.event.servers);
    return found.server;
  }
}
