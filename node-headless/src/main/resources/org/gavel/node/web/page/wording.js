// Says what the state of a lot and the answer to a bid mean for a guest.
import { formatMoney } from "./money.js";
import { isOver, isSold, isSoldOut } from "./sales.js";
import { formatDuration, formatTime, isolate, shorten } from "./text.js";

/** @type {Record<Standing, [label: string, tone: string]>} */
export const STANDINGS = {
  "": ["", ""],
  winning: ["Winning", "good"],
  reserve: ["Reserve not met", "warn"],
  outbid: ["Outbid", "bad"],
  partner: ["Partner leads", "good"],
  won: ["Won", "good"],
  lost: ["Not won", "plain"],
  reassigned: ["Not won", "plain"],
  unsold: ["", ""],
  cancelled: ["Cancelled", "plain"],
  bought: ["You have", "good"],
};

export const NOT_ANSWERING = "The auction is not answering. Please try again in a moment.";
export const BLOCKED = "Your paddle is blocked. Please ask at the desk.";

/** @type {[RegExp, string][]} */
const REJECTIONS = [
  [/^(closed|closed-unsold|(lot-)?time-over|lot-over|auction-over|bid-not-taken)$/, "Bidding on this lot has ended."],
  [/^(lot-)?not-open-yet$/, "This lot is not open yet."],
  [/^sale-paused$/, "The sale is paused. Bid again when it resumes."],
  [/^own-(item|lot)$/, "You are listed as the seller of this lot. If that is wrong, please ask at the desk."],
  [/^unknown-lot$/, "This lot is not in the sale any more."],
  [/^too-many-participants$/, "This sale has no room for more bidders. Please ask at the desk."],
  [/^no-such-sale$/, "This sale was cancelled, or is no longer shown."],
  [/^sold-out$/, "It is sold out, so nothing was bought."],
  [/^too-few-left$/, "There are not so many left, so nothing was bought."],
  [/^fixed-price-differs$/, "The price has changed, so nothing was bought."],
  [/^same-bill-winning$/, "Another paddle on your bill is already winning this lot."],
  [/^bought$/, "Another bidder has just bought this lot."],
  [/^(no-buy-now|buy-now-over)$/, "Buy now is not offered any more, but you can still bid."],
  [/^buy-now-differs$/, "The buy-now price has changed, so nothing was bought."],
  [/^maximum-below-price$/, "The price has already risen above this amount. Your earlier maximum stays."],
  [/blocked$/, BLOCKED],
];

/** @param {{lot: string}} lot */
export const lotName = ({ lot }) => `Lot ${isolate(lot)}`;

/** @param {{name?: string, paddle?: number}} bidder */
export const bidderName = ({ name, paddle }) => name || (paddle ? `Paddle ${paddle}` : "Another bidder");

/**
 * Says why a sale takes no bids, or returns "".
 * @param {Sale} sale
 */
export function saleNote(sale) {
  if (sale.state === "finished") return "This sale has finished.";
  if (!sale.connected) return "This sale is not responding. Prices may be out of date.";
  if (sale.state === "prepared") return "Bidding has not started yet.";
  return sale.state === "paused" ? "The sale is paused. Bidding will resume later." : "";
}

/**
 * Says why a sale takes no bids, and when a silent one closes. It returns "" if there is nothing to say.
 * @param {import("./sales.js").Sales} sales
 * @param {Sale} sale
 */
export function listNote(sales, sale) {
  const note = saleNote(sale);
  if (sale.plannedCloseMs && sale.plannedCloseMs > Date.now())
    return `${note} It will close at ${formatTime(sale.plannedCloseMs)}.`;
  if (note || sale.way !== "silent") return note;
  const left = [...sale.lots.values()].map((lot) => sales.leftMs(lot)).filter((ms) => ms < Infinity);
  if (!left.length) return "";
  const [first, last] = [Math.min(...left), Math.max(...left)].map((ms) => formatTime(Date.now() + ms));
  return first === last ? `Bidding closes at ${first}.` : `The lots close between ${first} and ${last}.`;
}

/**
 * Says how many of a lot with a fixed price are left, or else how many are sold.
 * @param {Lot} lot
 */
export function stock(lot) {
  const { left, sold } = lot.fixedPrice ?? {};
  return left && !isOver(lot) ? `${left} left` : sold ? `${sold} sold` : "";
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
  if (standing === "won") return "Sold";
  if (isSoldOut(lot)) return "Sold out";
  if (lot.fixedPrice && isOver(lot) && lot.state !== "withdrawn") return "Closed";
  if (isSold(lot)) return "Sold";
  if (isOver(lot)) return lot.state === "withdrawn" ? "Withdrawn" : "Not sold";
  if (lot.state === "waiting") return "Not open yet";
  if (lot.sale.state === "paused") return "Paused";
  if (leftMs === Infinity) return ["Open now", "Going once", "Going twice"][lot.calls ?? 0];
  return leftMs ? formatDuration(leftMs) + " left" : "Closing";
}

