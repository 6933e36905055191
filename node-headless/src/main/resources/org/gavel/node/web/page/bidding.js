// Leads a guest from a button to a bid, with the questions in between.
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
 */
export async function confirmAndPlace({ sales, dialog, outbox }, lot, kind, cents, doubt) {
  const isBid = kind === "amountCents";
  const isLowering = !isBid && cents <= sales.maximumCents(lot);
  const text = [doubt, ...(isLowering ? [] : risks(lot, cents, isBid && sales.isHighBidder(lot)))].join(" ").trim();
  const yes = label(lot, kind, cents);
  if (text && !(await dialog.ask({ title: yes + "?", text, yes }))) return false;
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
    const { cents, error } = parseMoney(text, sale.currency);
    if (error) return { error };
    return cents < least()
      ? { error: `Enter at least ${formatMoney(least(), sale)}.` }
      : { yes: label(opened, kind, cents) };
  };
  const about = maximum
    ? `Your maximum is ${formatMoney(maximum, sale)}. You can raise it, or lower it as far as the current bid.`
    : "Gavel bids for you, only as much as needed, even while your phone is locked. Other bidders do not see your maximum.";
  const reserve =
    opened.reserveMet === false
      ? " If your maximum is below the reserve, the organiser may sell to you at your full maximum."
      : "";
  for (let typed = ""; ;) {
    const question = {
      title: `${isBid ? "Bid on" : "Maximum for"} ${opened.title}`,
      text: isBid ? "You bid exactly this amount. A bid is binding." : about + reserve,
      yes: isBid ? "Bid" : "Set maximum",
      field: { label: `${isBid ? "Your bid" : "Your maximum"} (at least ${formatMoney(least(), sale)})`, check },
    };
    if (!(await dialog.ask(question, typed))) return;
    typed = dialog.text;
    const { cents, ambiguous } = parseMoney(typed, sale.currency);
    const doubt = ambiguous ? `You typed ${typed.trim()}, which is read as ${cents / 100}, without decimals.` : "";
    if (await confirmAndPlace(page, lot(), kind, cents, doubt)) return;
  }
}

/**
 * @param {Page} page
 * @param {Lot} lot
 */
export async function buyNow({ dialog, outbox }, lot) {
  const cents = lot.buyNowCents ?? 0;
  const price = formatMoney(cents, lot.sale);
  const text = `This ends the bidding at once. ${terms(lot, price)}`;
  if (await dialog.ask({ title: `Buy ${lot.title} now?`, text, yes: `Buy for ${price}` })) {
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
  const text = alreadyBought(sales.units(lot)) + terms(lot, price);
  if (await dialog.ask({ title: `Buy ${lot.title}?`, text, yes: `Buy for ${price}` })) {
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
      ? { yes: `Buy ${read(typed)} for ${formatMoney(read(typed) * lot.priceCents, lot.sale)}` }
      : { error: `Enter a whole number from 1 to ${most}.` };
  const text = alreadyBought(sales.units(lot)) + terms(lot, `${formatMoney(lot.priceCents, lot.sale)} each`);
  const field = { label: `How many (1 to ${most})`, check };
  if (await dialog.ask({ title: `Buy ${lot.title}?`, text, yes: "Buy", field })) {
    outbox.place(lot, "buyNowCents", lot.priceCents, read(dialog.text));
  }
}

/** @param {number} units */
const alreadyBought = (units) => (units ? `You already have ${units}. ` : "");

/**
 * @param {Lot} lot
 * @param {string} price
 */
function terms(lot, price) {
  const premium =
    !lot.fixedPrice && lot.sale.premiumPermille
      ? `, plus the buyer’s premium of ${lot.sale.premiumPermille / 10}%`
      : "";
  return `You pay ${price}${premium}. A purchase is binding.`;
}

/**
 * @param {Lot} lot
 * @param {BidKind} kind
 * @param {number} cents
 */
function label(lot, kind, cents) {
  return `${kind === "amountCents" ? "Bid" : "Set maximum to"} ${formatMoney(cents, lot.sale)}`;
}
