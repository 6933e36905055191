// Leads a guest from a button to a bid, with the questions in between.
import { parseWholeNumber } from "./digits.js";
import { sentences, t } from "./locale.js";
import { formatMoney, parseMoney } from "./money.js";
import { premiumSentence, risks } from "./wording.js";

/** The most that a sale sells to one request. */
const UNITS_MAX = 100;

/**
 * Places a bid, after a question if it looks like a slip. It returns false if the guest cancels.
 * @param {Page} page
 * @param {Lot} lot
 * @param {BidKind} kind
 * @param {number} cents
 * @param {string} doubt a further reason to ask
 */
export async function confirmAndPlace({ sales, dialog, outbox }, lot, kind, cents, doubt = "") {
  const isBid = kind === "amountCents";
  const isLowering = !isBid && cents <= sales.maximumCents(lot);
  const text = sentences(doubt, ...(isLowering ? [] : risks(lot, cents, isBid && sales.isHighBidder(lot))));
  const title = t(isBid ? "bid.question" : "maximum.question", { amount: formatMoney(cents, lot.sale) });
  if (text && !(await dialog.ask({ title, text, ...commitment(kind, cents, lot.sale) }))) return false;
  outbox.place(lot, kind, cents);
  return true;
}

/**
 * Asks for the amount of a bid or a maximum.
 * @param {Page} page
 * @param {Lot} opened
 * @param {BidKind} kind
 */
export async function chooseAmount(page, opened, kind) {
  const { sales, dialog } = page;
  const { sale } = opened;
  const isBid = kind === "amountCents";
  const lot = () => sales.find(sale.saleId, opened.lot) ?? opened;
  const least = () => (!isBid && sales.isHighBidder(lot()) ? lot().priceCents : lot().minimumCents);
  const maximum = sales.maximumCents(opened);
  const check = (/** @type {string} */ text) => {
    const { cents, error } = parseMoney(text, sale);
    if (error) return { error };
    return cents < least()
      ? { error: t("amount.tooSmall", { amount: formatMoney(least(), sale) }) }
      : commitment(kind, cents, sale);
  };
  const about = maximum ? t("maximum.changeText", { amount: formatMoney(maximum, sale) }) : t("maximum.text");
  const reserve = opened.reserveMet === false && t("maximum.reserveText");
  for (let typed = ""; ;) {
    const question = {
      title: t(isBid ? "bid.title" : "maximum.title", { title: opened.title }),
      text: isBid ? t("bid.text") : sentences(about, reserve),
      yes: isBid ? t("bid.action") : t("maximum.action"),
      cost: premiumSentence("item.premium", 0, sale),
      field: { label: t(isBid ? "bid.field" : "maximum.field", { amount: formatMoney(least(), sale) }), check },
    };
    if (!(await dialog.ask(question, typed))) return;
    typed = dialog.text;
    if (await confirmAndPlace(page, lot(), kind, parseMoney(typed, sale).cents)) return;
  }
}

/**
 * @param {Page} page
 * @param {Lot} lot
 */
export async function buyNow({ dialog, outbox }, lot) {
  const cents = lot.buyNowCents ?? 0;
  const price = formatMoney(cents, lot.sale);
  const payment = premiumSentence("buy.payPremium", cents, lot.sale) || t("buy.pay", { price });
  const text = sentences(t("buy.nowText"), payment, t("buy.binding"));
  if (await dialog.ask({ title: t("buy.nowTitle", { title: lot.title }), text, yes: t("buy.for", { price }) })) {
    outbox.place(lot, "buyNowCents", cents);
  }
}

/**
 * Buys one of a lot with a fixed price.
 * @param {Page} page
 * @param {Lot} lot
 */
export async function buyOne({ sales, dialog, outbox }, lot) {
  const price = formatMoney(lot.priceCents, lot.sale);
  const text = sentences(alreadyBought(sales.units(lot)), t("buy.pay", { price }), t("buy.binding"));
  if (await dialog.ask({ title: t("buy.title", { title: lot.title }), text, yes: t("buy.for", { price }) })) {
    outbox.place(lot, "buyNowCents", lot.priceCents, 1);
  }
}

/**
 * Asks how many to buy of a lot with a fixed price. The button that confirms shows the total.
 * @param {Page} page
 * @param {Lot} lot
 */
export async function buySeveral({ sales, dialog, outbox }, lot) {
  const most = Math.min(lot.fixedPrice?.left ?? Infinity, UNITS_MAX);
  const check = (/** @type {string} */ typed) => {
    const number = parseWholeNumber(typed);
    return number >= 1 && number <= most
      ? { yes: t("buy.number", { number, price: formatMoney(number * lot.priceCents, lot.sale) }) }
      : { error: t("buy.invalid", { most }) };
  };
  const price = formatMoney(lot.priceCents, lot.sale);
  const text = sentences(alreadyBought(sales.units(lot)), t("buy.payEach", { price }), t("buy.binding"));
  const field = { label: t("buy.field", { most }), check };
  if (await dialog.ask({ title: t("buy.title", { title: lot.title }), text, yes: t("buy.action"), field })) {
    outbox.place(lot, "buyNowCents", lot.priceCents, parseWholeNumber(dialog.text));
  }
}

/** @param {number} units */
const alreadyBought = (units) => (units ? t("buy.already", { number: units }) : "");

/**
 * Words the button that confirms a bid or a maximum, and what the guest pays if it wins.
 * @param {BidKind} kind
 * @param {number} cents
 * @param {Sale} sale
 */
function commitment(kind, cents, sale) {
  const isBid = kind === "amountCents";
  return {
    yes: t(isBid ? "bid.place" : "maximum.place", { amount: formatMoney(cents, sale) }),
    cost: premiumSentence(isBid ? "bid.cost" : "maximum.cost", cents, sale),
  };
}
