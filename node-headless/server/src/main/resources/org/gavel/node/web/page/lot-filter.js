// Decides which lots the list shows, and in which order.
import { intl, SOON_MS } from "./locale.js";
import { categoryKey, nameKey } from "./names.js";
import { isOver } from "./sales.js";
import { LOT_TEXTS } from "./text.js";

/** @import { Sales } from "./sales.js" */

/** @type {Record<string, string>} Unicode does not split these letters into a plain one and a mark. */
const PLAIN_LETTERS = { ø: "o", ł: "l", đ: "d", æ: "ae", œ: "oe" };

/** @type {Record<string, (sales: Sales, lot: Lot) => number>} The values by which a guest can sort, lowest first. */
const ORDERS = {
  close: (sales, lot) => (lot.state === "open" && lot.sale.way === "live" ? 0 : sales.leftMs(lot)),
  cheapest: (sales, lot) => sales.priceCents(lot),
  dearest: (sales, lot) => -sales.priceCents(lot),
};

/**
 * Reduces a text to plain small letters.
 * @param {string} text
 * @param {string} umlaut what the two dots become: "e" makes "kaese" of "Käse"
 */
const fold = (text, umlaut = "") =>
  nameKey(text)
    .replace(/\u0308/g, umlaut)
    .replace(/\p{M}/gu, "")
    .replace(/[^ -~]/g, (letter) => PLAIN_LETTERS[letter] ?? letter);

/**
 * Returns the lots' categories in alphabetical order. Each appears once, however the lots spell it.
 * @param {Lot[]} lots
 */
export function categoriesOf(lots) {
  const spellings = new Set(lots.map((lot) => lot.category ?? ""));
  // The first spelling of each category is shown, as in the workbook.
  const names = new Map([...spellings].reverse().map((category) => [categoryKey(category), category]));
  names.delete("");
  return [...names.values()].sort(intl(Intl.Collator, {}).compare);
}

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
 * @returns {(lot: Lot) => number} 3 for the lot with that very number, 2 for a match of the texts, 1 for the lot whose
 *   number ends the query, and 0 for no match
 */
export function searchFor(query) {
  const wanted = fold(query).replace(/^(lot\b|#) */, "");
  // Any word may stand before a number, because the lot's card may be in another language than the phone.
  const numbers = [wanted, wanted.replace(/^\p{L}{2,}[.°:#-]*(?=\d)|^n\.?[°º]/u, ""), wanted.replace(/^.* /, "")];
  const spellings = [wanted, fold(query, "e")].map((spelling) => spelling.split(" "));
  const verdicts = new WeakMap();
  return (lot) => {
    if (!wanted) return 1;
    if (!verdicts.has(lot)) {
      const written = [lot.lot, ...LOT_TEXTS.map((name) => lot[name])].join(" ");
      const text = `${fold(written)} ${fold(written, "e")}`;
      const asNumber = numbers.findIndex((number) => fold(lot.lot).replace(/^0+/, "") === number.replace(/^0+/, ""));
      const hasWords = spellings.some((words) => words.every((word) => text.includes(word)));
      verdicts.set(lot, asNumber === 0 ? 3 : hasWords ? 2 : Number(asNumber > 0));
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
export function filterLots(sales, lots, search, { category = "", order = "" } = {}) {
  const rank = (/** @type {Lot} */ lot) => search(lot) * 2 + Number(lot.state === "open");
  const wanted = categoryKey(category);
  const matching = lots
    .filter((lot) => search(lot) && (!wanted || categoryKey(lot.category ?? "") === wanted))
    .sort((a, b) => rank(b) - rank(a));
  const found = order ? sortLots(sales, matching, order) : matching;
  const split = (/** @type {Lot[]} */ some) => ({
    current: some.filter((lot) => !isOver(lot)),
    ended: some.filter(isOver),
  });
  const soon = found.filter((lot) => isEndingSoon(sales, lot));
  return {
    all: split(found),
    mine: split(found.filter((lot) => sales.standing(lot))),
    soon: split(order ? soon : sortLots(sales, soon, "close")),
    unbid: split(found.filter((lot) => !lot.bids && !lot.fixedPrice && !isOver(lot))),
  };
}

/**
 * @param {Sales} sales
 * @param {Lot[]} lots
 * @param {string} order
 */
function sortLots(sales, lots, order) {
  // The clock runs while it is read, which must not reorder lots that close together.
  const precision = order === "close" ? 1000 : 1;
  return lots
    .map((lot) => ({ lot, value: ORDERS[order](sales, lot) }))
    .sort((a, b) => Math.round((a.value - b.value) / precision) || 0)
    .map(({ lot }) => lot);
}
