// Decides which lots the list shows, and in which order.
import { simplify } from "./money.js";
import { isOver } from "./sales.js";

/** @import { Sales } from "./sales.js" */

const SOON_MS = 5 * 60_000;

/** @param {string} text */
const fold = (text) => simplify(text).normalize("NFD").replace(/\p{M}/gu, "").replace(/ß/g, "ss");

/**
 * The open lot of a live sale can end at any moment.
 * @param {Sales} sales
 * @param {Lot} lot
 */
export function isEndingSoon(sales, lot) {
  return lot.state === "open" && !isOver(lot) && (lot.sale.way === "live" || sales.leftMs(lot) <= SOON_MS);
}

/**
 * Returns a test for the lots that contain every word of a query. It remembers its verdicts.
 * @param {string} query
 * @returns {(lot: Lot) => number} 2 for the lot with that very number, 1 for another match, and 0 for none
 */
export function searchFor(query) {
  const wanted = fold(query).replace(/^(lot\b|#) */, "");
  const verdicts = new WeakMap();
  return (lot) => {
    if (!wanted) return 1;
    if (!verdicts.has(lot)) {
      const text = fold([lot.lot, lot.title, lot.description, lot.seller].join(" "));
      const isItsNumber = fold(lot.lot).replace(/^0+/, "") === wanted.replace(/^0+/, "");
      verdicts.set(lot, isItsNumber ? 2 : Number(wanted.split(" ").every((word) => text.includes(word))));
    }
    return verdicts.get(lot);
  };
}

/**
 * Returns the lots of each filter: those still to be sold, with open ones first, and those that have ended.
 * @param {Sales} sales
 * @param {Lot[]} lots
 * @param {(lot: Lot) => number} search
 * @returns {Record<string, {current: Lot[], ended: Lot[]}>}
 */
export function filterLots(sales, lots, search) {
  const rank = (/** @type {Lot} */ lot) => search(lot) * 2 + Number(lot.state === "open");
  const found = lots.filter(search).sort((a, b) => rank(b) - rank(a));
  const split = (/** @type {Lot[]} */ some) => ({
    current: some.filter((lot) => !isOver(lot)),
    ended: some.filter(isOver),
  });
  const soon = found
    .filter((lot) => isEndingSoon(sales, lot))
    .map((lot) => ({ lot, ms: lot.endsAtMs ? sales.leftMs(lot) : 0 }));
  return {
    all: split(found),
    mine: split(found.filter((lot) => sales.standing(lot))),
    soon: split(soon.sort((a, b) => Math.round((a.ms - b.ms) / 1000)).map(({ lot }) => lot)),
  };
}
