import { buyNow, buyOne, buySeveral, chooseAmount, confirmAndPlace } from "./bidding.js";
import { byId, setAttribute, setText, show } from "./dom.js";
import { formatMoney } from "./money.js";
import { isStale } from "./outbox.js";
import { linkTo } from "./router.js";
import { isOver, isSoldOut } from "./sales.js";
import { lotName, saleNote } from "./wording.js";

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
        return confirmAndPlace(
          page,
          lot,
          "amountCents",
          lot.minimumCents,
          hasMoved ? "The price has just changed." : "",
        );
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
      ? "This lot is sold out."
      : isOver(lot)
        ? lot.fixedPrice
          ? "This lot is no longer on sale."
          : "Bidding on this lot has ended."
        : saleNote(sale) || (!isOpen && "This lot is not open yet.");
    setText(byId("panel-note"), closed);
    show(byId("bid-buttons"), canBid);
    if (pending) labels.bid = isStale(pending) ? "Not confirmed" : "Sending…";
    for (const id in labels) setText(byId(id), labels[id]);
    setAttribute(byId("bid"), "class", pending ? "large busy" : sales.isHighBidder(lot) ? "large" : "large primary");
    for (const button of byId("bid-buttons").querySelectorAll("button")) {
      setAttribute(button, "aria-disabled", !!pending || touch.isHeld);
    }

    // The page never moves on to the next lot by itself, because a tap that was meant for this one would bid there.
    const next = !isOpen && sale.way !== "silent" && [...sale.lots.values()].find((one) => one.state === "open");
    const goesOn = next && next !== lot;
    const action = goesOn
      ? `${lotName(next)} is open: ${next.title}`
      : !session.guest && !isOver(lot) && !isSoldOut(lot) && `Check in to ${lot.fixedPrice ? "buy" : "bid"}`;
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
  const shortfall = sales.standing(lot) === "reserve" ? ", below the reserve" : "";
  return {
    "bid-minimum": maximum ? `Your maximum is ${money(maximum)}${shortfall}` : `Min bid ${money(lot.minimumCents)}`,
    "bid-other": "Other amount",
    bid: `Bid ${money(lot.minimumCents)}`,
    "bid-maximum": lot.sale.takesMaximums && (maximum ? "Change maximum" : "Set a maximum"),
    "bid-buy": !!lot.buyNowCents && `Buy now ${money(lot.buyNowCents)}`,
  };
}

/**
 * @param {Lot} lot
 * @returns {ReturnType<typeof bidLabels>}
 */
function purchaseLabels(lot) {
  const price = formatMoney(lot.priceCents, lot.sale);
  return {
    "bid-minimum": `${price} each`,
    "bid-other": lot.fixedPrice?.left !== 1 && "Buy several",
    bid: `Buy one for ${price}`,
    "bid-maximum": false,
    "bid-buy": false,
  };
}
