import { buyNow, buyOne, buySeveral, chooseAmount, confirmAndPlace } from "./bidding.js";
import { byId, setAttribute, setText, show } from "./dom.js";
import { t } from "./locale.js";
import { formatMoney } from "./money.js";
import { isStale } from "./outbox.js";
import { linkTo } from "./router.js";
import { isOver, isSoldOut } from "./sales.js";
import { isolate } from "./text.js";
import { premiumSentence, saleNote } from "./wording.js";

/** Nobody reads a new amount and stops a finger in less time. */
const REACTION_MS = 700;

/** Shows the buttons under a lot. */
export class BidPanel {
  /** @type {Lot | undefined} The lot as the buttons show it. */
  #lot;
  #changedAtMs = -Infinity;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    /** @type {Record<string, (lot: Lot) => Promise<unknown>>} */
    const actions = {
      bid: (lot) => {
        if (lot.fixedPrice) return buyOne(page, lot);
        const hasMoved = Math.min(page.touch.pressedAtMs, performance.now()) - this.#changedAtMs < REACTION_MS;
        return confirmAndPlace(page, lot, "amountCents", lot.minimumCents, hasMoved ? t("bid.priceChanged") : "");
      },
      "bid-other": (lot) => (lot.fixedPrice ? buySeveral(page, lot) : chooseAmount(page, lot, "amountCents")),
      "bid-maximum": (lot) => chooseAmount(page, lot, "maximumCents"),
      "bid-buy": (lot) => buyNow(page, lot),
    };
    for (const id in actions) {
      byId(id).onclick = async () => {
        if (!this.#lot || page.touch.isHeld || page.outbox.pendingOn(this.#lot)) return;
        page.touch.hold();
        await actions[id](this.#lot);
        page.render();
      };
    }
  }

  /** @param {Lot} lot */
  render(lot) {
    const { sales, session, outbox, touch, router } = this.#page;
    const { sale } = lot;
    if (lot.key !== this.#lot?.key) this.#changedAtMs = -Infinity;
    else if (lot.minimumCents !== this.#lot.minimumCents) this.#changedAtMs = performance.now();
    this.#lot = lot;

    const isOpen = lot.state === "open" && sale.state === "running";
    const canBid = isOpen && !isSoldOut(lot) && session.guest && !sales.me?.blocked;
    const pending = outbox.pendingOn(lot);
    const labels = lot.fixedPrice ? purchaseLabels(lot) : bidLabels(sales, lot);
    const closed = isSoldOut(lot)
      ? t("item.soldOut")
      : isOver(lot)
        ? lot.fixedPrice
          ? t("item.offSale")
          : t("item.ended")
        : saleNote(sale) || (!isOpen && t("item.waiting"));
    setText(byId("panel-note"), closed);
    show(byId("bid-buttons"), canBid);
    if (pending) labels.bid = isStale(pending) ? t("pending.stale") : t("pending.sending");
    for (const id in labels) setText(byId(id), labels[id]);
    setAttribute(byId("bid"), "class", pending ? "large busy" : sales.isHighBidder(lot) ? "large" : "large primary");
    for (const button of byId("bid-buttons").querySelectorAll("button")) {
      setAttribute(button, "aria-disabled", !!pending || touch.isHeld);
    }

    // The page never moves on to the next lot by itself, because a tap that was meant for this one would bid there.
    const next = !isOpen && sale.way !== "silent" && [...sale.lots.values()].find((one) => one.state === "open");
    const goesOn = next && next !== lot;
    const action = goesOn
      ? t("item.next", { lot: isolate(next.lot), title: next.title })
      : !session.guest && !isOver(lot) && !isSoldOut(lot) && t(lot.fixedPrice ? "checkIn.toBuy" : "checkIn.toBid");
    setText(byId("panel-action"), action);
    byId("panel-action").onclick = () => router.go(goesOn ? linkTo(next) : { ...linkTo(lot), view: "check-in" });
    show(byId("panel"), closed || canBid || action);
  }
}

/**
 * @param {import("./sales.js").Sales} sales
 * @param {Lot} lot
 * @returns {Record<string, string | false | undefined>} the texts by the IDs of their elements
 */
function bidLabels(sales, lot) {
  const money = (/** @type {number} */ cents) => formatMoney(cents, lot.sale);
  const maximum = sales.maximumCents(lot);
  const own = sales.standing(lot) === "reserve" ? "maximum.ownBelow" : "maximum.own";
  return {
    "bid-minimum": t(maximum ? own : "bid.minimum", { amount: money(maximum || lot.minimumCents) }),
    "bid-other": t("bid.other"),
    bid: t("bid.place", { amount: money(lot.minimumCents) }),
    "bid-cost": premiumSentence("bid.total", lot.minimumCents, lot.sale),
    "bid-maximum": lot.sale.takesMaximums && (maximum ? t("maximum.change") : t("maximum.set")),
    "bid-buy": !!lot.buyNowCents && t("buy.now", { price: money(lot.buyNowCents) }),
  };
}

/**
 * @param {Lot} lot
 * @returns {ReturnType<typeof bidLabels>}
 */
function purchaseLabels(lot) {
  const price = formatMoney(lot.priceCents, lot.sale);
  return {
    "bid-minimum": t("buy.each", { price }),
    "bid-other": lot.fixedPrice?.left !== 1 && t("buy.several"),
    bid: t("buy.one", { price }),
    "bid-cost": false,
    "bid-maximum": false,
    "bid-buy": false,
  };
}
