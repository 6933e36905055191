// Prepares text for display.

/** The texts that describe a lot. */
export const LOT_TEXTS = /** @type {const} */ (["title", "description", "seller", "category"]);
const USER_FIELDS = new Set([...LOT_TEXTS, "name", "leaderName", "currency"]);
const TITLE_CHARS_MAX = 40;
const VERBATIM = "\ufdd0";
const AMOUNT = "\ufdd1";
const MARKS = /[\ufdd0\ufdd1]/g;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * Keeps a user's text from reordering the words and amounts around it.
 * @param {string} text
 */
export function isolate(text) {
  return text
    .replace(MARKS, "")
    .replace(/\p{Bidi_Control}/gu, "")
    .replace(/.+/g, (line) => (RIGHT_TO_LEFT.test(line) ? `\u2068${line}\u2069` : line));
}

/**
 * Marks a number, a code or a name, so that a browser's translation leaves it alone, also within a sentence. The
 * marks are a character that Unicode reserves for a program's own use, and never reach the document.
 * @param {string} text
 */
export const verbatim = (text) => text && VERBATIM + splitVerbatim(text).join("") + VERBATIM;

/**
 * Marks an amount, which is verbatim too, and is never broken across lines.
 * @param {string} text
 */
export const markAmount = (text) => AMOUNT + text + AMOUNT;

/**
 * Says whether a verbatim part of a text is an amount.
 * @param {string} part
 * @param {string} text
 */
export const isAmount = (part, text) => text.includes(markAmount(part));

/**
 * Splits a text so that its verbatim parts have the odd indexes.
 * @param {string} text
 */
export const splitVerbatim = (text) => text.split(MARKS);

/**
 * Cuts a long title, so that the rest of a message stays in sight.
 * @param {string} title
 */
export function shorten(title) {
  const letters = [...title];
  return letters.length > TITLE_CHARS_MAX
    ? isolate(
        letters
          .slice(0, TITLE_CHARS_MAX - 1)
          .join("")
          .trim() + "…",
      )
    : title;
}

/**
 * Parses a server's JSON. Users' text is isolated here, so that no view can forget it, and null becomes absent.
 * @param {string} json
 */
export function parseJson(json) {
  return JSON.parse(json, (key, value) =>
    USER_FIELDS.has(key) && typeof value === "string" ? isolate(value) : (value ?? undefined),
  );
}
