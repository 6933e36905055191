// Writes and reads amounts by the rules of org.gavel.protocol.money.AmountFormat.
import { plainDigits } from "./digits.js";
import { locale, t } from "./locale.js";
import { isolate, markAmount, shorten, verbatim } from "./text.js";

const CENTS_MAX = 9e15;
const CODE_CHARS_MAX = 3;
const SPACE = "\u00a0";
const NUMBER = /^(\d+|[1-9]\d{0,2}([., '_\u066c])\d{3}(?:\2\d{3})*|\d{1,2}(?:,\d\d)+,\d{3})?(?:([.,\u066b])(\d\d?))?$/;
const THREE_DECIMALS = /^[1-9]\d{0,2}([.,])\d{3}$/;
const SYMBOL = /^(?!¢)\p{Sc}$/u;

/**
 * Writes an amount in the event's format. A word such as "Tokens" always follows the number. A guest from elsewhere
 * also sees the decimals of whole thousands, because they might read "€1,000" as one euro. If the currency has no
 * decimals, a space marks the thousands.
 * @param {number | bigint} cents
 * @param {MoneyStyle} style
 * @param {boolean} aligned whether whole amounts show decimals beside a symbol too, as in a bill
 */
export function formatMoney(cents, { currency = "", decimals }, aligned = false) {
  // Dividing a large amount by 100 would round its cents.
  const digits = String(cents).replace("-", "").padStart(3, "0");
  const { group, decimal, currencyFirst, spaced } = locale.numberStyle;
  const whole = digits.slice(0, -2).replace(/\B(?=(\d{3})+$)/g, group);
  const isSymbol = /\p{Sc}$/u.test(currency);
  const isWord = !isSymbol && currency.length > CODE_CHARS_MAX;
  const hasFraction = !digits.endsWith("00") || (decimals !== 0 && (aligned || !isSymbol || isAmbiguous(whole)));
  const bare = isAmbiguous(whole) ? whole.replace(group, SPACE) : whole;
  const number = hasFraction ? whole + decimal + digits.slice(-2) : bare;
  const gap = currency && (!isSymbol || spaced) ? SPACE : "";
  return markAmount(
    (cents < 0 ? "−" : "") + (currencyFirst && !isWord ? currency + gap + number : number + gap + currency),
  );
}

/**
 * "1.200" and "1,200" are beyond doubt only if the event marks thousands that way, and the guest is used to it.
 * @param {string} number
 */
function isAmbiguous(number) {
  const mark = THREE_DECIMALS.exec(number)?.[1];
  return !!mark && (locale.isForeign || mark !== locale.numberStyle.group);
}

/**
 * Adds the buyer's premium to a price, rounded as org.gavel.protocol.ledger.Amount rounds it for the bill.
 * @param {number} cents
 * @param {{premiumPermille?: number, decimals?: number}} sale
 */
export function withPremium(cents, { premiumPermille = 0, decimals }) {
  const unit = decimals === 0 ? 100n : 1n;
  return BigInt(cents) + ((BigInt(cents) * BigInt(premiumPermille) + 500n * unit) / (1000n * unit)) * unit;
}

/**
 * Reads a typed amount. If it has two readings, the error says how to type each. The node says how the sale's currency
 * is spelt. A sale without one takes any symbol.
 * @param {string} text
 * @param {MoneyStyle} style
 * @returns {{cents: number, error?: string}}
 */
export function parseMoney(text, { currency = "", spellings = [], thousandths = false } = {}) {
  const around = /^(\D*?)([.,\u066b]?\d(?:.*\d)?)(?:[.,][-–—]{1,2})?(\D*)$/.exec(simplify(text));
  let [, before = "", number = "", behind = ""] = around ?? [];
  if (/\p{L}$/u.test(before) && number[0] === ".") {
    // The point in "Fr.50" belongs to the currency.
    [before, number] = [before + ".", number.slice(1)];
  }
  const parts = NUMBER.exec(number);
  const others = [before, behind].filter((typed) => {
    const word = typed.normalize("NFKD").replace(/[\p{M}\s.]/gu, "");
    return word && !(currency ? spellings.includes(word) : SYMBOL.test(word));
  });
  const isNumber = around && parts && !(parts[3] && parts[1]?.includes(parts[3])) && !/^\s*[.,]/.test(behind);
  const other = others.find((word) => /\p{Sc}|\p{L}{2}/u.test(word))?.trim();
  if (isNumber && currency && other) {
    // Only a symbol is surely a currency. A word may also be a factor, such as "mille".
    const values = { currency: verbatim(currency), word: verbatim(shorten(isolate(other))) };
    return { cents: 0, error: t(/\p{Sc}/u.test(other) ? "amount.otherCurrency" : "amount.word", values) };
  }
  if (!isNumber || others.length) return { cents: 0, error: t("amount.invalid", { amount: formatMoney(12550, {}) }) };
  const cents = Number((parts[1] ?? "").replace(/\D/g, "") + (parts[4] ?? "").padEnd(2, "0"));
  if (isAmbiguous(number) || (thousandths && THREE_DECIMALS.test(number))) {
    const [large, small] = [number.replace(/\D/, ""), number.slice(0, -1).replace(/\D/, locale.numberStyle.decimal)];
    return { cents: 0, error: t("amount.ambiguous", { large: verbatim(large), small: verbatim(small) }) };
  }
  return cents > CENTS_MAX ? { cents: 0, error: t("amount.tooLarge") } : { cents };
}

/**
 * Replaces the digits, spaces and punctuation of all scripts with those of ASCII.
 * @param {string} text
 */
export function simplify(text) {
  return plainDigits(text)
    .replace(/[\u2019\u02bc]/g, "'")
    .replace(/\u060c/g, ",")
    .replace(/\s/g, " ")
    .trim()
    .toLowerCase();
}
