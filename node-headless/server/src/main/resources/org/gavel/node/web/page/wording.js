// Says what the state of a lot and the answer to a bid mean for a guest.
import { formatDuration, formatTime, sentences, t, formatPercent } from "./locale.js";
import { formatMoney, withPremium } from "./money.js";
import { isStale } from "./outbox.js";
import { isOver, isSold, isSoldOut } from "./sales.js";
import { isolate, shorten, verbatim } from "./text.js";

/** @type {Record<Standing, [label: string, tone: string]>} */
export const STANDINGS = {
  "": ["", ""],
  winning: ["standing.winning", "good"],
  reserve: ["standing.reserve", "warn"],
  outbid: ["standing.outbid", "bad"],
  partner: ["standing.partner", "good"],
  won: ["standing.won", "good"],
  lost: ["standing.lost", "plain"],
  reassigned: ["standing.lost", "plain"],
  unsold: ["", ""],
  cancelled: ["standing.cancelled", "plain"],
  bought: ["standing.bought", "good"],
};

/** @type {Record<Exclude<Standing, "">, [tone: Message["tone"], title: string, text: string]>} */
const STANDING_MESSAGES = {
  winning: ["good", "news.winning", "news.againText"],
  reserve: ["warn", "news.highest", "news.belowReserve"],
  outbid: ["bad", "news.outbid", "news.outbidText"],
  partner: ["good", "news.partner", "news.partnerText"],
  won: ["good", "news.won", "news.wonText"],
  lost: ["plain", "news.lost", "news.lostText"],
  reassigned: ["warn", "news.reassigned", "news.seeBill"],
  unsold: ["plain", "news.unsold", "news.unsoldText"],
  cancelled: ["warn", "news.cancelled", "news.cancelledText"],
  bought: ["warn", "news.bought", "news.seeBill"],
};

const BID_SENTENCES = {
  amountCents: { slow: "bid.slow", stale: "bid.stale", rejected: "bid.rejected" },
  maximumCents: { slow: "maximum.slow", stale: "maximum.stale", rejected: "maximum.rejected" },
  buyNowCents: { slow: "buy.slow", stale: "buy.stale", rejected: "buy.rejected" },
};

/** @type {[RegExp, string][]} */
const REJECTIONS = [
  [/^((already-)?closed|closed-unsold|(lot-)?time-over|lot-over|auction-over|bid-not-taken)$/, "item.ended"],
  [/^(lot-)?not-open-yet$/, "item.waiting"],
  [/^sale-paused$/, "refusal.paused"],
  [/^own-(item|lot)$/, "refusal.ownLot"],
  [/^(unknown|no-such)-lot$/, "item.offSale"],
  [/^too-many-participants$/, "refusal.full"],
  [/^no-such-sale$/, "refusal.noSale"],
  [/^sold-out$/, "refusal.soldOut"],
  [/^too-few-left$/, "refusal.tooFew"],
  [/^(fixed-price|buy-now)-differs$/, "refusal.priceChanged"],
  [/^same-bill-winning$/, "refusal.sameBill"],
  [/^bought$/, "refusal.bought"],
  [/^(no-buy-now|buy-now-over)$/, "refusal.noBuyNow"],
  [/^(amount-too-large|no-higher-bid)$/, "amount.tooLarge"],
  [/^maximum-below-price$/, "refusal.belowPrice"],
  [/blocked$/, "refusal.blocked"],
  [/^bad-name$/, "refusal.name"],
  [/^wrong-short-code$/, "refusal.shortCode"],
  [/^check-in-closed$/, "checkIn.closed"],
];

/** @param {{lot: string}} lot */
export const lotName = ({ lot }) => t("lot", { lot: isolate(lot) });

/** @param {{name?: string, paddle?: number}} bidder */
export const bidderName = ({ name = "", paddle }) =>
  verbatim(name) || (paddle ? t("paddle", { paddle }) : t("history.another"));

/**
 * Says why a sale takes no bids, or returns "".
 * @param {Sale} sale
 */
