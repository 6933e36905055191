import { EventParser } from "./event-parser.js";
import { backOffMs, isUnanswered, randomId, send, sleep } from "./http.js";

const REQUEST_MS = 2000;

/** Is the page's end of one lean stream. It completes shortened events, and tells the server which lot is open. */
export class LeanStream {
  id = randomId();
  #parser = new EventParser();
  /** @type {Record<string, any>} The last event of each type that may be shortened. */
  #last = {};
  /** @type {Map<string, NewsItem> | undefined} It is unknown until the first news or beat. */
  #news;
  #wanted = "";
  /** @type {string | undefined} It is unknown after a request without an answer. */
  #told = "";
  #isTelling = false;
  #server;
  #signal;

  /**
   * @param {string} server
   * @param {AbortSignal} signal ends the stream
   */
  constructor(server, signal) {
    this.#server = server;
    this.#signal = signal;
  }

  /**
   * Returns the events that these bytes complete, with every beat, account and list of news in full.
   * @param {Uint8Array} bytes
   */
  push(bytes) {
    return this.#parser.push(bytes).flatMap(({ type, data }) => {
      const last = this.#last;
      if (type === "news") return this.#changeNews(data);
      // A stream begins without news, and sends any that there is before its first beat.
      if (type === "beat" && !this.#news && last.me) return [this.#changeNews({}), { type, data: (last.beat = data) }];
      if (type === "beat" || type === "me") last[type] = data;
      if (type === "me-changes") {
        last.me = { ...last.me, ...data.changed };
        for (const name of data.removed) delete last.me[name];
        return { type: "me", data: last.me };
      }
      if (type !== "tick") return { type, data };
      const sales = [...data.timesMs].map((timeMs, index) => ({ ...last.beat.sales[index], timeMs }));
      return { type: "beat", data: { ...last.beat, sales } };
    });
  }

  /** @param {{items?: NewsItem[], gone?: string[]}} changes */
  #changeNews({ items = [], gone = [] }) {
    const news = (this.#news ??= new Map());
    for (const id of gone) news.delete(id);
    for (const item of items) news.set(item.id, item);
    return { type: "news", data: /** @type {any} */ ([...news.values()]) };
  }

  /**
   * Asks for this lot's prices without delay. It sends one request at a time, so that they arrive in order.
   * @param {Lot} [lot] nothing if no lot is open
   */
  async setOpenLot(lot) {
    this.#wanted = lot ? "?" + new URLSearchParams({ saleId: lot.sale.saleId, lot: lot.lot }) : "";
    if (this.#isTelling) return;
    this.#isTelling = true;
    for (let failures = 0; this.#told !== this.#wanted && !this.#signal.aborted;) {
      const query = this.#wanted;
      const path = `/events/${this.id}/open-lot${query}`;
      const { status, retryMs } = await send(this.#server, path, { method: "POST" }, REQUEST_MS);
      this.#told = isUnanswered(status) ? undefined : query;
      if (isUnanswered(status)) await sleep(backOffMs(failures++, retryMs));
    }
    this.#isTelling = false;
  }
}
