import { backOffMs, bidsPath, isUnanswered, randomId, sleep } from "./http.js";
import { shorten } from "./text.js";

/** This covers a failover and a change of server. Later, the guest may have changed their mind, and is asked. */
const REPEAT_FOR_MS = 60_000;

/** @param {PendingBid} bid */
export const isStale = (bid) => Math.abs(Date.now() - bid.wantedAtMs) > REPEAT_FOR_MS;

/** Stores each bid with its idempotency key and repeats it until it is answered, also after a reload. */
export class Outbox {
  /** @type {PendingBid[]} */
  bids = [];
  #sending = new Set();
  #store;
  #page;
  #onAnswer;

  /**
   * @param {import("./store.js").Store} store
   * @param {Pick<Page, "servers" | "session">} page
   * @param {(bid: PendingBid, answer: Answer) => Promise<void>} onAnswer
   */
  constructor(store, page, onAnswer) {
    this.#store = store;
    this.#page = page;
    this.#onAnswer = onAnswer;
  }

  /** @param {Lot} lot */
  pendingOn(lot) {
    return this.bids.find((bid) => bid.saleId === lot.sale.saleId && bid.lot === lot.lot);
  }

  /**
   * @param {Lot} target
   * @param {BidKind} kind
   * @param {number} cents
   * @param {number} [count] how many to buy of a lot with a fixed price
   */
  place(target, kind, cents, count) {
    const token = this.#page.session.guest?.token;
    if (!token || this.pendingOn(target)) return;
    const { saleId, currency, decimals } = target.sale;
    const [lot, title] = [target.lot, shorten(target.title)];
    this.repeat({ key: randomId(), token, saleId, lot, title, kind, cents, count, money: { currency, decimals } });
  }

  /** @param {Omit<PendingBid, "wantedAtMs">} bid */
  repeat(bid) {
    this.#replace(bid.key, [{ ...bid, wantedAtMs: Date.now() }]);
  }

  /** @param {PendingBid} bid */
  discard(bid) {
    this.#replace(bid.key, []);
  }

  /** Sends the stored bids. Another tab may send them too, which the key makes harmless. */
  resume() {
    this.bids = this.#stored();
    for (const bid of this.bids) if (!this.#sending.has(bid.key)) this.#deliver(bid.key);
  }

  /** @returns {PendingBid[]} */
  #stored() {
    const token = this.#page.session.guest?.token;
    return (this.#store.get("bids") ?? []).filter((/** @type {PendingBid} */ bid) => bid.token === token);
  }

  /**
   * @param {string} key
   * @param {PendingBid[]} replacement
   */
  #replace(key, replacement) {
    this.#store.set("bids", [...this.#stored().filter((bid) => bid.key !== key), ...replacement]);
    this.resume();
  }

  /** @param {string} key */
  async #deliver(key) {
    const { servers, session } = this.#page;
    this.#sending.add(key);
    for (let pauses = 0; ; pauses++) {
      // The phone may fall asleep during the search for a server, so the bid's age is checked after it.
      await servers.choose();
      const bid = this.bids.find((one) => one.key === key);
      if (!bid || isStale(bid)) break;
      const request = { token: bid.token, key, body: { [bid.kind]: bid.cents, count: bid.count } };
      const { status, body, retryMs } = await servers.request(bidsPath(bid), request);
      if (status === 401) {
        session.noteRefusal();
      } else if (!isUnanswered(status)) {
        await this.#onAnswer(bid, body);
        this.discard(bid);
        break;
      }
      await sleep(backOffMs(pauses, retryMs));
    }
    this.#sending.delete(key);
  }
}
