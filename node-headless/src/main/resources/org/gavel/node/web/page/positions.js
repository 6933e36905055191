import { isOver } from "./sales.js";

/** @type {Position["name"][]} The positions that only the ledger can confirm once the bidding is over. */
const BILLED = ["won", "bought", "cancelled", "reassigned"];

/**
 * Remembers the guest's last position on each lot, and the news that they have not dismissed, also after a reload.
 * It has at most one entry for each lot on sale.
 */
export class Positions {
  /** @type {Map<string, Position>} */
  #byLot = new Map();
  /** Names the event and the paddle that the positions belong to. */
  #owner = "";
  #saved = "";
  #store;
  #page;

  /**
   * @param {import("./store.js").Store} store
   * @param {Pick<Page, "sales" | "session">} page
   */
  constructor(store, page) {
    this.#store = store;
    this.#page = page;
  }

  /**
   * Records the guest's present position. It returns nothing while the server cannot tell.
   * @param {Lot} lot
   * @returns {{before: Position | undefined, after: Position} | undefined}
   */
  update(lot) {
    const { sales } = this.#page;
    if (!sales.me) return undefined;
    this.#load();
    const before = this.#byLot.get(lot.key);
    const needsLedger = before && BILLED.includes(before.name) && (isOver(lot) || lot.fixedPrice);
    if (needsLedger && sales.me.billsKnown === false) return undefined;
    /** @type {Position["name"]} */
    const name = sales.standing(lot) || (isOver(lot) ? "closed" : "none");
    const after = { name, priceCents: sales.priceCents(lot), units: sales.units(lot), unread: before?.unread };
    this.#byLot.set(lot.key, after);
    return { before, after };
  }

  /**
   * @param {string} key
   * @param {News} [news] nothing if no message about the lot waits for the guest
   */
  setUnread(key, news) {
    const position = this.#byLot.get(key);
    if (position) position.unread = news;
  }

  /**
   * Stores the positions on the lots that the guest has a part in.
   * @param {Map<string, Lot>} lots all that the page knows
   */
  save(lots) {
    const { sales } = this.#page;
    if (!sales.me || !this.#owner) return;
    if (sales.isLoaded) for (const key of this.#byLot.keys()) if (!lots.has(key)) this.#byLot.delete(key);
    const own = [...this.#byLot].filter(([, { name, unread }]) => unread || (name !== "none" && name !== "closed"));
    const record = { owner: this.#owner, lots: own };
    const text = JSON.stringify(record);
    if (text !== this.#saved) this.#store.set("positions", record);
    this.#saved = text;
  }

  /** Leaves nothing about the guest on this phone. */
  forget() {
    this.#byLot.clear();
    this.#owner = this.#saved = "";
    this.#store.set("positions", {});
  }

  #load() {
    const { sales, session } = this.#page;
    const owner = `${session.guest?.instance}/${sales.me?.paddle}`;
    if (owner === this.#owner) return;
    const stored = this.#store.get("positions");
    this.#owner = owner;
    this.#byLot = new Map(stored?.owner === owner ? stored.lots : []);
  }
}
