import { byId, element, inputById, setAttribute, setChildren, setText, show } from "./dom.js";
import { locale, t } from "./locale.js";
import { categoriesOf, filterLots, searchFor } from "./lot-filter.js";
import { LotRows } from "./lot-rows.js";
import { shorten } from "./text.js";
import { listNote } from "./wording.js";

const PAGE_ROWS = 60;
/** @type {Record<string, string>} */
const EMPTY = {
  all: "list.empty",
  mine: "list.emptyMine",
  soon: "list.emptySoon",
  unbid: "list.emptyNoBids",
};

/** @param {Sale} sale */
const groupName = (sale) => (sale.way === "single" ? t("list.singles") : sale.title);

/** @param {{current: Lot[], ended: Lot[]}} list */
const hasLots = ({ current, ended }) => current.length + ended.length > 0;

/** Shows the lots of all sales or of one, with the search and the filters. */
export class ListView {
  element = byId("list");
  #filter = "all";
  #search = searchFor("");
  #limit = PAGE_ROWS;
  #showsEnded = false;
  /** @type {{current: Lot[], ended: Lot[]}} The lots in the order in which they are shown. */
  #shown = { current: [], ended: [] };
  /** The sale that the guest's link names comes first. */
  #firstSale = "";
  #choices = "";
  #categories = "";
  /** @type {Map<string, HTMLElement>} */
  #headings = new Map();
  #rows;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#rows = new LotRows(page);
    const change = (/** @type {() => unknown} */ action) => () => {
      action();
      this.render(true);
    };
    for (const filter in EMPTY) byId("filter-" + filter).onclick = change(() => (this.#filter = filter));
    byId("search").oninput = change(() => {
      this.#search = searchFor(inputById("search").value);
      this.#limit = PAGE_ROWS;
    });
    byId("search").onkeydown = ({ key }) => {
      if (key === "Enter") byId("search").blur();
    };
    for (const id of ["scope", "category", "order"]) byId(id).onchange = () => this.render(true);
    byId("ended-toggle").onclick = change(() => (this.#showsEnded = !this.#showsEnded));
    const showMore = () => {
      this.#limit += PAGE_ROWS;
      this.render(false);
    };
    const observer = new IntersectionObserver((all) => all.some((one) => one.isIntersecting) && showMore(), {
      rootMargin: "100%",
    });
    for (const id of ["current-more", "ended-more"]) {
      byId(id).onclick = showMore;
      observer.observe(byId(id));
    }
  }

  /** Goes back to the list of all lots. */
  clear() {
    for (const id of ["scope", "category", "order"]) inputById(id).value = "";
    this.#filter = "all";
    this.#search = searchFor("");
    this.#showsEnded = false;
    this.#shown = { current: [], ended: [] };
  }

  /** @param {boolean} isAsked whether the guest has asked for another list */
  render(isAsked) {
    const { sales, router, touch } = this.#page;
    this.#firstSale = router.route.sale ?? this.#firstSale;
    const isFirst = (/** @type {Sale} */ sale) => Number(sale.saleId === this.#firstSale);
    const all = [...sales.byId.values()].sort((a, b) => isFirst(b) - isFirst(a));
    const chosen = sales.byId.get(inputById("scope").value);
    const inScope = (/** @type {Sale} */ sale) =>
      !chosen || sale === chosen || (sale.way === "single" && chosen.way === "single");
    const groups = new Set(all.filter(inScope).map(groupName));

    this.#renderChoices(all, chosen);
    const lots = all.filter(inScope).flatMap((sale) => [...sale.lots.values()]);
    if (inputById("search").value.trim()) this.#page.descriptions.loadAll(lots, () => this.render(true));
    this.#renderCategories(lots);
    const [category, order] = ["category", "order"].map((id) => inputById(id).value);
    const lists = filterLots(sales, lots, this.#search, { category, order });
    for (const filter in lists) {
      setAttribute(byId("filter-" + filter), "aria-pressed", filter === this.#filter);
      setText(byId("count-" + filter), String(lists[filter].current.length + lists[filter].ended.length));
    }
    show(byId("list-tools"), lots.length || all.length > 1);

    // Rows come, go and change places only while the guest's fingers rest, and the rows in sight stay where they are.
    const wasEmpty = !hasLots(this.#shown);
    const rearranges = isAsked || wasEmpty || !touch.isRecent;
    const anchor = !isAsked && rearranges && scrollY > 0 && this.#anchor(lists[this.#filter].current);
    const anchorTop = anchor ? anchor.getBoundingClientRect().top : 0;
    if (rearranges) {
      this.#shown = lists[this.#filter];
      const only = groups.size === 1 && all.find((sale) => inScope(sale) && sale.way !== "single");
      setText(byId("list-note"), only && listNote(sales, only));
    }
    this.#renderRows(groups.size > 1 && this.#filter !== "soon" && !order);
    setText(byId("list-empty"), !hasLots(this.#shown) && this.#whyEmpty(lots, category));
    const shift = anchor && anchor.isConnected ? anchor.getBoundingClientRect().top - anchorTop : 0;
    if (shift) scrollBy(0, shift);
    return groups.size === 1 ? [...groups][0] : t("bill.lots");
  }

  /** @param {boolean} hasHeadings */
  #renderRows(hasHeadings) {
    const { sales } = this.#page;
    const { current, ended } = this.#shown;
    const query = inputById("search").value.trim();
    const row = (/** @type {Lot} */ lot) => this.#rows.render(sales.find(lot.sale.saleId, lot.lot) ?? lot);
    const grouped = (/** @type {Lot[]} */ lots, /** @type {boolean} */ haveEnded) => {
      /** @type {Map<string, HTMLElement[]>} */
      const groups = new Map();
      for (const lot of lots.slice(0, this.#limit)) {
        const name = hasHeadings ? groupName(lot.sale) : "";
        if (!groups.has(name)) groups.set(name, name ? [this.#heading(lot.sale, haveEnded)] : []);
        groups.get(name)?.push(row(lot));
      }
      return [...groups.values()].flat();
    };
    setChildren(byId("current"), grouped(current, false));
    show(byId("current-more"), current.length > this.#limit);

    const isForced = !!query || !current.length;
    const isOpen = isForced || this.#showsEnded;
    const won = ended.filter((lot) => sales.standing(lot) === "won").length;
    show(byId("ended-toggle"), ended.length);
    byId("ended-toggle").toggleAttribute("disabled", isForced);
    setAttribute(byId("ended-toggle"), "aria-expanded", isOpen);
    setText(byId("ended-count"), t(won ? "list.countWon" : "list.count", { count: ended.length, won }));
    setChildren(byId("ended"), isOpen ? grouped(ended, true) : []);
    show(byId("ended-more"), isOpen && ended.length > this.#limit);
  }

  /**
   * @param {Lot[]} lots
   * @param {string} category
   */
  #whyEmpty(lots, category) {
    const { sales, news } = this.#page;
    if (!sales.isLoaded) return t(sales.isStalled ? "page.notAnswering" : "list.loading");
    const cancelled = !sales.byId.size && news.items.filter(({ kind }) => kind === "sale-cancelled").pop();
    if (cancelled) return t("news.saleCancelled", { title: shorten(cancelled.title ?? "") });
    if (category && hasLots(filterLots(sales, lots, this.#search)[this.#filter])) return t("list.otherCategory");
    return inputById("search").value.trim() ? t("list.noMatch") : t(EMPTY[this.#filter]);
  }

  /**
   * Returns the first row in sight that will still be there, unless no row will change its place.
   * @param {Lot[]} next
   */
  #anchor(next) {
    const before = this.#shown.current.slice(0, this.#limit);
    if (before.every((lot, index) => lot.key === next[index]?.key)) return undefined;
    const staying = new Map(next.map((lot) => [lot.key, lot]));
    const rows = before.flatMap(({ key }) => staying.get(key) ?? []).map((lot) => this.#rows.render(lot));
    return rows.find((row) => row.getBoundingClientRect().top > 0);
  }

  /**
   * @param {Sale} sale
   * @param {boolean} isOfEndedLots
   */
  #heading(sale, isOfEndedLots) {
    const name = groupName(sale);
    const key = `${isOfEndedLots} ${name}`;
    const heading = this.#headings.get(key) ?? element("li", "group", element("h2", "", name), element("p", "muted"));
    this.#headings.set(key, heading);
    const note = !isOfEndedLots && sale.way !== "single" && listNote(this.#page.sales, sale);
    setText(/** @type {HTMLElement} */ (heading.lastChild), note);
    return heading;
  }

  /**
   * @param {Sale[]} all
   * @param {Sale | undefined} chosen
   */
  #renderChoices(all, chosen) {
    const single = chosen?.way === "single" ? chosen : all.find((sale) => sale.way === "single");
    const choices = all.filter((sale) => sale.way !== "single" || sale === single);
    const signature = String([choices.map((sale) => sale.saleId + sale.title), chosen?.saleId, locale.words]);
    if (signature === this.#choices) return;
    this.#choices = signature;
    const options = choices.map((sale) => new Option(groupName(sale), sale.saleId, false, sale === chosen));
    byId("scope").replaceChildren(new Option(t("list.allSales"), ""), ...options);
    show(byId("scope-field"), choices.length > 1);
  }

  /** @param {Lot[]} lots */
  #renderCategories(lots) {
    const categories = categoriesOf(lots);
    const signature = JSON.stringify([categories, locale.words]);
    if (signature === this.#categories) return;
    this.#categories = signature;
    const chosen = inputById("category").value;
    const options = categories.map((name) => new Option(name, name, false, name === chosen));
    byId("category").replaceChildren(new Option(t("list.allCategories"), ""), ...options);
    show(byId("category-field"), categories.length);
  }
}
