import { byId, element, setAttribute, setText, show } from "./dom.js";
import { sleep } from "./http.js";
import { sentences, t } from "./locale.js";
import { isStale } from "./outbox.js";
import { newsOf, outlastsPosition } from "./position-news.js";
import { linkTo } from "./router.js";
import { lotKey } from "./sales.js";
import { answerMessage, bidSentence, newsMessage } from "./wording.js";

/** News that calls for action stays until it is dismissed. Other news goes away by itself. */
const BRIEF_MS = 6000;
const READING_MS = 3000;
const CATCH_UP_MS = 1500;
const SLOW_BID_MS = 1500;

/** Tells the guest what has happened, at an edge of the screen, where a message moves no row and no button. */
export class Messages {
  /** @type {Map<string, Message & {untilMs: number, hadLot: boolean}>} The latest message of each lot, oldest first. */
  #messages = new Map();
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
    const hadLot = this.#page.sales.lots.some((lot) => lot.key === key);
    this.#messages.set(key, { ...message, hadLot, untilMs: isBrief ? performance.now() + BRIEF_MS : Infinity });
    this.#page.positions.setUnread(key, isBrief ? undefined : message.news);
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
    const { sales, positions } = this.#page;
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
    if (isAccepted && standing) positions.update(lot);
    this.answers++;
    this.add({ ...answerMessage(bid, answer, lot, standing), isRefusal: !isAccepted }, key);
  }

  render() {
    const { sales, outbox, revocations, connection, router, positions } = this.#page;
    const lots = new Map(sales.lots.map((lot) => [lot.key, lot]));
    for (const lot of lots.values()) this.#watch(lot);
    this.#dropRefusalsOfOtherLots();
    for (const [key, { untilMs, isRefusal, hadLot }] of this.#messages) {
      const hasLostItsLot = hadLot && !isRefusal && sales.isLoaded && !lots.has(key);
      if (hasLostItsLot || performance.now() > untilMs) this.#remove(key);
    }
    positions.save(lots);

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
      this.#remove(key);
      if (lot) router.go(linkTo(lot));
    };
    byId("message-close").onclick = () => {
      this.#remove(key);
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
    const { sales, outbox, positions } = this.#page;
    const pending = outbox.pendingOn(lot);
    // The answer to the guest's own bid says what became of it.
    if (pending && !isStale(pending)) return this.#remove(lot.key);
    const change = positions.update(lot);
    if (!change) return;
    const { before, after } = change;
    const word = (/** @type {News} */ news) => newsMessage(lot, news, after, sales.maximumCents(lot));
    const news = newsOf(before, after);
    const shown = this.#messages.get(lot.key);
    const hasMoved = before && before.name !== after.name;
    if (news) this.add(word(news), lot.key);
    else if (hasMoved && !shown?.isRefusal && !outlastsPosition(after.unread)) this.#remove(lot.key);
    // The price moves on while the message is shown.
    else if (shown?.news) Object.assign(shown, word(shown.news));
    else if (after.unread) this.add(word(after.unread), lot.key);
  }

  /** @param {string} key */
  #remove(key) {
    this.#messages.delete(key);
    this.#page.positions.setUnread(key);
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
