// Words messages, times and lists in the guest's language.
import { verbatim } from "./text.js";

/** A lot with less time than this is ending soon, and its countdown shows seconds. */
export const SOON_MS = 5 * 60_000;

/** These placeholders take names and codes. An amount marks itself. */
const VERBATIM_VALUES = new Set(["name", "paddle", "arriving", "stored", "lot", "numbers", "reference"]);

/** The guest's language, and the event's format for amounts. */
export const locale = {
  messages: /** @type {Record<string, string>} */ ({}),
  /** The language tag of the messages. */
  words: "en",
  /** The language tag of the organiser's texts. */
  event: "en",
  /** @type {NumberStyle} */
  numberStyle: { group: ",", decimal: ".", currencyFirst: true, spaced: false },
  /** Whether the guest may be used to another decimal mark, and so read "1,250" differently. */
  isForeign: false,
  /** Changes whenever texts have to be written again. */
  key: "",
};

/** Creating a format is slow. The table has one entry for each of the page's few styles in each language used. */
const formats = new Map();

/**
 * @template Format, Options
 * @param {new (tag: string, options: Options) => Format} Type
 * @param {Options} options
 * @returns {Format}
 */
export function intl(Type, options) {
  const tag = locale.words;
  const key = Type.name + tag + JSON.stringify(options);
  if (!formats.has(key)) formats.set(key, new Type(tag, options));
  return formats.get(key);
}

/**
 * Returns a message of the catalogue. The value `count` chooses the plural form.
 * @param {string} key
 * @param {Record<string, string | number | undefined>} values
 */
export function t(key, values = {}) {
  const { messages } = locale;
  const message = messages[key] ?? messages[`${key}_${intl(Intl.PluralRules, {}).select(Number(values.count))}`];
  return (message ?? key).replace(/{{(\w+)}}/g, (_, name) =>
    VERBATIM_VALUES.has(name) ? verbatim(String(values[name])) : String(values[name]),
  );
}

/** @param {(string | false | undefined)[]} all whole sentences, of which some may be absent */
export const sentences = (...all) => all.filter(Boolean).join(" ");

/** @param {string[]} items */
export const formatList = (items) => intl(Intl.ListFormat, { style: "narrow" }).format(items);

/** @param {number} permille */
export const formatPercent = (permille) =>
  verbatim(t("percent", { number: String(permille / 10).replace(".", locale.numberStyle.decimal) }));

/**
 * Shows a duration with its units, so that nobody takes it for a time of day.
 * @param {number} ms
 */
export function formatDuration(ms) {
  const second = Math.ceil(ms / 1000);
  const minute = Math.floor(second / 60);
  const hour = Math.floor(minute / 60);
  const parts =
    hour >= 48 ? { day: Math.floor(hour / 24) } : { hour, minute: minute % 60, second: ms < SOON_MS ? second % 60 : 0 };
  return Object.entries(parts)
    .filter(([, number]) => number)
    .map(([unit, number]) => intl(Intl.NumberFormat, { style: "unit", unit }).format(number))
    .join(" ");
}

/**
 * Shows a moment to the nearest minute by the phone's clock, with its date unless it is today.
 * @param {number} atMs
 */
export function formatTime(atMs, nowMs = Date.now()) {
  // It is rounded down, so that no guest is late. The five seconds allow for the delay of a countdown.
  const at = new Date(Math.floor((atMs + 5000) / 60_000) * 60_000);
  return timeOnDate(at, "short", nowMs);
}

/**
 * Formats the time of a bid, to the second.
 * @param {number} [atMs]
 */
export const formatMoment = (atMs) => (atMs ? timeOnDate(new Date(atMs), "medium", Date.now()) : "");

/**
 * @param {Date} at
 * @param {"short" | "medium"} timeStyle
 * @param {number} nowMs
 */
function timeOnDate(at, timeStyle, nowMs) {
  const time = at.toLocaleTimeString(locale.words, { timeStyle });
  if (at.toDateString() === new Date(nowMs).toDateString()) return time;
  return t("page.timeOnDate", { time, date: at.toLocaleDateString(locale.words, { day: "numeric", month: "long" }) });
}
