import { backOffMs, isUnanswered, sleep } from "./http.js";

/** The route for each stored list of tokens. One revokes a token's whole paddle, and the other only the token. */
const ROUTES = { signOuts: "/me/tokens", revocations: "/me/token" };

/** Stores the tokens that this phone has given up, and asks for their revocation until the cluster confirms it. */
export class Revocations {
  #hasFailed = false;
  /** @type {Promise<void> | undefined} The first attempt of the delivery that is running. */
  #firstAttempt;
  #store;
  #servers;

  /**
   * @param {import("./store.js").Store} store
   * @param {import("./servers.js").Servers} servers
   */
  constructor(store, servers) {
    this.#store = store;
    this.#servers = servers;
  }

  get isEmpty() {
    return Object.keys(ROUTES).every((list) => !this.#tokens(list).length);
  }

  /** Whether a token is still valid after an attempt to revoke it. */
  get isUnconfirmed() {
    return this.#hasFailed && !this.isEmpty;
  }

  /**
   * Returns after one attempt, whether or not it has succeeded.
   * @param {{paddles?: string[], tokens: string[]}} revoked tokens whose paddles are signed out, and single tokens
   */
  async add({ paddles = [], tokens }) {
    this.#store.set("signOuts", [...new Set([...this.#tokens("signOuts"), ...paddles])]);
    this.#store.set("revocations", [...new Set([...this.#tokens("revocations"), ...tokens])]);
    await this.resume();
  }

  /** Sends the stored tokens. Another tab may send them too, which is harmless. */
  resume() {
    if (!this.#firstAttempt && !this.isEmpty) {
      this.#firstAttempt = this.#attempt();
      this.#firstAttempt.then(() => this.#repeat());
    }
    return this.#firstAttempt;
  }

  async #repeat() {
    for (let pauses = 0; !this.isEmpty; pauses++) {
      await sleep(backOffMs(pauses));
      await this.#attempt();
    }
    this.#firstAttempt = undefined;
    this.#hasFailed = false;
  }

  async #attempt() {
    for (const [list, route] of Object.entries(ROUTES)) {
      for (const token of this.#tokens(list)) {
        const { status } = await this.#servers.request(route, { token, method: "DELETE" });
        // A server of an earlier version lacks the route.
        this.#hasFailed = isUnanswered(status) || status === 404;
        if (this.#hasFailed) return;
        this.#store.set(
          list,
          this.#tokens(list).filter((other) => other !== token),
        );
      }
    }
  }

  /**
   * @param {string} list
   * @returns {string[]}
   */
  #tokens(list) {
    return this.#store.get(list) ?? [];
  }
}
