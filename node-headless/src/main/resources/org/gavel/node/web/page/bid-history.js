import { byId, element, setText } from "./dom.js";
import { bidsPath, sleep } from "./http.js";
import { locale, t } from "./locale.js";
import { formatMoney } from "./money.js";
import { isSold, isSoldToHighBidder } from "./sales.js";
import { bidderName } from "./wording.js";

const FIRST_ROWS = 3;
/** All phones in the room may be watching one lot, so each asks at most this often. */
const PAUSE_MS = 1500;

/** Lists the bids on a lot, newest first. */
export class BidHistory {
  /** @type {PastBid[]} */
  #bids = [];
  /** How many bids are older than those that the server has. */
  #unlisted = 0;
  #key = "";
  #loaded = "";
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
    if (lot.key !== this.#key) {
      this.#key = lot.key;
      this.#bids = [];
      this.#unlisted = 0;
      this.#loaded = "";
      this.#showsAll = this.#isLoading = false;
    }
    const version = `${lot.bids} ${lot.priceCents} ${lot.paddle}`;
    if (lot.bids && version !== this.#loaded && !this.#isLoading) this.#load(lot, version);

    // The high bid comes from the lot itself, so that it never lags behind the price.
    const high = { name: lot.leaderName, paddle: lot.paddle, amountCents: lot.priceCents };
    const earlier = this.#bids.filter(
      (bid) =>
        bid.amountCents < high.amountCents || (bid.amountCents === high.amountCents && bid.paddle !== high.paddle),
    );
    const bids = lot.bids ? [high, ...earlier] : [];
    const shown = this.#showsAll ? bids : bids.slice(0, FIRST_ROWS);
    const more = this.#showsAll ? t("history.fewer") : t("history.more", { count: bids.length - FIRST_ROWS });
    setText(byId("history-more"), bids.length > FIRST_ROWS && more);
    setText(byId("history-empty"), !lot.bids && !lot.fixedPrice && lot.state === "open" && t("history.empty"));
    const count = bids.length && shown.length === bids.length ? this.#unlisted : 0;
    setText(byId("history-unlisted"), count > 0 && t("history.unlisted", { count }));

    const paddle = this.#page.session.guest?.paddle;
    const isBuyer = isSoldToHighBidder(lot) && this.#page.sales.standing(lot) !== "cancelled";
    const isReassigned = isSold(lot) && !isSoldToHighBidder(lot);
    const badge = isBuyer ? t("history.buyer") : !isReassigned && t("history.high");
    const drawn = JSON.stringify([shown, paddle, lot.key, badge, locale.words]);
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    const rows = shown.map((bid, index) => {
      const isOwn = paddle && bid.paddle === paddle;
      const who = element(
        "span",
        "who",
        element(isOwn ? "strong" : "span", "", isOwn ? t("history.you") : bidderName(bid)),
        " ",
      );
      if (bid.paddle && (isOwn || bid.name))
        who.append(element("span", "muted small", t("paddle", { paddle: bid.paddle })), " ");
      if (!index && badge) who.append(element("span", "badge plain", badge));
      return element(
        "li",
        "line",
        who,
        " ",
        element(index ? "span" : "strong", "", formatMoney(bid.amountCents, lot.sale)),
      );
    });
    byId("history").replaceChildren(...rows);
  }

  /**
   * @param {Lot} lot
   * @param {string} version
   */
  async #load(lot, version) {
    const { servers, session } = this.#page;
    this.#isLoading = true;
    const { status, body } = await servers.request(bidsPath({ ...lot.sale, lot: lot.lot }), session.credentials);
    if (lot.key === this.#key && status === 200) {
      this.#bids = body.bids;
      this.#unlisted = body.total - body.bids.length;
      this.#loaded = version;
    }
    await sleep(PAUSE_MS);
    if (lot.key === this.#key) this.#isLoading = false;
  }
}
