import { element, setAttribute, setText } from "./dom.js";
import { locale, t } from "./locale.js";
import { isEndingSoon } from "./lot-filter.js";
import { formatMoney } from "./money.js";
import { Picture } from "./picture.js";
import { formatLink, linkTo } from "./router.js";
import { isOver } from "./sales.js";
import { lotName, progress, STANDINGS, stock } from "./wording.js";

/** Rows out of sight follow the clock this rarely, which is enough for a screen reader. */
const UNSEEN_REFRESH_MS = 20_000;

/**
 * Shows the guest's standing on a lot, or else the given text.
 * @param {HTMLElement} badge
 * @param {Page} page
 * @param {Lot} lot
 */
export function renderBadge(badge, { sales, outbox }, lot, otherwise = "") {
  const [label, tone] = outbox.pendingOn(lot) ? ["standing.unconfirmed", "plain"] : STANDINGS[sales.standing(lot)];
  setText(badge, label ? t(label, { number: sales.units(lot) }) : otherwise);
  setAttribute(badge, "class", label ? "badge " + tone : "muted");
}

/** Makes one row for each lot, and updates those that have changed or are in sight. */
export class LotRows {
  /** @type {Map<string, ReturnType<typeof createRow>>} */
  #rows = new Map();
  #inSight = new Set();
  #observer = new IntersectionObserver(
    (entries) => entries.forEach((one) => this.#inSight[one.isIntersecting ? "add" : "delete"](one.target)),
    { rootMargin: "100%" },
  );
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
  }

  /**
   * Returns the lot's row, brought up to date.
   * @param {Lot} lot
   */
  render(lot) {
    const { sales, servers } = this.#page;
    let row = this.#rows.get(lot.key);
    if (!row) {
      this.#rows.set(lot.key, (row = createRow(lot)));
      this.#observer.observe(row.item);
    }
    const isFresh =
      row.lot === lot && row.me === sales.me && row.localeKey === locale.key && performance.now() < row.dueAtMs;
    if (isFresh && !this.#inSight.has(row.item)) return row.item;
    Object.assign(row, { lot, me: sales.me, localeKey: locale.key, dueAtMs: performance.now() + UNSEEN_REFRESH_MS });
    const leftMs = sales.leftMs(lot);
    row.picture.render(servers.current, lot.picture);
    setText(row.title, lot.title);
    setAttribute(row.title, "lang", locale.event);
    setText(row.number, lot.sale.way !== "single" && lotName(lot));
    setText(row.price, formatMoney(sales.priceCents(lot), lot.sale));
    setText(row.time, progress(lot, leftMs, sales.standing(lot)));
    setAttribute(row.time, "class", `${leftMs < Infinity ? "clock" : ""} ${isEndingSoon(sales, lot) ? "soon" : ""}`);
    setAttribute(row.item, "class", isOver(lot) ? "over" : lot.state === "open" ? lot.sale.way : "");
    const noBids = lot.state === "waiting" ? t("startPrice") : isOver(lot) ? t("list.noBids") : t("state.noBids");
    const bids = lot.bids ? (lot.bidsAtLeast ? "≥ " : "") + t("item.bids", { count: lot.bids }) : noBids;
    renderBadge(row.badge, this.#page, lot, lot.fixedPrice ? stock(lot) || t("item.fixedPrice") : bids);
    return row.item;
  }
}

/** @param {Lot} lot */
function createRow(lot) {
  const [title, price, time, badge] = ["title", "price", "", ""].map((name) => element("span", name));
  const picture = new Picture("small");
  const number = element("span");
  const facts = element("span", "facts", number, " ", time);
  const lines = [element("span", "line", title, " ", price), element("span", "line small", facts, " ", badge)];
  const link = element("a", "row", picture.element, element("span", "lines", ...lines));
  link.href = formatLink(linkTo(lot));
  return {
    item: element("li", "", link),
    picture,
    title,
    number,
    price,
    time,
    badge,
    lot,
    me: {},
    localeKey: "",
    dueAtMs: 0,
  };
}
