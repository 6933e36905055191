import { backOffMs, bidsPath, isUnanswered, randomId, sleep } from "./http.js";
import { shorten } from "./text.js";

/** This covers a failover and a change of server. Later, the guest may have changed their mind, and is asked. */
const REPEAT_FOR_MS = 60_000;
/** A dismissed bid is forgotten when a working sale has denied this often, for over a minute, that it has arrived. */
const DENIALS_MAX = 40;

/** @param {PendingBid} bid */
export const isStale = (bid) => !!bid.isDismissed || Math.abs(Date.now() - bid.wantedAtMs) > REPEAT_FOR_MS;

/**
 * Stores each bid with its idempotency key and repeats it until it is answered, also after a reload. A stale bid is
 * not placed any more, but a server may still hold it, so the outbox keeps asking what became of it.
 */
export class Outbox {
  /** @type {PendingBid[]} */
  #bids = [];
  /** The running deliveries. A bid that the guest sends again gets a new one. */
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

  /** The bids to show, which are nobody's business until a node has accepted their token. */
  get bids() {
    return this.#page.session.guest ? this.#bids : [];
  }

  /** Dismissed bids count too, because their outcome is still to be reported. */
  get isEmpty() {
    return !this.#stored().length;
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
    const { saleId, currency, decimals, premiumPermille } = target.sale;
    const [lot, title] = [target.lot, shorten(target.title)];
    this.repeat({
      key: randomId(),
      token,
      saleId,
      lot,
      title,
      kind,
      cents,
      count,
      money: { currency, decimals, premiumPermille },
    });
  }

  /** @param {Omit<PendingBid, "wantedAtMs">} bid */
  repeat(bid) {
    this.#replace(bid.key, [{ ...bid, wantedAtMs: Date.now() }]);
  }

  /**
   * Frees the lot for another bid. Nothing can take back a bid that has been sent.
   * @param {PendingBid} bid
   */
  dismiss(bid) {
    this.#replace(bid.key, [{ ...bid, isDismissed: true }]);
  }

  /** Forgets the bids of everybody who has used this phone. */
  clear() {
    this.#store.set("bids", []);
    this.resume();
  }

  /** Sends the stored bids. Another tab may send them too, which the key makes harmless. */
  resume() {
    const stored = this.#stored();
    this.#bids = stored.filter((bid) => !bid.isDismissed);
    for (const bid of stored) this.#deliver(bid);
  }

  /** @returns {PendingBid[]} */
  #stored() {
    const { token } = this.#page.session.credentials;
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

  /** @param {PendingBid} first */
  async #deliver({ key, wantedAtMs }) {
    const { servers, session } = this.#page;
    const delivery = `${key} ${wantedAtMs}`;
    const find = () => this.#stored().find((one) => one.key === key && one.wantedAtMs === wantedAtMs);
    if (this.#sending.has(delivery)) return;
    this.#sending.add(delivery);
    for (let pauses = 0, denials = 0; ; pauses++) {
      // The guest may dismiss the bid or sign out during the search for a server, so the bid is looked up after it.
      await servers.choose();
      const bid = find();
      if (!bid) break;
      const onlyRepeat = isStale(bid) || undefined;
      const request = { token: bid.token, key, body: { [bid.kind]: bid.cents, count: bid.count, onlyRepeat } };
      const { status, body, retryMs } = await servers.request(bidsPath(bid), request);
      if (onlyRepeat && !find()) break;
      if (status === 401) {
        session.noteRefusal();
      } else if (
        onlyRepeat ? status === 200 || /^(sale-over|no-such-(sale|lot))$/.test(body.code) : !isUnanswered(status)
      ) {
        await this.#onAnswer(bid, body);
        this.#replace(key, []);
        break;
      } else if (bid.isDismissed && !isUnanswered(status) && ++denials >= DENIALS_MAX) {
        this.#replace(key, []);
      }
      await sleep(backOffMs(pauses, retryMs));
    }
    this.#sending.delete(delivery);
  }
}
