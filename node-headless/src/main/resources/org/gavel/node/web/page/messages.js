import { byId, element, setAttribute, setText, show } from "./dom.js";
import { sleep } from "./http.js";
import { sentences, t } from "./locale.js";
import { isStale } from "./outbox.js";
import { linkTo } from "./router.js";
import { lotKey } from "./sales.js";
import { answerMessage, bidSentence, leadMessage, standingMessage, takenBackMessage } from "./wording.js";

/** News that calls for action stays until it is dismissed. Other news goes away by itself. */
const BRIEF_MS = 6000;
const READING_MS = 3000;
const CATCH_UP_MS = 1500;
const SLOW_BID_MS = 1500;

/** Tells the guest what has happened, at an edge of the screen, where a message moves no row and no button. */
export class Messages {
  /** @type {Map<string, Message & {untilMs: number}>} The latest message of each lot, oldest first. */
  #messages = new Map();
  /** @type {Map<string, Standing>} */
  #standings = new Map();
  /** @type {Map<string, number>} The number of bids on each lot on which the guest had the highest one. */
  #leads = new Map();
  /** Counts the answers to the guest's bids, each of which may have added to a history. */
  answers = 0;
  #openLot = "";
  #staleKey = "";
  #addedAtMs = -Infinity;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
  }

  /** Whether the guest may still be reading the latest message. */
  get isRecent() {
    return performance.now() - this.#addedAtMs < READING_MS;
  }

  clear() {
    this.#messages.clear();
    this.#standings.clear();
    this.#leads.clear();
    this.#staleKey = "";
    for (const id of ["message-title", "message-text", "stale-title"]) setText(byId(id), "");
    byId("announcements").replaceChildren();
  }

  /**
   * @param {Message} message
   * @param {string} key the lot that the message is about
   */
  add(message, key = "") {
    const isBrief = message.tone === "plain" || message.tone === "good";
    this.#addedAtMs = performance.now();
    this.#messages.delete(key);
    this.#messages.set(key, { ...message, untilMs: isBrief ? performance.now() + BRIEF_MS : Infinity });
    this.announce(`${message.title}. ${message.text ?? ""}`);
  }

  /**
   * Has a screen reader say something once.
   * @param {string} text
   */
  announce(text) {
    const line = element("p", "", text);
    byId("announcements").append(line);
    setTimeout(() => line.remove(), BRIEF_MS);
  }

  /**
   * Reports the answer to a bid. It waits briefly for the stream, so that the message and the lot agree.
   * @param {PendingBid} bid
   * @param {Answer} answer
   */
  async report(bid, answer) {
    const { sales } = this.#page;
    const isAccepted = answer.result === "accepted";
    const find = () => {
      const lot = sales.me && sales.find(bid.saleId, bid.lot);
      return lot && (lot.sale.state === "finished" || (lot.early ?? lot.sale).seq >= (answer.seq ?? 0))
        ? lot
        : undefined;
    };
    for (let waitedMs = 0; isAccepted && waitedMs < CATCH_UP_MS; waitedMs += 50) {
      const lot = find();
      if (lot && sales.standing(lot)) break;
      await sleep(50);
    }
    const lot = find();
    const standing = lot && sales.standing(lot);
    const key = lotKey(bid.saleId, bid.lot);
    if (isAccepted && standing) this.#standings.set(key, standing);
    this.answers++;
    this.add({ ...answerMessage(bid, answer, lot, standing), isRefusal: !isAccepted }, key);
  }

  render() {
    const { sales, outbox, revocations, connection, router } = this.#page;
    const lots = new Map(sales.lots.map((lot) => [lot.key, lot]));
    for (const lot of lots.values()) this.#watch(lot);
    this.#dropRefusalsOfOtherLots();
    for (const [key, { untilMs, standing }] of this.#messages) {
      const hasLostItsLot = standing && sales.isLoaded && !lots.has(key);
      if (hasLostItsLot || performance.now() > untilMs) this.#messages.delete(key);
    }

    const slow = outbox.bids.find((bid) => !isStale(bid) && Date.now() - bid.wantedAtMs > SLOW_BID_MS);
    const lost = sales.byId.size ? t("page.lost") : t("page.unreachable");
    const notice = sentences(
      revocations.isUnconfirmed && t("signOut.unconfirmed"),
      connection.isOutOfDate && sentences(lost, t("page.checkWifi")),
      slow && sentences(bidSentence(slow, "slow"), t("pending.once")),
      sales.me?.blocked && t("refusal.blocked"),
    );
    if (setText(byId("notice"), notice) && notice) this.announce(notice);
    this.#renderStale(outbox.bids.find(isStale));

    // The bill itself shows what the guest has won.
    const fits = (/** @type {Message} */ { tone }) => tone !== "good" || router.route.view !== "bill";
    const [key, message] = [...this.#messages].filter(([, one]) => fits(one)).pop() ?? [""];
    show(byId("message"), message);
    if (!message) return;
    const lot = lots.get(key);
    const isElsewhere = lot && (router.route.lot !== lot.lot || router.route.sale !== lot.sale.saleId);
    setAttribute(byId("message"), "class", "banner " + message.tone);
    setText(byId("message-title"), message.title);
    setText(byId("message-text"), message.text);
    setText(
      byId("message-action"),
      isElsewhere && (sales.standing(lot) === "outbid" ? t("bid.again") : t("page.view")),
    );
    byId("message-action").onclick = () => {
      this.#messages.delete(key);
      if (lot) router.go(linkTo(lot));
    };
    byId("message-close").onclick = () => {
      this.#messages.delete(key);
      this.#page.render();
    };
  }

  /** Beside a lot that the guest has just opened, an earlier refusal would seem to be about that lot. */
  #dropRefusalsOfOtherLots() {
    const { sales, router } = this.#page;
    const open = sales.find(router.route.sale, router.route.lot ?? "")?.key ?? "";
    if (open && open !== this.#openLot) {
      for (const [key, { isRefusal }] of this.#messages) if (isRefusal && key !== open) this.#messages.delete(key);
    }
    this.#openLot = open;
  }

  /** @param {Lot} lot */
  #watch(lot) {
    const { sales, outbox } = this.#page;
    const pending = outbox.pendingOn(lot);
    // The answer to the guest's own bid says what became of it.
    if (pending && !isStale(pending)) {
      this.#messages.delete(lot.key);
      this.#leads.delete(lot.key);
      return;
    }
    const before = this.#standings.get(lot.key);
    const standing = sales.standing(lot);
    const shown = this.#messages.get(lot.key);
    const regained = leadMessage(lot, shown?.isRegained ? "outbid" : before, standing, sales.maximumCents(lot));
    const message = standing && (regained ?? standingMessage(lot, standing, sales.priceCents(lot)));
    const isHigh = sales.isHighBidder(lot);
    // A rival who outbids the guest adds a bid.
    const isTakenBack = !!sales.me && !isHigh && lot.state === "open" && lot.bids <= (this.#leads.get(lot.key) ?? -1);
    if (isHigh) this.#leads.set(lot.key, lot.bids);
    else this.#leads.delete(lot.key);
    if (isHigh && shown?.isTakenBack) this.#messages.delete(lot.key);
    if (shown?.standing && shown.standing !== standing) this.#messages.delete(lot.key);
    // The price moves on while the message is shown.
    else if (shown && message && shown.title === message.title) shown.text = message.text;
    if (isTakenBack) this.add(takenBackMessage(lot), lot.key);
    else if (message && before && before !== standing) this.add(message, lot.key);
    this.#standings.set(lot.key, standing);
  }

  /** @param {PendingBid | undefined} bid */
  #renderStale(bid) {
    const { outbox } = this.#page;
    show(byId("stale"), bid);
    if (bid) setText(byId("stale-title"), bidSentence(bid, "stale"));
    if (bid && bid.key !== this.#staleKey) {
      this.announce(bidSentence(bid, "stale"));
      byId("stale-send").onclick = () => outbox.repeat(bid);
      byId("stale-discard").onclick = () => outbox.dismiss(bid);
    }
    this.#staleKey = bid?.key ?? "";
  }
}
