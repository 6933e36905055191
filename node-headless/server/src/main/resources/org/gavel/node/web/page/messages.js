import { byId, element, setAttribute, setText, show } from "./dom.js";
import { sleep } from "./http.js";
import { sentences, t } from "./locale.js";
import { formatMoney } from "./money.js";
import { isOfPurchase, subjectOf } from "./news.js";
import { itemMessage } from "./news-wording.js";
import { isStale } from "./outbox.js";
import { linkTo } from "./router.js";
import { lotKey } from "./sales.js";
import { answerMessage, bidSentence } from "./wording.js";

/** News that calls for action stays until it is dismissed. Other news goes away by itself. */
const BRIEF_MS = 6000;
const READING_MS = 3000;
const CATCH_UP_MS = 1500;
const SLOW_BID_MS = 1500;

/** @param {Message} message */
const endOf = ({ tone }) => (tone === "plain" || tone === "good" ? performance.now() + BRIEF_MS : Infinity);

/** Tells the guest what has happened, at an edge of the screen, where a message moves no row and no button. */
export class Messages {
  /**
   * The messages that wait, oldest first: the news by its ID, and the latest answer of each lot by the lot's key.
   * @type {Map<string, Message & {subject: string, untilMs?: number, hadLot?: boolean, item?: NewsItem}>}
   */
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
    const hadLot = this.#page.sales.lots.some((lot) => lot.key === key);
    this.#put(key, { ...message, subject: key, hadLot, untilMs: endOf(message) });
  }

  /**
   * @param {string} key
   * @param {Message & {subject: string, untilMs?: number, hadLot?: boolean, item?: NewsItem}} message
   */
  #put(key, message) {
    this.#addedAtMs = performance.now();
    this.#messages.delete(key);
    this.#messages.set(key, message);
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
    const { sales, news } = this.#page;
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
    // The answer says how the lot stands. Only the news of being outbid has to outlast a reload.
    const answered = news.about(key).filter((item) => item.kind !== "outbid" && !isOfPurchase(item));
    if (isAccepted && standing) news.markRead(answered);
    this.answers++;
    this.add({ ...answerMessage(bid, answer, lot, standing), isRefusal: !isAccepted }, key);
  }

  render() {
    const { sales, outbox, revocations, connection, router } = this.#page;
    const lots = new Map(sales.lots.map((lot) => [lot.key, lot]));
    this.#takeNews(lots);
    this.#dropRefusalsOfOtherLots();
    for (const [key, { untilMs, isRefusal, hadLot }] of this.#messages) {
      const hasLostItsLot = hadLot && !isRefusal && sales.isLoaded && !lots.has(key);
      if (hasLostItsLot || performance.now() > (untilMs ?? Infinity)) this.#remove(key);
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
    // News counts as read only once it has been on the screen.
    if (!document.hidden) message.untilMs ??= endOf(message);
    const lot = lots.get(message.subject);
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

  /**
   * Brings the messages in line with the unread news. The price in a message moves on while it is shown.
   * @param {Map<string, Lot>} lots
   */
  #takeNews(lots) {
    const { sales, outbox, news } = this.#page;
    const shown = new Set();
    const bidding = new Set(outbox.bids.filter((bid) => !isStale(bid)).map((bid) => lotKey(bid.saleId, bid.lot)));
    for (const key of bidding) this.#messages.delete(key);
    for (const { item, isLatest } of news.unread) {
      const subject = subjectOf(item);
      const known = this.#messages.get(item.id);
      const answer = this.#messages.get(subject);
      // A guest who bids has seen the lot's message, and the answer says what became of the bid.
      if (bidding.has(subject) && !isOfPurchase(item)) {
        if (known) news.markRead([item]);
        continue;
      }
      if (item.kind === "outbid" && answer?.tone === "bad" && !answer.isRefusal) {
        const lot = lots.get(subject);
        if (lot) answer.text = t("news.atOnceText", { price: formatMoney(lot.priceCents, lot.sale) });
        continue;
      }
      const message = itemMessage(item, sales, isLatest);
      if (!message) continue;
      shown.add(item.id);
      if (known) {
        Object.assign(known, message);
      } else {
        if (lots.has(subject) && !answer?.isRefusal) this.#messages.delete(subject);
        this.#put(item.id, { ...message, subject, item });
      }
    }
    for (const [key, { item }] of this.#messages) if (item && !shown.has(key)) this.#messages.delete(key);
  }

  /** @param {string} key */
  #remove(key) {
    const { news } = this.#page;
    const { item, tone, isRefusal } = this.#messages.get(key) ?? {};
    this.#messages.delete(key);
    // The answer that a bid is outbid at once has stood in for that news.
    const stoodInFor = tone === "bad" && !isRefusal ? news.about(key).filter(({ kind }) => kind === "outbid") : [];
    news.markRead(item ? [item] : stoodInFor);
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
