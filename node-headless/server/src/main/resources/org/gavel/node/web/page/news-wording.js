// Words the items of a guest's news.
import { sentences, t } from "./locale.js";
import { formatMoney } from "./money.js";
import { shorten } from "./text.js";
import { exposedSentence, standingMessage, times, wonText } from "./wording.js";

/**
 * The tone and the words of each kind. "standing" says whether the guest is the high bidder.
 * @type {Record<string, [tone: Message["tone"], title: string, ...texts: string[]] | undefined>}
 */
const WORDS = {
  won: ["good", "news.won", "news.wonText"],
  lost: ["plain", "news.lost", "news.lostText"],
  unsold: ["plain", "news.unsold", "news.unsoldText"],
  withdrawn: ["warn", "news.withdrawn", "news.unsoldText"],
  reopened: ["warn", "news.reopened", "standing"],
  "win-undone": ["warn", "news.cancelled", "news.cancelledText", "news.undoneText"],
  "bid-entered": ["warn", "news.bidEntered", "standing"],
  "maximum-entered": ["warn", "news.maximumEntered", "standing"],
  "bid-taken-back": ["warn", "news.takenBack", "standing", "news.takenBackText"],
  "maximum-taken-back": ["warn", "news.maximumTakenBack", "standing", "news.takenBackText"],
  "bids-removed": ["warn", "news.removed", "news.takenBackText"],
  "winning-again": ["warn", "news.again", "standing"],
  "price-recalculated": ["warn", "news.recalculated", "standing"],
  "maximum-ended": ["warn", "news.maximumEnded", "standing"],
  bought: ["warn", "news.bought", "news.boughtText"],
  "purchase-taken-back": ["warn", "news.cancelled", "news.seeBill"],
  awarded: ["warn", "news.awarded", "news.wonText"],
  "price-corrected": ["warn", "news.corrected", "news.correctedText"],
  reassigned: ["warn", "news.reassigned", "news.seeBill"],
  voided: ["warn", "news.cancelled", "news.cancelledText"],
  charged: ["warn", "news.charged", "news.boughtText"],
  "charge-reversed": ["warn", "news.chargeReversed", "news.seeBill"],
  paid: ["plain", "news.paid", "news.amountText"],
  refunded: ["plain", "news.refunded", "news.amountText"],
  "payment-reversed": ["warn", "news.paymentReversed", "news.seeBill"],
  "bills-merged": ["warn", "news.merged", "news.seeBill"],
  "bills-separated": ["warn", "news.separated", "news.seeBill"],
  "sale-cancelled": ["warn", "news.saleCancelled", "news.saleCancelledText"],
  "sale-restored": ["warn", "news.saleRestored", "news.seeBill"],
};

/** @type {typeof WORDS} The same where it differs for a guest whose bid binds them again. */
const OF_HIGH_BIDDER = {
  reopened: ["warn", "news.again", "standing"],
  "win-undone": ["warn", "news.reopened", "news.notYetWonText", "standing"],
};

/** @type {typeof WORDS} The same for what another paddle of the guest's bill has done. */
const OF_PARTNER = {
  won: ["warn", "news.partnerWon", "news.seeBill"],
  bought: ["warn", "news.partnerBought", "news.boughtText"],
  "win-undone": ["warn", "news.partnerCancelled", "news.seeBill"],
  "purchase-taken-back": ["warn", "news.partnerCancelled", "news.seeBill"],
};

/**
 * Words an item. It returns nothing for a kind that this page does not know, and while the lot is missing or has not
 * caught up with the item.
 * @param {NewsItem} item
 * @param {import("./sales.js").Sales} sales
 * @param {boolean} isLatest false if later news says how the lot stands
 * @returns {Message | undefined}
 */
export function itemMessage(item, sales, isLatest) {
  const lot = item.saleId && item.lot ? sales.find(item.saleId, item.lot.split("/")[0]) : undefined;
  const isOfLedger = item.id.startsWith("ledger/");
  if (!lot && !isOfLedger) return undefined;
  if (item.kind === "outbid" || item.kind === "partner-leads") {
    const standing = lot && sales.standing(lot);
    return lot && (standing === "outbid" || standing === "partner") ? standingMessage(lot, standing) : undefined;
  }
  const [tone, title, ...texts] =
    (item.partner ? OF_PARTNER : item.amountCents ? OF_HIGH_BIDDER : {})[item.kind] ?? WORDS[item.kind] ?? [];
  if (!tone || !title) return undefined;
  const { currency, decimals } = isOfLedger || !lot ? item : lot.sale;
  const money = { currency, decimals, premiumPermille: lot?.fixedPrice ? 0 : lot?.sale.premiumPermille };
  const cents = item.amountCents ?? (lot ? sales.priceCents(lot) : 0);
  const values = {
    title: times(item.count ?? 1, shorten(item.title ?? lot?.title ?? "")),
    price: formatMoney(cents, money),
    amount: formatMoney(cents * (item.count ?? 1), money),
    previous: formatMoney(item.previousCents ?? 0, money),
  };
  const word = (/** @type {string} */ key) => {
    if (key === "standing") return isLatest && lot && standingSentence(item, lot, sales);
    if (key === "news.wonText") return wonText(cents, money);
    return (key !== "news.amountText" || cents > 0) && t(key, values);
  };
  return { tone, title: t(title, values), text: sentences(...texts.map(word)) };
}

/**
 * @param {NewsItem} item
 * @param {Lot} lot
 * @param {import("./sales.js").Sales} sales
 */
function standingSentence(item, lot, sales) {
  if (!sales.isHighBidder(lot)) return t("news.notWinning");
  const maximumCents = sales.maximumCents(lot);
  return sentences(
    t("news.againText", { price: formatMoney(lot.priceCents, lot.sale) }),
    !!item.maximumSeen && maximumCents > lot.priceCents && exposedSentence(lot, maximumCents),
  );
}
