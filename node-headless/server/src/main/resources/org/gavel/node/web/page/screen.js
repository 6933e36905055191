import { BillView } from "./bill-view.js";
import { CheckInView } from "./check-in-view.js";
import { byId, setAttribute, setText, show } from "./dom.js";
import { ListView } from "./list-view.js";
import { t } from "./locale.js";
import { LotView } from "./lot-view.js";
import { formatLink } from "./router.js";

/** Shows the view that the address names, between the two bars, and moves the focus when the view changes. */
export class Screen {
  #place = "";
  #title = "";
  /** @type {Map<string, {top: number, focus: Element | null}>} Where the guest has left the list and the bill. */
  #left = new Map();
  #views;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#views = {
      checkIn: new CheckInView(page),
      list: new ListView(page),
      lot: new LotView(page),
      bill: new BillView(page),
    };
    byId("back").onclick = () => page.router.back({ sale: page.router.route.sale });
  }

  /** Removes all that the guest has typed, chosen or been shown about themselves. */
  clear() {
    const { checkIn, list, bill } = this.#views;
    for (const input of document.querySelectorAll("input")) input.value = "";
    for (const view of [checkIn, list, bill]) view.clear();
    this.#left.clear();
  }

  render() {
    const { router, session, touch, connection } = this.#page;
    const { checkIn, list, lot, bill } = this.#views;
    const { route } = router;
    const mustCheckIn =
      !session.guest && (route.view || !checkIn.isPostponed || session.needsJoinCode || session.isUnconfirmed);
    const view = mustCheckIn || router.isPassing ? checkIn : route.view === "bill" ? bill : route.lot ? lot : list;
    const isWaiting = router.isPassing || session.isUnconfirmed || (mustCheckIn && router.isBusy);
    const place = isWaiting ? "" : view.element.id + (view === lot ? formatLink(route) : "");
    const hasMoved = place !== this.#place;
    if (hasMoved) {
      if (!this.#place.includes("#")) this.#left.set(this.#place, { top: scrollY, focus: document.activeElement });
      this.#place = place;
      touch.hold();
    }

    setAttribute(byId("page"), "data-view", view.element.id);
    show(byId("loading"), isWaiting);
    for (const one of Object.values(this.#views)) show(one.element, one === view && !isWaiting);
    if (view !== lot) show(byId("panel"), false);
    const title = view.render(hasMoved);
    const hasTabs = view === list || view === bill;
    if (title !== this.#title) document.title = `${title} – Gavel`;
    this.#title = title;
    show(byId("top"), view !== checkIn);
    show(byId("tabs"), hasTabs);
    show(byId("language-field"), view !== lot && !isWaiting);
    const { title: eventTitle } = connection.welcome;
    show(byId("titles"), hasTabs);
    setText(byId("event-title"), eventTitle !== title && eventTitle);
    setText(byId("title"), hasTabs && title);
    // At the bottom of a lot, a message would cover the bids that it is about.
    const slot = byId(view === lot ? "lot-message" : "footer");
    if (byId("message").parentElement !== slot) slot.prepend(byId("message"));
    setText(byId("back"), view === lot && (router.previous?.view === "bill" ? t("bill.title") : t("bill.lots")));
    setText(
      byId("paddle"),
      view !== bill && (session.guest ? t("paddle", { paddle: session.guest.paddle }) : t("checkIn.action")),
    );
    setAttribute(byId("paddle"), "href", formatLink(session.guest ? { view: "bill" } : { ...route, view: "check-in" }));

    setAttribute(byId("tab-lots"), "aria-current", view === list && "page");
    setAttribute(byId("tab-bill"), "aria-current", view === bill && "page");

    if (!hasMoved) return;
    const { top = 0, focus } = this.#left.get(place) ?? {};
    const heading = view.element.querySelector("h1") ?? byId("title");
    (focus instanceof HTMLAnchorElement && view.element.contains(focus) ? focus : heading).focus({
      preventScroll: true,
    });
    scrollTo(0, top);
  }
}
