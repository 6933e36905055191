// Leads a guest from a button to a bid, with the questions in between.
import { formatPercent, sentences, t } from "./locale.js";
import { formatMoney, parseMoney } from "./money.js";
import { risks } from "./wording.js";

/** The most that a sale sells to one request. */
const UNITS_MAX = 100;

/**
 * Places a bid, after a question if it looks like a slip. It returns false if the guest cancels.
 * @param {Page} page
 * @param {Lot} lot
 * @param {BidKind} kind
 * @param {number} cents
 * @param {string} doubt a further reason to ask
 * @param {MoneyStyle} style
 */
export async function confirmAndPlace({ sales, dialog, outbox }, lot, kind, cents, doubt, style = lot.sale) {
  const isBid = kind === "amountCents";
  const isLowering = !isBid && cents <= sales.maximumCents(lot);
  const text = sentences(doubt, ...(isLowering ? [] : risks(lot, cents, isBid && sales.isHighBidder(lot), style)));
  const title = t(isBid ? "bid.question" : "maximum.question", { amount: formatMoney(cents, style) });
  const yes = label(kind, cents, style);
  if (text && !(await dialog.ask({ title, text, yes }))) return false;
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
  const styleOf = (isPlain = false) => ({ currency: sale.currency, decimals: sale.decimals, isPlain });
  const check = (/** @type {string} */ text) => {
    const { cents, ambiguous, error } = parseMoney(text, sale.currency);
    if (error) return { error };
    return cents < least()
      ? { error: t("amount.tooSmall", { amount: formatMoney(least(), sale) }) }
      : { yes: label(kind, cents, styleOf(ambiguous)) };
  };
  const about = maximum ? t("maximum.changeText", { amount: formatMoney(maximum, sale) }) : t("maximum.text");
  const reserve = opened.reserveMet === false && t("maximum.reserveText");
  for (let typed = ""; ;) {
    const question = {
      title: t(isBid ? "bid.title" : "maximum.title", { title: opened.title }),
      text: isBid ? t("bid.text") : sentences(about, reserve),
      yes: isBid ? t("bid.action") : t("maximum.action"),
      field: { label: t(isBid ? "bid.field" : "maximum.field", { amount: formatMoney(least(), sale) }), check },
    };
    if (!(await dialog.ask(question, typed))) return;
    typed = dialog.text;
    const { cents, ambiguous } = parseMoney(typed, sale.currency);
    const doubt = ambiguous ? t("amount.ambiguous", { amount: formatMoney(cents, styleOf(true)) }) : "";
    if (await confirmAndPlace(page, lot(), kind, cents, doubt, styleOf(ambiguous))) return;
  }
}

/**
 * @param {Page} page
 * @param {Lot} lot
 */
export async function buyNow({ dialog, outbox }, lot) {
  const cents = lot.buyNowCents ?? 0;
  const price = formatMoney(cents, lot.sale);
  const text = sentences(t("buy.nowText"), payment(lot, price), t("buy.binding"));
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
  const text = sentences(alreadyBought(sales.units(lot)), payment(lot, price), t("buy.binding"));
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
  const read = (/** @type {string} */ typed) => Number(typed.normalize("NFKC").match(/^\s*(\d+)\s*$/)?.[1]);
  const check = (/** @type {string} */ typed) =>
    read(typed) >= 1 && read(typed) <= most
      ? { yes: t("buy.number", { number: read(typed), price: formatMoney(read(typed) * lot.priceCents, lot.sale) }) }
      : { error: t("buy.invalid", { most }) };
  const price = formatMoney(lot.priceCents, lot.sale);
  const text = sentences(alreadyBought(sales.units(lot)), t("buy.payEach", { price }), t("buy.binding"));
  const field = { label: t("buy.field", { most }), check };
  if (await dialog.ask({ title: t("buy.title", { title: lot.title }), text, yes: t("buy.action"), field })) {
    outbox.place(lot, "buyNowCents", lot.priceCents, read(dialog.text));
  }
}

/** @param {number} units */
const alreadyBought = (units) => (units ? t("buy.already", { number: units }) : "");

/**
 * @param {Lot} lot
 * @param {string} price
 */
function payment(lot, price) {
  const premium = !lot.fixedPrice && lot.sale.premiumPermille;
  return premium ? t("buy.payPremium", { price, percent: formatPercent(premium) }) : t("buy.pay", { price });
}

/**
 * @param {BidKind} kind
 * @param {number} cents
 * @param {MoneyStyle} style
 */
function label(kind, cents, style) {
  return t(kind === "amountCents" ? "bid.place" : "maximum.place", { amount: formatMoney(cents, style) });
}
