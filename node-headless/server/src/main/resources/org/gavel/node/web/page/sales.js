import { applyPrices, dropEarlyPrices } from "./prices.js";
import { LOT_TEXTS } from "./text.js";

/** Smaller differences between two readings of a sale's clock are network delay, and would make countdowns stutter. */
const CLOCK_TOLERANCE_MS = 400;
/** A sale that has just been started answers sooner than this. */
const AWAITED_MAX_MS = 3000;
/** An event leaves these out while they are unchanged. */
const KEPT_FIELDS = /** @type {const} */ ([...LOT_TEXTS, "picture"]);

/**
 * @param {string} saleId
 * @param {string} lot
 */
export const lotKey = (saleId, lot) => `${saleId}/${lot}`;

/** @param {Lot} lot */
export const isOver = (lot) => lot.sale.state === "finished" || (lot.state !== "open" && lot.state !== "waiting");

/**
 * A correction of a lot that is open again is out of date, and will be withdrawn in a moment. A fixed price stays as
 * it is listed, whatever one buyer pays.
 * @param {Lot} lot
 */
const correctionOf = (lot) => (isOver(lot) && !lot.fixedPrice ? lot.correction : undefined);

/** @param {Lot} lot */
export const isSold = (lot) => correctionOf(lot)?.sold ?? lot.state === "sold";

/** @param {Lot} lot */
export const isSoldToHighBidder = (lot) => correctionOf(lot)?.toHighBidder ?? lot.state === "sold";

/** @param {Lot} lot */
export const isSoldOut = (lot) => lot.fixedPrice?.left === 0;

/**
 * The sale knows of a purchase first. The bill has it a moment later, and also has the desk's corrections.
 * @param {Me} [me]
 * @returns {Map<string, number>}
 */
function countUnits(me) {
  const units = new Map();
  for (const { saleId, listedLot } of me?.bills?.flatMap((bill) => bill.purchases) ?? []) {
    if (listedLot) units.set(lotKey(saleId, listedLot), (units.get(lotKey(saleId, listedLot)) ?? 0) + 1);
  }
  for (const { saleId, lot, bought } of me?.lots ?? []) {
    if (!bought) continue;
    const cancelled = me?.cancelledLots?.filter((one) => one.saleId === saleId && one.lot.startsWith(lot + "/"));
    const key = lotKey(saleId, lot);
    units.set(key, Math.max(units.get(key) ?? 0, bought - (cancelled?.length ?? 0)));
  }
  return units;
}

/** Holds the sales as the event stream describes them, and the guest's part in them. */
export class Sales {
  /** @type {Map<string, Sale>} */
  byId = new Map();
  /** @type {string[] | undefined} The sales that exist, which may not all have arrived. */
  #ids;
  /** @type {string[]} The sales that have not answered the server yet. */
  #awaited = [];
  /** Since when the server has been waiting for a sale's first answer. */
  #awaitedSinceMs = Infinity;
  /** @type {Me | undefined} */
  me;
  /** @type {Map<string, number>} The lots that the guest has bid on, each with the guest's maximum or 0. */
  #mine = new Map();
  /** @type {Map<string, number>} The lots on the guest's bill, with their prices. */
  #bought = new Map();
  /** @type {Set<string>} The lots that a clerk has taken off the guest's bill. */
  #cancelled = new Set();
  /** @type {Map<string, number>} How many the guest has of each lot with a fixed price. */
  #units = new Map();
  #now;

  /** @param {() => number} now a clock that the phone's owner cannot set */
  constructor(now) {
    this.#now = now;
  }

  get isLoaded() {
    return !!this.#ids?.every((id) => this.byId.has(id));
  }

  /** Whether a sale exists that does not answer the server, so that its lots are missing. */
  get isStalled() {
    return !this.isLoaded && this.#now() - this.#awaitedSinceMs > AWAITED_MAX_MS;
  }

  get lots() {
    return [...this.byId.values()].flatMap((sale) => [...sale.lots.values()]);
  }

  /**
   * @param {string | undefined} saleId nothing for any sale
   * @param {string} lot
   */
  find(saleId, lot) {
    return saleId ? this.byId.get(saleId)?.lots.get(lot) : this.lots.find((one) => one.lot === lot);
  }