/**
 * Returns the reasons to ask before a bid, as org.gavel.node.client.BidConfirmation does.
 * @param {Lot} lot
 * @param {number} cents
 * @param {boolean} raisesOwnBid
 */
export function risks(lot, cents, raisesOwnBid) {
  const [amount, price, asking] = [cents, lot.priceCents, lot.minimumCents].map((one) => formatMoney(one, lot.sale));
  return [
    raisesOwnBid && `You are already the high bidder at ${price}. This raises your own bid.`,
    cents > (lot.confirmAboveCents || Infinity) && `${amount} is more than ten times the asking price of ${asking}.`,
  ].filter((risk) => risk !== false);
}

/** @param {PendingBid} bid */
export function bidName({ kind, cents, count = 1, money }) {
  const noun = { amountCents: "bid of", maximumCents: "maximum of", buyNowCents: "purchase for" }[kind];
  return `${noun} ${formatMoney(cents * count, money)}`;
}

/**
 * @param {Lot} lot
 * @param {Standing} standing
 * @returns {Message | undefined}
 */
export function standingMessage(lot, standing, priceCents = lot.priceCents) {
  const price = formatMoney(priceCents, lot.sale);
  const title = shorten(lot.title);
  const leader = bidderName({ name: lot.leaderName, paddle: lot.paddle });
  /** @type {Partial<Record<Standing, Message>>} */
  const messages = {
    outbid: { tone: "bad", title: `Outbid on ${title}`, text: `${leader} bid ${price}.` },
    partner: { tone: "good", title: `Your partner leads on ${title}`, text: `${leader} bid ${price} on your bill.` },
    won: { tone: "good", title: `You won ${title}`, text: `It is yours for ${price}.` },
    lost: { tone: "plain", title: `You did not win ${title}`, text: `It sold for ${price}.` },
    reassigned: {
      tone: "warn",
      title: `${title} went to another bidder`,
      text: `The desk has recorded a sale for ${price}. It is not on your bill.`,
    },
    unsold: { tone: "plain", title: `${title} was not sold`, text: "You owe nothing for it." },
    cancelled: { tone: "warn", title: `Your purchase of ${title} was cancelled`, text: "It is not on your bill." },
  };
  const message = messages[standing];
  return message && { ...message, standing };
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
  const yours = `Your ${bidName(bid)}`;
  if (answer.code === "sale-over") {
    // An earlier attempt may have arrived in time.
    if (lot && standing === "won") return /** @type {Message} */ (standingMessage(lot, standing));
    return {
      tone: "warn",
      title: "The sale has finished",
      text: `Your bill shows whether you ${bid.count ? "bought" : "won"} ${bid.title}.`,
    };
  }
  if (answer.result !== "accepted") {
    return { tone: "bad", title: `${yours} on ${bid.title} was not accepted`, text: rejection(bid, answer) };
  }
  if (bid.count) {
    const text = `${formatMoney(bid.cents * bid.count, bid.money)} is added to your bill.`;
    return { tone: "good", title: `You bought ${times(bid.count, bid.title)}`, text };
  }
  if (bid.kind === "buyNowCents") {
    return { tone: "good", title: `You bought ${bid.title}`, text: `It is yours for ${price}.`, standing };
  }
  if (!answer.winning && (!standing || standing === "outbid" || standing === "partner")) {
    const text = `Another bidder’s maximum is at least as high. The price is ${price}.`;
    return { tone: "bad", title: `Outbid at once on ${bid.title}`, text, standing };
  }
  if (standing === "reserve") {
    const maximum = answer.maximumCents ?? (bid.kind === "maximumCents" ? bid.cents : 0);
    const text = maximum
      ? `Your maximum of ${formatMoney(maximum, bid.money)} is below the reserve. The organiser may still sell to you at your full maximum.`
      : `${price} is below the reserve, so the lot will not sell at this price.`;
    return { tone: "warn", title: `You have the highest bid on ${bid.title}`, text, standing };
  }
  const text = bid.kind === "maximumCents" ? `${yours} is set. The price is ${price}.` : `${yours} was accepted.`;
  const since = lot && standing && standingMessage(lot, standing);
  return since || { tone: "good", title: `You are winning ${bid.title}`, text, standing };
}

/**
 * @param {PendingBid} bid
 * @param {Answer} answer
 */
function rejection(bid, { reasonCode, code, reason, detail, minimumCents }) {
  const cause = reasonCode ?? code ?? "";
  if (/^(bid-too-low|below-start-price|maximum-too-low)$/.test(cause) && minimumCents) {
    const quicker = cause === "bid-too-low" ? "Someone else was quicker. " : "";
    return `${quicker}Bid at least ${formatMoney(minimumCents, bid.money)}.`;
  }
  return REJECTIONS.find(([codes]) => codes.test(cause))?.[1] ?? sentence(reason ?? detail ?? "please try again");
}

/**
 * Turns a server's reason into a sentence.
 * @param {string} reason
 */
export const sentence = (reason) => reason.replace(/^./, (first) => first.toUpperCase()).replace(/\.?$/, ".");
