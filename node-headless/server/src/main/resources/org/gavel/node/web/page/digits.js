// Reads the digits of any keyboard. Every field that takes a number or a code goes through this module.

/**
 * Replaces the digits of all scripts and the full-width characters with those of ASCII, and drops invisible marks.
 * @param {string} text
 */
export function plainDigits(text) {
  return text
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Nd}/gu, (digit) => {
      // Unicode keeps digits in runs from 0 to 9.
      const code = Number(digit.codePointAt(0));
      let zero = code;
      while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero--;
      return String((code - zero) % 10);
    })
    .replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize("NFKC"));
}

/**
 * Reads a paddle or a quantity, and returns NaN for anything else.
 * @param {string} text
 */
export const parseWholeNumber = (text) => Number(plainDigits(text).match(/^\s*#?(\d{1,4})\s*$/)?.[1]);
