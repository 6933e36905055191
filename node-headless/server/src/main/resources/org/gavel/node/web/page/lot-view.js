import { BidHistory } from "./bid-history.js";
import { BidPanel } from "./bid-panel.js";
import { byId, setAttribute, setText, show } from "./dom.js";
import { formatDuration, formatPercent, formatTime, locale, t } from "./locale.js";
import { isEndingSoon } from "./lot-filter.js";
import { renderBadge } from "./lot-rows.js";
import { formatMoney } from "./money.js";
import { Picture } from "./picture.js";
import { isSold } from "./sales.js";
import { shorten } from "./text.js";
import { lotName, progress, status, stock } from "./wording.js";

/** Shows one lot. */
export class LotView {
  element = byId("lot");
  #picture = new Picture("large");
  #call = "";
  #history;
  #panel;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#history = new BidHistory(page);
    this.#panel = new BidPanel(page);
    byId("lot-picture").prepend(this.#picture.element);
  }

  render() {
    const { sales, router, servers, messages } = this.#page;
    const lot = sales.find(router.route.sale, router.route.lot ?? "");
    const waiting = sales.isStalled ? "page.notAnswering" : "item.loading";
    const title = lot?.title ?? t(sales.isLoaded ? "item.missing" : waiting);
    setText(byId("lot-title"), title);
    for (const id of ["lot-title", "lot-description"])
      setAttribute(byId(id), "lang", lot ? locale.event : locale.words);
    show(byId("lot-picture"), lot?.picture);
    setAttribute(byId("lot-message"), "class", lot?.picture ? "over-picture" : "");
    show(byId("lot-missing"), !lot && sales.isLoaded);
    for (const part of ["lot-facts", "lot-body", "panel"]) show(byId(part), lot);
    if (!lot) return title;

    const { sale } = lot;
    const leftMs = sales.leftMs(lot);
    const state = progress(lot, leftMs, sales.standing(lot));
    const isTicking = !status(lot, leftMs, sales.standing(lot));
    const premium =
      !lot.fixedPrice && sale.premiumPermille && t("item.premium", { percent: formatPercent(sale.premiumPermille) });
    const closes = isTicking && sale.way === "silent" && t("item.closes", { time: formatTime(Date.now() + leftMs) });
    const hasBuyer = isSold(lot) || sales.standing(lot) === "won";
    const reserve =
      !hasBuyer && lot.reserveMet !== undefined && t(lot.reserveMet ? "item.reserveMet" : "standing.reserve");
    const price = hasBuyer ? t("item.soldFor") : lot.state === "open" ? t("item.currentBid") : t("item.highestBid");
    this.#picture.render(servers.current, lot.picture, t("item.picture", { title }));
    byId("lot-picture").onclick = () => this.#enlarge(lot);
    setText(
      byId("lot-number"),
      sale.way !== "single" && lotName(lot) + (sales.byId.size > 1 ? ` · ${sale.title}` : ""),
    );
    renderBadge(byId("lot-badge"), this.#page, lot);
    this.#page.descriptions.loadOne(lot, this.#page.render);
    setText(byId("lot-description"), lot.description);
    setText(byId("lot-seller"), lot.seller && t("item.seller", { name: lot.seller }));
    setText(
      byId("lot-price-label"),
      lot.fixedPrice ? t("item.fixedPrice") : lot.bids || hasBuyer ? price : t("startPrice"),
    );
    setText(byId("lot-price"), formatMoney(sales.priceCents(lot), sale));
    setText(byId("lot-time-label"), isTicking ? t("item.timeLeft") : t("item.status"));
    setText(byId("lot-time"), isTicking ? formatDuration(leftMs) : state);
    setAttribute(byId("lot-time"), "class", isEndingSoon(sales, lot) ? "words soon" : "words");
    setText(byId("lot-terms"), [lot.category, stock(lot), reserve, closes, premium].filter(Boolean).join(" · "));
    const call = isTicking ? "" : `${title}: ${state}`;
    if (call !== this.#call && call && this.#call.startsWith(title)) messages.announce(call);
    this.#call = call || title;
    this.#history.render(lot);
    this.#panel.render(lot);
    return title;
  }

  /** @param {Lot} lot */
  #enlarge({ picture: id, title }) {
    const picture = new Picture("large");
    picture.render(this.#page.servers.current, id, t("item.picture", { title }));
    this.#page.dialog.ask({ title: shorten(title), text: "", yes: "", picture: picture.element });
  }
}
