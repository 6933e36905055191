// Applies the rows in which the lean stream sends what bids have changed.
import { isolate } from "./text.js";

/** These are the columns of a row, after the lot number. */
const PRICE_FIELDS = /** @type {const} */ ([
  "priceCents",
  "minimumCents",
  "confirmAboveCents",
  "bids",
  "paddle",
  "endsAtMs",
  "leaderName",
  "reserveMet",
  "buyNowCents",
  "fixedPrice",
]);

/**
 * An early event has only the lots that the guest follows, so it leaves the seq after which a stream resumes alone.
 * @param {Sale} sale
 * @param {{seq: number, lots: any[][]}} event
 * @param {boolean} isEarly
 */
export function applyPrices(sale, { seq, lots }, isEarly) {
  if (!isEarly) {
    dropEarlyPrices(sale);
    sale.seq = seq;
  }
  for (const [number, ...values] of lots) {
    const known = sale.lots.get(number);
    if (!known) continue;
    const lot = { ...known, ...Object.fromEntries(PRICE_FIELDS.map((name, column) => [name, values[column]])) };
    if (lot.leaderName !== undefined) lot.leaderName = isolate(lot.leaderName);
    if (isEarly) lot.early = { seq, before: known.early?.before ?? known };
    sale.lots.set(number, lot);
  }
}

/**
 * Returns all lots to the sale's seq, from which every other event counts its changes. Such an event may leave out a
 * lot whose early price has been undone.
 * @param {Sale} sale
 */
export function dropEarlyPrices(sale) {
  for (const { lot, early, description } of sale.lots.values()) {
    if (early) sale.lots.set(lot, { ...early.before, description });
  }
}
