import { byId, element, setText } from "./dom.js";
import {
  amount,
  bidLines,
  closedAtMs,
  correctionInForce,
  counts,
  details,
  isRefused,
  joined,
  outcome,
  stands,
} from "./history-lines.js";
import { historyPath, sleep } from "./http.js";
import { formatMoment, locale, sentences, t } from "./locale.js";
import { isOver, isSold, isSoldToHighBidder } from "./sales.js";
import { bidderName, exposedSentence } from "./wording.js";

const FIRST_ROWS = 3;
/** The short list asks for few lines, to spare the Wi-Fi. */
const FIRST_LINES = 20;
const ALL_LINES = 9999;
/** All phones in the room may be watching one lot, so each asks at most this often. */
const PAUSE_MS = 1500;
/** @type {LotHistory} */
const EMPTY = { total: 0, missing: 0, lines: [] };

/** Shows the bids on a lot, newest first, with its closing time and the outcome of the guest's last bid. */
export class BidHistory {
  #history = EMPTY;
  #key = "";
  #state = "";
  /** Counts the changes of the state, because an undo brings an earlier state back with a longer history. */
  #version = 0;
  #loaded = 0;
  #drawn = "";
  #isLoading = false;
  #showsAll = false;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    byId("history-more").onclick = () => {
      this.#showsAll = !this.#showsAll;
      page.render();
    };
  }

  /** @param {Lot} lot */
  render(lot) {
    const { session, servers, messages, news } = this.#page;
    const key = `${lot.key} ${session.guest?.paddle} ${servers.event?.erasure}`;
    if (key !== this.#key) {
      this.#key = key;
      this.#history = EMPTY;
      this.#loaded = 0;
      this.#showsAll = this.#isLoading = false;
    }
    const result = [lot.state, JSON.stringify(lot.correction)];
    const latest = news.about(lot.key).pop()?.id;
    const state = [lot.bids, lot.priceCents, lot.paddle, result, messages.answers, latest, this.#showsAll].join();
    if (state !== this.#state) this.#version++;
    this.#state = state;
    const version = this.#version;
    if (!lot.fixedPrice && version !== this.#loaded && !this.#isLoading) this.#load(lot, version);

    const { lines, total, missing, provisional, lastAttempt, exposedCents } = this.#history;
    const bids = bidLines(lot, lines, version === this.#loaded);
    const correction = correctionInForce(lines);
    // The high bid, or the sale that has replaced it, stays in sight below any number of struck lines.
    const high = correction?.kind === "corrected" ? correction : bids.find(stands);
    const shown = bids.filter((bid, index) => this.#showsAll || index < FIRST_ROWS || bid === high);
    const count = bids.length - shown.length + total - lines.length;
    setText(byId("history-more"), this.#showsAll ? t("history.fewer") : count > 0 && t("history.more", { count }));
    setText(byId("history-empty"), !bids.length && !lot.fixedPrice && lot.state === "open" && t("history.empty"));
    setText(
      byId("history-unlisted"),
      sentences(
        !count && missing > 0 && t("history.unlisted", { count: missing }),
        provisional && t("history.provisional"),
      ),
    );
    const closed = isOver(lot) && formatMoment(closedAtMs(lines));
    setText(byId("history-closed"), closed && joined(t("history.closed"), closed));
    setText(byId("history-last"), lastAttempt && outcome(lastAttempt, lot));
    const isExposed = exposedCents === this.#page.sales.maximumCents(lot);
    setText(byId("history-exposed"), isExposed && exposedSentence(lot, exposedCents));

    const isBuyer = isSoldToHighBidder(lot) && this.#page.sales.standing(lot) !== "cancelled";
    const isReassigned = isSold(lot) && !isSoldToHighBidder(lot);
    const badge =
      isBuyer || (correction && high === correction) ? t("history.buyer") : !isReassigned && t("history.high");
    const drawn = JSON.stringify([shown, correction, key, badge, locale.key]);
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    byId("history").replaceChildren(
      ...shown.map((bid) => this.#row(bid, lot, bid === high, badge, counts(bid, correction))),
    );
  }

  /**
   * @param {HistoryLine} bid
   * @param {Lot} lot
   * @param {boolean} isHigh
   * @param {string | false} badge
   * @param {boolean} isCounted
   */
  #row(bid, lot, isHigh, badge, isCounted) {
    const isOwn = isRefused(bid) || (bid.paddle && bid.paddle === this.#page.session.guest?.paddle);
    const name = element(isOwn ? "strong" : "span", "", isOwn ? t("history.you") : bidderName(bid));
    const who = element("span", "who", name, " ");
    if (bid.paddle && (isOwn || bid.name))
      who.append(element("span", "muted small", t("paddle", { paddle: bid.paddle })), " ");
    if (isHigh && badge) who.append(element("span", "badge plain", badge), " ");
    who.append(element("span", "details muted small", details(bid)));
    return element("li", "line", who, " ", element(isHigh ? "strong" : isCounted ? "span" : "s", "", amount(bid, lot)));
  }

  /**
   * @param {Lot} lot
   * @param {number} version
   */
  async #load(lot, version) {
    const { servers, session } = this.#page;
    const key = this.#key;
    this.#isLoading = true;
    const path = historyPath(lot, this.#showsAll ? ALL_LINES : FIRST_LINES);
    const { status, body } = await servers.request(path, session.credentials);
    if (key === this.#key && status === 200) {
      this.#history = body;
      this.#loaded = body.provisional ? 0 : version;
    }
    await sleep(PAUSE_MS);
    if (key === this.#key) this.#isLoading = false;
  }
}