  /**
   * Applies an event. It returns false for changes to an unknown sale, which the page has to ask for again.
   * @param {SaleEvent} event
   */
  apply({ lots = [], complete, timeMs, clockRunning, ...terms }) {
    const known = this.byId.get(terms.saleId);
    if (!known && !complete) return false;
    const sale = Object.assign(known ?? { lots: new Map(), timeMs, readAtMs: this.#now() }, terms);
    sale.plannedCloseMs = terms.plannedCloseMs;
    this.byId.set(sale.saleId, sale);
    this.setClock({ ...terms, timeMs, clockRunning });
    if (complete) sale.lots = new Map();
    dropEarlyPrices(sale);
    for (const lot of lots) {
      const before = sale.lots.get(lot.lot);
      const kept = lot.title === undefined && Object.fromEntries(KEPT_FIELDS.map((name) => [name, before?.[name]]));
      sale.lots.set(lot.lot, { ...kept, ...lot, sale, key: lotKey(sale.saleId, lot.lot) });
    }
    return true;
  }

  /**
   * Applies new prices, and returns false if the sale is unknown.
   * @param {{saleId: string, seq: number, lots: any[][]}} event
   * @param {boolean} isEarly
   */
  applyPrices(event, isEarly) {
    const sale = this.byId.get(event.saleId);
    if (sale) applyPrices(sale, event, isEarly);
    return !!sale;
  }

  /**
   * Adds descriptions to the lots that lack them. Everything else comes from the stream, which may be newer.
   * @param {string} saleId
   * @param {LotFields[]} lots
   */
  describe(saleId, lots) {
    for (const { lot, title, description } of lots) {
      const known = this.find(saleId, lot);
      const lacks = known && known.description === undefined && known.title === title;
      if (lacks) known.sale.lots.set(lot, { ...known, description });
    }
  }

  /** @param {SaleClock} clock */
  setClock({ saleId, timeMs, clockRunning, connected }) {
    const sale = this.byId.get(saleId);
    if (!sale) return;
    sale.connected = connected;
    if (!clockRunning || !sale.clockRunning || Math.abs(this.#timeMs(sale) - timeMs) > CLOCK_TOLERANCE_MS) {
      Object.assign(sale, { timeMs, clockRunning, readAtMs: this.#now() });
    }
  }

  /**
   * @param {string[]} [ids] nothing to forget all sales
   * @param {string[]} [awaited] further sales, which have not answered the server yet
   */
  keepOnly(ids, awaited = []) {
    this.#ids = ids && [...ids, ...awaited];
    this.#awaited = awaited;
    this.#awaitedSinceMs = awaited.length ? Math.min(this.#awaitedSinceMs, this.#now()) : Infinity;
    for (const [id, sale] of this.byId) {
      if (ids?.includes(id)) continue;
      if (awaited.includes(id))
        Object.assign(sale, { connected: false, timeMs: this.#timeMs(sale), clockRunning: false });
      else this.byId.delete(id);
    }
  }

  /** @param {Me} [me] */
  setMe(me) {
    // The server knows the guest's lots only in the sales that have answered it.
    if (me && me.paddle === this.me?.paddle) {
      const { lots } = me;
      const isMissing = (/** @type {string} */ id) =>
        this.#awaited.includes(id) && lots.every((one) => one.saleId !== id);
      me = { ...me, lots: [...lots, ...this.me.lots.filter(({ saleId }) => isMissing(saleId))] };
    }
    this.me = me;
    this.#mine = new Map(me?.lots.map((one) => [lotKey(one.saleId, one.lot), one.maximumCents ?? 0]));
    const purchases = me?.bills?.flatMap((bill) => bill.purchases);
    this.#bought = new Map(purchases?.map((one) => [lotKey(one.saleId, one.lot), one.priceCents]));
    this.#cancelled = new Set(me?.cancelledLots?.map((one) => lotKey(one.saleId, one.lot)));
    this.#units = countUnits(me);
  }

  /**
   * Returns how many the guest has of a lot with a fixed price.
   * @param {Lot} lot
   */
  units(lot) {
    return this.#units.get(lot.key) ?? 0;
  }

  /**
   * Returns the time until the lot ends, or Infinity if no clock ends it.
   * @param {Lot} lot
   */
  leftMs(lot) {
    return lot.state === "open" && lot.endsAtMs ? Math.max(0, lot.endsAtMs - this.#timeMs(lot.sale)) : Infinity;
  }

  /**
   * The ledger decides who has won. It hears of a hammer a moment later, and until then the hammer counts.
   * @param {Lot} lot
   * @returns {Standing}
   */
  standing(lot) {
    if (lot.fixedPrice) return this.units(lot) ? "bought" : "";
    if (isOver(lot) && this.#bought.has(lot.key)) return "won";
    const isHigh = !!this.me && lot.paddle === this.me.paddle;
    const isOnBill = isHigh || !!this.me?.billPaddles?.includes(lot.paddle ?? 0);
    if (!lot.bids || !(isHigh || this.#mine.has(lot.key))) return "";
    if (isOnBill && lot.state === "sold") {
      if (!this.#cancelled.has(lot.key)) return "won";
      return lot.correction?.sold ? "reassigned" : "cancelled";
    }
    if (isOnBill && isSoldToHighBidder(lot)) return "won";
    if (isOver(lot)) return isSold(lot) ? "lost" : "unsold";
    if (!isHigh) return isOnBill ? "partner" : "outbid";
    return lot.reserveMet === false ? "reserve" : "winning";
  }

  /**
   * Returns the lot's price, which the guest's bill or a correction may have changed.
   * @param {Lot} lot
   */
  priceCents(lot) {
    const correction = correctionOf(lot);
    const billed = isOver(lot) ? this.#bought.get(lot.key) : undefined;
    return billed ?? (correction?.sold ? correction.priceCents : lot.priceCents);
  }

  /** @param {Lot} lot */
  isHighBidder(lot) {
    return ["winning", "reserve"].includes(this.standing(lot));
  }

  /**
   * Returns the guest's maximum while it is in force, or 0.
   * @param {Lot} lot
   */
  maximumCents(lot) {
    return (this.isHighBidder(lot) && this.#mine.get(lot.key)) || 0;
  }

  /** @param {Sale} sale */
  #timeMs(sale) {
    return sale.timeMs + (sale.clockRunning ? this.#now() - sale.readAtMs : 0);
  }
}
