// Prepares text for display.

/** The texts that describe a lot. */
export const LOT_TEXTS = /** @type {const} */ (["title", "description", "seller"]);
const USER_FIELDS = new Set([...LOT_TEXTS, "name", "leaderName", "currency", "reason", "detail"]);
const TITLE_CHARS_MAX = 40;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * Keeps a user's text from reordering the words and amounts around it.
 * @param {string} text
 */
export function isolate(text) {
  return text
    .replace(/\p{Bidi_Control}/gu, "")
    .replace(/.+/g, (line) => (RIGHT_TO_LEFT.test(line) ? `\u2068${line}\u2069` : line));
}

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

/**
 * @param {number} number
 * @param {string} noun
 */
export function count(number, noun) {
  return `${number} ${noun}${number === 1 ? "" : "s"}`;
}

/** @param {number} ms */
export function formatDuration(ms) {
  const seconds = Math.ceil(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours >= 48) return `${Math.floor(hours / 24)} days`;
  return hours ? `${hours} h ${minutes % 60} min` : `${minutes}:${String(seconds % 60).padStart(2, "0")}`;
}

/**
 * Shows a moment to the nearest minute by the phone's clock, with its date unless it is today.
 * @param {number} atMs
 */
export function formatTime(atMs, nowMs = Date.now()) {
  // It is rounded down, so that no guest is late. The five seconds allow for the delay of a countdown.
  const at = new Date(Math.floor((atMs + 5000) / 60_000) * 60_000);
  const time = at.toLocaleTimeString([], { hour: "numeric", minute: "2-digit" });
  const isToday = at.toDateString() === new Date(nowMs).toDateString();
  return isToday ? time : `${time} on ${at.toLocaleDateString("en-GB", { day: "numeric", month: "long" })}`;
}
