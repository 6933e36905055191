import { lotKey } from "./sales.js";

/** The marks of this many items are kept, which is more than a server lists for one evening. */
const MARKS_MAX = 1000;
/** These stay true whatever happens to their lot next. Any other item is replaced by a later one about that lot. */
const LASTING = /-taken-back$|^(bids-removed|maximum-ended|bought)$/;

/**
 * Returns a short FNV-1a hash, so that many marks fit into a link.
 * @param {string} text
 */
function hash(text) {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  return (value >>> 0).toString(36);
}

/**
 * Names what an item is about: its lot, its sale, or only itself.
 * @param {NewsItem} item
 */
export const subjectOf = ({ id, saleId, lot }) => (saleId ? lotKey(saleId, lot ?? "") : id);

/**
 * Whether an item is about a purchase at a fixed price. The answer to the guest's own purchase says nothing of another.
 * @param {NewsItem} item
 */
export const isOfPurchase = ({ kind }) => kind === "bought" || kind === "purchase-taken-back";

/** Holds the guest's news as the server lists it, and remembers which items the guest has read. */
export class News {
  /** @type {NewsItem[]} */
  items = [];
  /** @type {Set<string>} */
  #marks;
  #store;
  #page;

  /**
   * @param {import("./store.js").Store} store
   * @param {Pick<Page, "session" | "sales">} page
   * @param {string} [moved] the marks that the page has brought from another address
   */
  constructor(store, page, moved) {
    this.#store = store;
    this.#page = page;
    this.#marks = new Set();
    this.reload();
    if (moved) this.addMarks(moved);
  }

  /** @param {string} moved the marks that the page has brought from another address */
  addMarks(moved) {
    for (const mark of moved.split(".")) this.#marks.add(mark);
    this.#save();
  }

  /** Takes in what another tab has read. */
  reload() {
    this.#marks = new Set([...(this.#store.get("news")?.read ?? []), ...this.#marks]);
  }

  /** Returns the items to show, oldest first, each with whether it is the latest about its subject. */
  get unread() {
    if (!this.#page.sales.me) return [];
    const latest = new Map(this.items.map((item) => [subjectOf(item), item]));
    const isOfCancelledSale = (/** @type {NewsItem} */ { saleId, lot }) =>
      saleId && lot && latest.get(lotKey(saleId, ""))?.kind === "sale-cancelled";
    return this.items
      .filter((item) => !isOfCancelledSale(item))
      .map((item) => ({ item, isLatest: latest.get(subjectOf(item)) === item }))
      .filter(({ item, isLatest }) => (isLatest || LASTING.test(item.kind)) && !this.#isRead(item));
  }

  /** The marks that the page takes along to another address. */
  get link() {
    return this.items
      .filter((item) => this.#isRead(item))
      .map((item) => this.#mark(item))
      .join(".");
  }

  /** @param {string} subject */
  about(subject) {
    return this.items.filter((item) => subjectOf(item) === subject);
  }

  /** @param {NewsItem[]} items */
  markRead(items) {
    const fresh = items.filter((item) => !this.#isRead(item));
    if (!fresh.length) return;
    this.reload();
    for (const item of fresh) this.#marks.add(this.#mark(item));
    this.#save();
  }

  /** Leaves nothing about the guest on this phone. */
  forget() {
    this.items = [];
    this.#marks.clear();
    this.#save();
  }

  /** @param {NewsItem} item */
  #isRead(item) {
    return this.#marks.has(this.#mark(item));
  }

  /**
   * Another event uses the same IDs again, and two guests may get an item of the same ID.
   * @param {NewsItem} item
   */
  #mark({ id, kind }) {
    const { session, sales } = this.#page;
    return hash(`${session.guest?.instance} ${sales.me?.paddle} ${id} ${kind}`);
  }

  #save() {
    this.#store.set("news", { read: [...this.#marks].slice(-MARKS_MAX) });
  }
}
