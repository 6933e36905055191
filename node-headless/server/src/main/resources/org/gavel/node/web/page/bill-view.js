import { byId, element, setChildren, setText, show } from "./dom.js";
import { formatList, formatPercent, locale, sentences, t } from "./locale.js";
import { LotRows } from "./lot-rows.js";
import { formatMoney } from "./money.js";
import { Picture } from "./picture.js";
import { isOver } from "./sales.js";
import { signOut } from "./sign-out.js";
import { isolate, verbatim } from "./text.js";
import { lotName, times } from "./wording.js";

/** The desk may renew the short code while the bill is open. */
const CODE_REFRESH_MS = 30_000;
const CODE_RETRY_MS = 8000;

/** Shows the guest's paddle, what they have won and owe, and their lots that are still open. */
export class BillView {
  element = byId("bill");
  #drawn = "";
  #codeAskedAtMs = -Infinity;
  /** @type {[Picture, string | undefined][]} */
  #pictures = [];
  #rows;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#rows = new LotRows(page);
    byId("sign-out").onclick = () => signOut(page);
  }

  clear() {
    this.#drawn = "";
    for (const id of ["bill-paddle", "bill-name", "bill-shared", "short-code", "short-code-note"])
      setText(byId(id), "");
    for (const id of ["bill-due", "bills", "bill-open-lots"]) byId(id).replaceChildren();
  }

  /** @param {boolean} hasMoved whether the guest has just opened the bill */
  render(hasMoved) {
    const { sales, session, servers } = this.#page;
    const { me } = sales;
    const bills = me?.bills ?? [];
    const isFinal = [...sales.byId.values()].every((sale) => sale.state === "finished");
    const open = sales.lots.filter((lot) => !isOver(lot) && !lot.fixedPrice && sales.standing(lot));
    const unknown = t("bill.unknown");
    const owes = bills.some((bill) => bill.balanceCents > 0);
    const isRefundDue = bills.some((bill) => bill.balanceCents < 0);
    const paid = isRefundDue ? t("bill.showForRefund") : t("bill.settled");
    const note = owes ? t("bill.show") : bills.length ? paid : t("bill.empty");
    setText(byId("bill-paddle"), String(session.guest?.paddle));
    setText(byId("bill-name"), session.guest?.name);
    setText(byId("bill-note"), !me || me.billsKnown === false ? unknown : note);
    setText(byId("bill-shared"), me?.billPaddles && sharedNote(me.billPaddles));
    show(byId("bill-forgetful"), !session.isDurable);
    show(byId("payment"), me?.paymentNote && owes);
    this.#renderShortCode(hasMoved);
    show(byId("bill-open"), open.length);
    setChildren(
      byId("bill-open-lots"),
      open.map((lot) => this.#rows.render(lot)),
    );
    const drawn = JSON.stringify([bills, isFinal, me?.paymentNote, locale.key]);
    if (drawn !== this.#drawn) {
      this.#drawn = drawn;
      this.#pictures = [];
      byId("payment-note").replaceChildren(...(me?.paymentNote?.parts ?? []).map(createNotePart));
      setText(byId("payment-reference"), t("bill.reference", { reference: t("paddle", { paddle: me?.paddle }) }));
      byId("bill-due").replaceChildren(...bills.map((bill) => createDue(bill, isFinal)));
      byId("bills").replaceChildren(...bills.map((bill) => this.#createBill(bill, isFinal)));
    }
    for (const [picture, id] of this.#pictures) picture.render(servers.current, id);
    return t("bill.title");
  }

  /** @param {boolean} hasMoved */
  #renderShortCode(hasMoved) {
    const { session } = this.#page;
    const code = session.shortCode;
    if (hasMoved || performance.now() - this.#codeAskedAtMs > (code ? CODE_REFRESH_MS : CODE_RETRY_MS)) {
      this.#codeAskedAtMs = performance.now();
      session.loadShortCode();
    }
    setText(byId("short-code"), code);
    setText(byId("short-code-note"), code ? t("bill.code", { paddle: session.guest?.paddle }) : t("bill.noCode"));
  }

  /**
   * @param {Bill} bill
   * @param {boolean} isFinal
   */
  #createBill(bill, isFinal) {
    const { byId: sales } = this.#page.sales;
    const money = (/** @type {number} */ cents) => formatMoney(cents, bill, true);
    const rows = groupUnits(bill.purchases).map(({ purchase, numbers }) => {
      const units = numbers.length;
      const picture = new Picture("small");
      this.#pictures.push([picture, purchase.picture]);
      const number =
        sales.get(purchase.saleId)?.way === "single"
          ? ""
          : element(
              "span",
              "muted small",
              purchase.listedLot ? t("bill.numbers", { numbers: formatList(numbers.map(isolate)) }) : lotName(purchase),
            );
      const title = element("span", "title", times(units, purchase.title));
      title.lang = locale.event;
      const name = element("span", "lines", title, " ", number);
      return element(
        "li",
        "row",
        picture.element,
        element("span", "line", name, " ", element("span", "", money(units * purchase.priceCents))),
      );
    });
    const sums = element("dl", "sums");
    const add = (name = "", cents = 0, className = "") =>
      sums.append(element("div", "line " + className, element("dt", "", name), element("dd", "", money(cents))));
    if (rows.length && bill.priceCents !== bill.totalCents) add(t("bill.subtotal"), bill.priceCents);
    if (bill.premiumCents) add(premiumLabel(bill.purchases, sales), bill.premiumCents);
    for (const extra of bill.extras) add(extra.title, extra.amountCents);
    add(isFinal ? t("bill.total") : t("bill.totalSoFar"), bill.totalCents, bill.paidCents ? "" : "total");
    if (bill.paidCents) {
      add(t("bill.paid"), bill.paidCents);
      add(bill.balanceCents < 0 ? t("bill.refundDue") : t("bill.leftToPay"), Math.abs(bill.balanceCents), "total");
    }
    const hasUnits = bill.purchases.some((purchase) => purchase.listedLot);
    const heading = element(
      "h2",
      "",
      rows.length && !hasUnits ? t("bill.won", { count: rows.length }) : t("bill.account"),
    );
    return element("section", "", heading, element("ul", "rows", ...rows), sums);
  }
}

/** @param {number[]} paddles those of a merged bill, without any that another guest also holds */
const sharedNote = (paddles) =>
  sentences(
    t("bill.shared"),
    paddles.length > 1 && t("bill.sharedPaddles", { numbers: formatList(paddles.map(String)) }),
  );

/**
 * Names the buyer's premium, with its rate if there is only one. Purchases at a fixed price have no premium.
 * @param {Purchase[]} purchases
 * @param {Map<string, Sale>} sales
 */
function premiumLabel(purchases, sales) {
  const lots = purchases.filter((purchase) => !purchase.listedLot);
  const [rate, ...others] = new Set(lots.map(({ saleId }) => sales.get(saleId)?.premiumPermille));
  const premium = rate && !others.length ? t("bill.premiumRate", { percent: formatPercent(rate) }) : t("bill.premium");
  return lots.length < purchases.length ? t("bill.premiumExempt", { premium }) : premium;
}

/**
 * Shows the bill's last line, for the top of the page.
 * @param {Bill} bill
 * @param {boolean} isFinal
 */
function createDue(bill, isFinal) {
  const owed = bill.paidCents ? t("bill.leftToPay") : isFinal ? t("bill.toPay") : t("bill.toPaySoFar");
  const label = element("span", "muted", bill.balanceCents < 0 ? t("bill.refundDue") : owed);
  return element("p", "", label, " ", element("strong", "", formatMoney(Math.abs(bill.balanceCents), bill, true)));
}

/**
 * Makes one line of the units that were bought of one lot at one price.
 * @param {Purchase[]} purchases
 */
function groupUnits(purchases) {
  /** @type {Map<string, {purchase: Purchase, numbers: string[]}>} */
  const lines = new Map();
  for (const purchase of purchases) {
    const key = JSON.stringify([purchase.saleId, purchase.listedLot ?? purchase.lot, purchase.priceCents]);
    lines.set(key, { purchase, numbers: [...(lines.get(key)?.numbers ?? []), purchase.lot] });
  }
  return [...lines.values()];
}

/**
 * A link shows its own address, and opens beside the page, which may be unable to load again. Account numbers
 * and addresses are not translated.
 * @param {{text: string, link: boolean}} part
 */
function createNotePart({ text, link }) {
  if (!link || !/^https:\/\//i.test(text)) return element("span", "", text.replace(/\S*[\d@]\S*/g, verbatim));
  return Object.assign(element("a", "link", verbatim(text)), {
    href: text,
    target: "_blank",
    rel: "noopener noreferrer",
  });
}
