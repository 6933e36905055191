import { backOffMs, isUnanswered, sleep } from "./http.js";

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

  /** @returns {string[]} */
  get tokens() {
    return this.#store.get("revocations") ?? [];
  }

  /** Whether a token is still valid after an attempt to revoke it. */
  get isUnconfirmed() {
    return this.#hasFailed && this.tokens.length > 0;
  }

  /**
   * Returns after one attempt, whether or not it has succeeded.
   * @param {string[]} tokens
   */
  async add(tokens) {
    this.#store.set("revocations", [...new Set([...this.tokens, ...tokens])]);
    await this.resume();
  }

  /** Sends the stored tokens. Another tab may send them too, which is harmless. */
  resume() {
    if (!this.#firstAttempt && this.tokens.length) {
      this.#firstAttempt = this.#attempt();
      this.#firstAttempt.then(() => this.#repeat());
    }
    return this.#firstAttempt;
  }

  async #repeat() {
    for (let pauses = 0; this.tokens.length; pauses++) {
      await sleep(backOffMs(pauses));
      await this.#attempt();
    }
    this.#firstAttempt = undefined;
    this.#hasFailed = false;
  }

  async #attempt() {
    for (const token of this.tokens) {
      const { status } = await this.#servers.request("/me/token", { token, method: "DELETE" });
      // A server of an earlier version lacks the route.
      this.#hasFailed = isUnanswered(status) || status === 404;
      if (this.#hasFailed) return;
      this.#store.set(
        "revocations",
        this.tokens.filter((other) => other !== token),
      );
    }
  }
}
