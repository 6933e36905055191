// Writes and reads amounts by the rules of org.gavel.protocol.text.AmountFormat.
import { intl, locale, t } from "./locale.js";

const CENTS_MAX = 9e15;
const CODE_CHARS_MAX = 3;
const SPACE = "\u00a0";
const NUMBER = /^(\d+|[1-9]\d{0,2}([., '_\u066c])\d{3}(?:\2\d{3})*|\d{1,2}(?:,\d\d)+,\d{3})?(?:([.,\u066b])(\d\d?))?$/;
// The list is fixed, because other letters may change the amount, as in "5k" or "50 ct".
const CURRENCY = /^(|(?!¢)\p{Sc}|euros?|dollars?|pounds?|francs?|eur|usd|gbp|chf|s?fr\.?|kr\.?|tl|円|元|원)$/u;

/**
 * Splits a whole amount as the guest's region writes it. The pound sign stands in for any currency.
 * @param {number} whole
 */
function partsOf(whole) {
  return intl(
    Intl.NumberFormat,
    { style: "currency", currency: "GBP", currencyDisplay: "narrowSymbol", useGrouping: true, numberingSystem: "latn" },
    locale.amounts,
  )
    .formatToParts(whole)
    .map((part) => (locale.isMixed && part.type === "group" ? { ...part, value: SPACE } : part));
}

/**
 * A symbol or a code stands where the region puts its own, and a word such as "Tokens" follows the number.
 * @param {number} cents
 * @param {MoneyStyle} style
 * @param {boolean} aligned whether whole amounts show decimals beside a symbol too, as in a bill
 */
export function formatMoney(cents, { currency = "", decimals, isPlain }, aligned = false) {
  // Dividing a large amount by 100 would round its cents.
  const digits = String(Math.abs(cents)).padStart(3, "0");
  const parts = partsOf(Number(digits.slice(0, -2)));
  const text = (/** @type {string[]} */ ...types) =>
    parts.map(({ type, value }) => (types.includes(type) ? value : "")).join("");
  const isSymbol = /\p{Sc}$/u.test(currency);
  const isWord = !isSymbol && currency.length > CODE_CHARS_MAX;
  const hasFraction = cents % 100 || (!isPlain && decimals !== 0 && (aligned || !isSymbol));
  const number = text("integer", isPlain ? "" : "group") + (hasFraction ? text("decimal") + digits.slice(-2) : "");
  const gap = currency && (!isSymbol || /\s/.test(text("literal"))) ? SPACE : "";
  const leads = !isWord && parts[0].type === "currency";
  return (cents < 0 ? "−" : "") + (leads ? currency + gap + number : number + gap + currency);
}

/**
 * Reads a typed amount. "1.200" and "1,200" are both read as thousands. Unless the guest's region writes them that
 * way, the amount is marked as ambiguous, so that the guest is asked.
 * @param {string} text
 * @returns {{cents: number, ambiguous?: boolean, error?: string}}
 */
export function parseMoney(text, currency = "") {
  const own = simplify(currency);
  const around = /^(\D*?)([.,\u066b]?\d(?:.*\d)?)(?:[.,][-–—]{1,2})?(\D*)$/.exec(simplify(text));
  let [, before = "", number = "", behind = ""] = around ?? [];
  if (/\p{L}$/u.test(before) && number[0] === ".") {
    // The point in "Fr.50" belongs to the currency.
    [before, number] = [before + ".", number.slice(1)];
  }
  const parts = NUMBER.exec(number);
  const hasOnlyCurrency = [before.trim(), behind.trim()].every((word) => word === own || CURRENCY.test(word));
  if (!around || !hasOnlyCurrency || !parts || (parts[3] && parts[1]?.includes(parts[3]))) {
    return { cents: 0, error: t("amount.invalid", { amount: formatMoney(12550, {}) }) };
  }
  const cents = Number((parts[1] ?? "").replace(/\D/g, "") + (parts[4] ?? "").padEnd(2, "0"));
  const group = partsOf(1e6).find(({ type }) => type === "group")?.value;
  const mark = /^[1-9]\d{0,2}([.,])\d{3}$/.exec(number)?.[1];
  return cents > CENTS_MAX ? { cents: 0, error: t("amount.tooLarge") } : { cents, ambiguous: !!mark && mark !== group };
}

/**
 * Replaces the digits, spaces and punctuation of all scripts with those of ASCII.
 * @param {string} text
 */
export function simplify(text) {
  return text
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Nd}/gu, (digit) => {
      // Unicode keeps digits in runs from 0 to 9.
      const code = Number(digit.codePointAt(0));
      let zero = code;
      while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero--;
      return String((code - zero) % 10);
    })
    .replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize("NFKC"))
    .replace(/[\u2019\u02bc]/g, "'")
    .replace(/\u060c/g, ",")
    .replace(/\s/g, " ")
    .trim()
    .toLowerCase();
}