export function saleNote(sale) {
  if (sale.state === "finished") return t("sale.finished");
  if (!sale.connected) return t("sale.silent");
  if (sale.state === "prepared") return t("sale.prepared");
  return sale.state === "paused" ? t("sale.paused") : "";
}

/**
 * Says why a sale takes no bids, and when a silent one closes. It returns "" if there is nothing to say.
 * @param {import("./sales.js").Sales} sales
 * @param {Sale} sale
 */
export function listNote(sales, sale) {
  const note = saleNote(sale);
  if (sale.plannedCloseMs && sale.plannedCloseMs > Date.now())
    return sentences(note, t("sale.willClose", { time: formatTime(sale.plannedCloseMs) }));
  if (note || sale.way !== "silent") return note;
  const left = [...sale.lots.values()].map((lot) => sales.leftMs(lot)).filter((ms) => ms < Infinity);
  if (!left.length) return "";
  const [first, last] = [Math.min(...left), Math.max(...left)].map((ms) => formatTime(Date.now() + ms));
  return first === last ? t("sale.closes", { time: first }) : t("sale.closesBetween", { first, last });
}

/**
 * Says how many of a lot with a fixed price are left, or else how many are sold.
 * @param {Lot} lot
 */
export function stock(lot) {
  const { left, sold } = lot.fixedPrice ?? {};
  return left && !isOver(lot) ? t("item.left", { count: left }) : sold ? t("item.sold", { count: sold }) : "";
}

/**
 * @param {number} number
 * @param {string} title
 */
export const times = (number, title) => (number > 1 ? `${number} × ${title}` : title);

/**
 * Says in a word or two how far a lot is.
 * @param {Lot} lot
 * @param {number} leftMs
 * @param {Standing} standing
 */
export function progress(lot, leftMs, standing) {
  return status(lot, leftMs, standing) || t("timeLeft", { time: formatDuration(leftMs) });
}

/**
 * Names the state of a lot, or returns "" while its clock runs.
 * @param {Lot} lot
 * @param {number} leftMs
 * @param {Standing} standing
 */
export function status(lot, leftMs, standing) {
  if (standing === "won") return t("state.sold");
  if (isSoldOut(lot)) return t("state.soldOut");
  if (lot.fixedPrice && isOver(lot) && lot.state !== "withdrawn") return t("state.closed");
  if (isSold(lot)) return t("state.sold");
  if (isOver(lot)) return lot.state === "withdrawn" ? t("state.withdrawn") : t("state.notSold");
  if (lot.state === "waiting") return t("state.waiting");
  if (lot.sale.state === "paused") return t("state.paused");
  if (leftMs === Infinity) return [t("state.open"), t("state.once"), t("state.twice")][lot.calls ?? 0];
  return leftMs ? "" : t("state.closing");
}

/**
 * Returns the reasons to ask before a bid, as BidConfirmation.java does.
 * @param {Lot} lot
 * @param {number} cents
 * @param {boolean} raisesOwnBid
 */
export function risks(lot, cents, raisesOwnBid) {
  const [amount, price, asking] = [cents, lot.priceCents, lot.minimumCents].map((one) => formatMoney(one, lot.sale));
  return [
    raisesOwnBid && t("bid.raisesOwn", { price }),
    cents > (lot.confirmAboveCents || Infinity) && t("bid.tenfold", { amount, asking }),
  ].filter((risk) => risk !== false);
}

/**
 * @param {PendingBid} bid
 * @param {"slow" | "stale" | "rejected"} state
 */
export function bidSentence({ kind, cents, count = 1, money, title }, state) {
  return t(BID_SENTENCES[kind][state], { amount: formatMoney(cents * count, money), title });
}

/**
 * Says how the guest stands on a lot, with the lot's present price.
 * @param {Lot} lot
 * @param {Exclude<Standing, "">} standing
 * @returns {Message}
 */
export function standingMessage(lot, standing) {
  const values = {
    price: formatMoney(lot.priceCents, lot.sale),
    title: shorten(lot.title),
    name: bidderName({ name: lot.leaderName, paddle: lot.paddle }),
  };
  const [tone, title, key] = STANDING_MESSAGES[standing];
  const text = key === "news.wonText" ? wonText(lot.priceCents, lot.sale) : t(key, values);
  return { tone, title: t(title, values), text };
}

