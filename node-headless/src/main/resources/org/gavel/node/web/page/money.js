// Writes and reads amounts by the rules of org.gavel.protocol.text.Money.

const CENTS_MAX = 9e15;
const NUMBER = /^(\d+|[1-9]\d{0,2}([., '_\u066c])\d{3}(?:\2\d{3})*|\d{1,2}(?:,\d\d)+,\d{3})?(?:([.,\u066b])(\d\d?))?$/;
// The list is fixed, because other letters may change the amount, as in "5k" or "50 ct".
const CURRENCY = /^(|(?!¢)\p{Sc}|euros?|dollars?|pounds?|francs?|eur|usd|gbp|chf|s?fr\.?|kr\.?|円|元|원)$/u;

/**
 * @param {number} cents
 * @param {MoneyStyle} style
 * @param {boolean} aligned whether whole amounts show decimals after a symbol too, as in a bill
 */
export function formatMoney(cents, { currency, decimals }, aligned = false) {
  const digits = String(Math.abs(cents)).padStart(3, "0");
  const whole = digits.slice(0, -2).replace(/\B(?=(\d{3})+$)/g, ",");
  const isSymbol = /\p{Sc}$/u.test(currency ?? "");
  const fraction = cents % 100 || (decimals !== 0 && (aligned || !isSymbol)) ? "." + digits.slice(-2) : "";
  const number = whole + fraction;
  return (cents < 0 ? "−" : "") + (isSymbol ? currency + number : number + (currency ? "\u00a0" + currency : ""));
}

/**
 * Reads a typed amount. "1.200" is read as thousands and marked as ambiguous, so that the guest is asked.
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
    return { cents: 0, error: "Type the full amount as a number, like 125 or 125.50." };
  }
  const cents = Number((parts[1] ?? "").replace(/\D/g, "") + (parts[4] ?? "").padEnd(2, "0"));
  return cents > CENTS_MAX
    ? { cents: 0, error: "That amount is too large." }
    : { cents, ambiguous: /^[1-9]\d{0,2}\.\d{3}$/.test(number) };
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
