// Selects and words the lines of a lot's history.
import { formatMoment, t } from "./locale.js";
import { formatMoney } from "./money.js";
import { isTooLow, refusal } from "./wording.js";

/** @param {HistoryLine} line */
export const isRefused = (line) => line.kind.startsWith("refused");

/** @param {HistoryLine} line */
export const stands = (line) => line.kind === "bid" && !line.struck;

/** @param {HistoryLine} line */
export const isCorrection = (line) => line.kind === "corrected" || line.kind === "voided";

/**
 * Returns the desk's latest change of a lot's result, unless the lot has been opened again since.
 * @param {HistoryLine[]} lines
 */
export function correctionInForce(lines) {
  const last = lines.find((line) => (isCorrection(line) ? !line.struck : /^(undo|reoffered|sold)$/.test(line.kind)));
  return last && isCorrection(last) ? last : undefined;
}

/**
 * Returns true if a row's amount counts. A bid above the price of a second chance does not.
 * @param {HistoryLine} line
 * @param {HistoryLine | undefined} correction
 */
export function counts(line, correction) {
  const priceCents = correction?.kind === "corrected" ? (correction.amountCents ?? 0) : Infinity;
  return line === correction ? line.kind === "corrected" : stands(line) && (line.amountCents ?? 0) <= priceCents;
}

/**
 * Returns the bids, refusals and corrections, newest first. The high bid comes from the lot while the history lags
 * behind it.
 * @param {Lot} lot
 * @param {HistoryLine[]} lines
 * @param {boolean} isCurrent
 * @returns {HistoryLine[]}
 */
export function bidLines(lot, lines, isCurrent) {
  const bids = lines
    .filter((line) => line.kind === "bid" || isRefused(line) || isCorrection(line))
    .filter((line) => !stands(line) || (lot.bids && (line.amountCents ?? 0) <= lot.priceCents));
  const first = bids.find(stands);
  if (!lot.bids || (first && (isCurrent || (first.amountCents === lot.priceCents && first.paddle === lot.paddle))))
    return bids;
  return [{ kind: "bid", name: lot.leaderName, paddle: lot.paddle, amountCents: lot.priceCents }, ...bids];
}

/**
 * Returns when bidding ended. A clerk may have sold the lot later than that.
 * @param {HistoryLine[]} lines
 */
export function closedAtMs(lines) {
  const reopened = lines.findIndex((line) => /^(undo|restored|reoffered)$/.test(line.kind));
  return lines
    .slice(0, reopened < 0 ? undefined : reopened)
    .filter((line) => /^(closed|sold|passed|withdrawn)$/.test(line.kind))
    .pop()?.atMs;
}

/**
 * @param {HistoryLine} line
 * @param {Lot} lot
 */
export const amount = (line, lot) =>
  line.amountCents || isCorrection(line) ? formatMoney(line.amountCents ?? 0, lot.sale) : t("history.maximum");

/**
 * Says when and how a bid came, and why it does not count.
 * @param {HistoryLine} line
 */
export const details = (line) =>
  joined(
    formatMoment(line.atMs),
    line.byMaximum && t("history.byMaximum"),
    line.kind === "corrected" && t("history.corrected"),
    line.kind === "voided" && t("history.voided"),
    line.byClerk && !isCorrection(line) && t("history.byClerk"),
    line.struck && t("history.struck"),
    isRefused(line) && t("history.refused"),
  );

/**
 * Says what became of the guest's last bid.
 * @param {HistoryLine} line
 * @param {Lot} lot
 */
export function outcome(line, lot) {
  const reason = isRefused(line) && (isTooLow(line.reasonCode) ? t("history.tooLow") : refusal(line.reasonCode));
  // The first bid of a maximum says little about where that maximum stands now.
  const attempt = line.byMaximum ? { ...line, amountCents: 0, byMaximum: false } : line;
  const isAccepted = stands(line) || (line.kind === "maximum" && !line.struck);
  return joined(t("history.last"), amount(attempt, lot), details(attempt), isAccepted && t("history.accepted"), reason);
}

/** @param {(string | false | undefined)[]} parts */
export const joined = (...parts) => parts.filter(Boolean).join(" · ");