/**
 * @param {PendingBid} bid
 * @param {Answer} answer
 * @param {Lot} [lot] the lot, if the page has seen it as the bid left it, or later
 * @param {Standing} [standing] the guest's standing on that lot
 * @returns {Message}
 */
export function answerMessage(bid, answer, lot, standing) {
  const price = formatMoney(lot?.priceCents ?? answer.priceCents ?? bid.cents, bid.money);
  const amount = formatMoney(bid.cents * (bid.count ?? 1), bid.money);
  const { title } = bid;
  if (answer.code === "sale-over" || (answer.code === "no-such-sale" && isStale(bid))) {
    // An earlier attempt may have arrived in time.
    if (lot && standing === "won") return standingMessage(lot, standing);
    return {
      tone: "warn",
      title: t("news.finished"),
      text: t(bid.count ? "news.maybeBought" : "news.maybeWon", { title }),
    };
  }
  if (answer.result !== "accepted") {
    return { tone: "bad", title: bidSentence(bid, "rejected"), text: rejection(bid, answer) };
  }
  if (bid.count) {
    const text = t("news.boughtText", { amount });
    return { tone: "good", title: t("news.bought", { title: times(bid.count, title) }), text };
  }
  if (bid.kind === "buyNowCents") {
    return {
      tone: "good",
      title: t("news.bought", { title }),
      text: wonText(bid.cents, lot?.sale ?? bid.money),
    };
  }
  if (!answer.winning && (!standing || standing === "outbid" || standing === "partner")) {
    const text = t("news.atOnceText", { price });
    return { tone: "bad", title: t("news.atOnce", { title }), text };
  }
  if (standing === "reserve") {
    const maximum = answer.maximumCents ?? (bid.kind === "maximumCents" ? bid.cents : 0);
    const text = maximum
      ? t("maximum.below", { amount: formatMoney(maximum, bid.money) })
      : t("news.belowReserve", { price });
    return { tone: "warn", title: t("news.highest", { title }), text };
  }
  const text = t(bid.kind === "maximumCents" ? "maximum.accepted" : "bid.accepted", { amount, price });
  if (lot && standing && standing !== "winning") return standingMessage(lot, standing);
  return { tone: "good", title: t("news.winning", { title }), text };
}

/**
 * @param {PendingBid} bid
 * @param {Answer} answer
 */
function rejection(bid, { reasonCode, code, minimumCents }) {
  const cause = reasonCode ?? code ?? "";
  if (isTooLow(cause) && minimumCents) {
    const amount = formatMoney(minimumCents, bid.money);
    return sentences(cause === "bid-too-low" && t("refusal.quicker"), t("refusal.tooLow", { amount }));
  }
  return refusal(cause);
}

export const isTooLow = (code = "") => /^(bid-too-low|below-start-price|maximum-too-low)$/.test(code);

/**
 * @param {Lot} lot
 * @param {number} maximumCents
 */
export const exposedSentence = (lot, maximumCents) =>
  t("maximum.exposed", { amount: formatMoney(maximumCents, lot.sale) });

/** Words a server's refusal by its code, because the server's own sentence is always English. */
export const refusal = (code = "") => t(REJECTIONS.find(([codes]) => codes.test(code))?.[1] ?? "refusal.other");

/**
 * @param {number} cents
 * @param {PendingBid["money"]} sale
 */
export function wonText(cents, sale) {
  return premiumSentence("news.wonPremium", cents, sale) || t("news.wonText", { price: formatMoney(cents, sale) });
}

/**
 * Says what a price comes to with the buyer's premium, or returns "" if the sale has none.
 * @param {string} key
 * @param {number} cents
 * @param {PendingBid["money"]} sale
 */
export function premiumSentence(key, cents, sale) {
  if (!sale.premiumPermille) return "";
  return t(key, { total: formatMoney(withPremium(cents, sale), sale), percent: formatPercent(sale.premiumPermille) });
}
