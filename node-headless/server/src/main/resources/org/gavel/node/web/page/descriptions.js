import { sleep } from "./http.js";

/** Descriptions that did not arrive are requested again after this time. */
const RETRY_MS = 1500;

/** Loads the lots' descriptions when they are needed. They would more than double the size of the event stream. */
export class Descriptions {
  #loading = new Set();
  #page;

  /** @param {Pick<Page, "servers" | "session" | "sales">} page */
  constructor(page) {
    this.#page = page;
  }

  /**
   * Loads one lot's description if it is missing.
   * @param {Lot} lot
   * @param {() => void} onLoad
   */
  loadOne(lot, onLoad) {
    if (lot.description === undefined) this.#load(lot.sale, `/lots/${encodeURIComponent(lot.lot)}`, onLoad);
  }

  /**
   * Loads all descriptions of the sales in which one of these lots lacks its own.
   * @param {Lot[]} lots
   * @param {() => void} onLoad
   */
  loadAll(lots, onLoad) {
    const sales = new Set(lots.filter((lot) => lot.description === undefined).map((lot) => lot.sale));
    for (const sale of sales) this.#load(sale, "", onLoad);
  }

  /**
   * @param {Sale} sale
   * @param {string} part
   * @param {() => void} onLoad
   */
  async #load({ saleId }, part, onLoad) {
    const { servers, session, sales } = this.#page;
    const path = `/sales/${encodeURIComponent(saleId)}${part}`;
    if (this.#loading.has(path)) return;
    this.#loading.add(path);
    const { status, body } = await servers.request(path, session.credentials);
    if (status === 200) {
      sales.describe(saleId, body.lots ?? [body]);
      onLoad();
    }
    await sleep(RETRY_MS);
    this.#loading.delete(path);
  }
}
