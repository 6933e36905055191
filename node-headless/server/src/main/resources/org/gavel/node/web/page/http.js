// Sends requests with a timeout, because a browser waits for a silent server for 30 s or more.
import { parseJson } from "./text.js";

/** @typedef {Credentials & {key?: string, body?: object, method?: string}} Options */

const BACK_OFF_MS = 400;
const BACK_OFF_MAX_MS = 2000;
const RETRY_AFTER_MAX_MS = 5000;

/** @param {number} ms */
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Returns a pause that doubles with each attempt. Its random part spreads out the phones that have the same trouble.
 * @param {number} earlierPauses
 * @param {number} retryMs the pause that a server has asked for
 */
export function backOffMs(earlierPauses, retryMs = 0) {
  const ownMs = Math.min(BACK_OFF_MS * 2 ** earlierPauses, BACK_OFF_MAX_MS);
  return Math.max(ownMs, Math.min(retryMs || 0, RETRY_AFTER_MAX_MS)) * (1 + Math.random() / 2);
}

/** Returns 32 random bytes in base64url, for a token or an idempotency key. */
export function randomId() {
  const bytes = crypto.getRandomValues(new Uint8Array(32));
  return btoa(String.fromCharCode(...bytes))
    .replace(/\+/g, "-")
    .replace(/\//g, "_")
    .slice(0, -1);
}

/** @param {{saleId: string, lot: string}} lot */
export const bidsPath = ({ saleId, lot }) =>
  `/sales/${encodeURIComponent(saleId)}/lots/${encodeURIComponent(lot)}/bids`;

/**
 * @param {Lot} lot
 * @param {number} limit
 */
export const historyPath = ({ sale, lot }, limit) =>
  `/sales/${encodeURIComponent(sale.saleId)}/lots/${encodeURIComponent(lot)}/history?limit=${limit}`;

/**
 * @param {string} server
 * @param {string} path
 * @param {Options} options
 * @param {AbortSignal} signal
 */
export function open(server, path, { token, joinCode, key, body, method }, signal) {
  const headers = new Headers();
  if (token) headers.set("Authorization", "Bearer " + token);
  else if (joinCode) headers.set("Gavel-Join-Code", joinCode);
  if (key) headers.set("Idempotency-Key", key);
  if (body) headers.set("Content-Type", "application/json");
  return fetch(`${server}/api/v1${path}`, {
    method: method ?? (body ? "POST" : "GET"),
    headers,
    body: JSON.stringify(body),
    signal,
  });
}

/**
 * Returns a server's answer. The status is 0 if none came in time.
 * @param {string} server
 * @param {string} path
 * @param {Options} options
 * @param {number} timeoutMs
 * @param {AbortSignal} [signal] gives up earlier, which frees the connection
 * @returns {Promise<{status: number, body: any, retryMs?: number}>}
 */
export async function send(server, path, options, timeoutMs, signal) {
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), timeoutMs);
  signal?.addEventListener("abort", () => abort.abort());
  try {
    const response = await open(server, path, options, abort.signal);
    const retryMs = 1000 * Number(response.headers.get("Retry-After"));
    return { status: response.status, body: response.status === 204 ? {} : parseJson(await response.text()), retryMs };
  } catch {
    return { status: 0, body: {} };
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Returns whether a request with this status has to be repeated.
 * @param {number} status
 */
export const isUnanswered = (status) => status === 0 || status === 429 || status >= 500;
