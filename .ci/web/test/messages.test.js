import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { Messages } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/messages.js";
import { News } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/news.js";
import { Sales } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/sales.js";
import { speak } from "./catalogue.js";

speak("en");

const SALE = { saleId: "s", way: "silent", state: "running", currency: "€", seq: 1, timeMs: 0 };

/**
 * Returns a function that shows paddle 23 some news and a state of a lot, and returns the banner's class, title and text. Pages with
 * the same store are reloads of each other.
 */
function openPage(store = new Map(), moved = undefined) {
  const elements = {};
  const create = () => ({
    toggleAttribute() {},
    getAttribute() {},
    append(...children) {
      this.text = children.map((child) => child.text ?? child).join("");
    },
    replaceChildren(...children) {
      this.append(...children);
    },
    setAttribute(name, value) {
      this[name] = value;
    },
  });
  globalThis.document = { createElement: create, getElementById: (id) => (elements[id] ??= create()) };
  const sales = new Sales(() => 0);
  const outbox = { bids: [], pendingOn() {} };
  const page = { sales, outbox, session: {}, revocations: {}, connection: {}, router: { route: {} }, render() {} };
  const json = {
    get: (key) => JSON.parse(store.get(key) ?? "null"),
    set: (key, value) => store.set(key, JSON.stringify(value)),
  };
  page.news = new News(json, page, moved);
  const messages = new Messages(page);
  messages.announce = () => {};
  const see = (items, fields = {}, me = {}) => {
    const lot = { lot: "1", title: "Clock", state: "open", paddle: 23, bids: 2, priceCents: 5200, ...fields };
    sales.apply({ ...SALE, complete: true, lots: [lot] });
    sales.setMe({ paddle: 23, lots: [{ saleId: "s", lot: "1" }], ...me });
    page.news.items = items;
    Object.keys(elements).forEach((id) => delete elements[id]);
    messages.render();
    const [title, text] = ["message-title", "message-text"].map((id) => elements[id]?.text);
    return `${elements.message?.class}: ${title}. ${text}`;
  };
  return Object.assign(see, { page, messages });
}

const NO_MESSAGE = /^undefined/;
const RIVAL = { paddle: 8, bids: 3, priceCents: 5500 };
const dismiss = () => globalThis.document.getElementById("message-close").onclick();
const ofSale = (serial, kind, more = {}) => ({ id: `s/1/${serial}`, kind, saleId: "s", lot: "1", ...more });
const ofLedger = (entry, kind, more = {}) => ({
  ...ofSale(0, kind),
  id: `ledger/${entry}`,
  title: "Clock",
  currency: "€",
  ...more,
});

test("every kind of the API has words", () => {
  const file = new URL(
    "../../../node-headless/server/src/main/resources/org/gavel/node/web/openapi.json",
    import.meta.url,
  );
  for (const kind of JSON.parse(readFileSync(file, "utf8")).components.schemas.NewsItem.properties.kind.enum) {
    const banner = openPage()([ofSale(1, kind, { amountCents: 100 })], RIVAL);
    assert.match(banner, /^banner \w+: [A-Z]/, kind);
    assert.doesNotMatch(banner, /undefined|news\.|\{\{/, kind);
  }
  assert.match(openPage()([ofSale(1, "of-a-later-version")]), NO_MESSAGE);
});

test("a change of the lot alone is no news", () => {
  const see = openPage();
  see([]);
  assert.match(see([], RIVAL), NO_MESSAGE);
});

test("being outbid waits for the price, and outlasts a reload until it is dismissed", () => {
  const store = new Map();
  const items = [ofSale(1, "outbid")];
  const first = openPage(store);
  assert.match(first(items), NO_MESSAGE);
  assert.match(first(items, RIVAL), /banner bad: Outbid on Clock.*€55/);

  const second = openPage(store);
  assert.match(second(items, { ...RIVAL, priceCents: 6000 }), /Outbid on Clock.*€60/);
  dismiss();
  assert.match(second(items, RIVAL), NO_MESSAGE);
  assert.match(openPage(store)(items, RIVAL), NO_MESSAGE);
  assert.match(openPage(store)(items, RIVAL, { paddle: 24 }), /Outbid/);
});

test("an undone maximum is still told after the guest has been outbid", () => {
  const see = openPage();
  const undone = ofSale(1, "maximum-taken-back", { amountCents: 5200 });
  assert.match(see([undone]), /warn: Your maximum on Clock was taken back. Your bid of €52 stands/);

  const items = [undone, ofSale(2, "outbid")];
  assert.match(see(items, RIVAL), /Outbid on Clock/);
  dismiss();
  assert.match(see(items, RIVAL), /Your maximum on Clock was taken back. A clerk/);
});

test("only a maximum that the bids have shown is said to have been seen", () => {
  const me = { lots: [{ saleId: "s", lot: "1", maximumCents: 22000 }] };
  assert.match(openPage()([ofSale(1, "winning-again", { maximumSeen: true })], {}, me), /again.*€220.*may have seen/);
  assert.doesNotMatch(openPage()([ofSale(1, "reopened")], {}, me), /seen/);
});

test("a corrected price replaces the news of the win", () => {
  const see = openPage();
  const items = [
    ofSale(1, "won", { amountCents: 5200 }),
    ofLedger(1, "price-corrected", { amountCents: 6000, previousCents: 5200 }),
  ];
  assert.match(see(items, { state: "sold" }), /The price of Clock was corrected. It is now €60 instead of €52/);
  dismiss();
  assert.match(see(items, { state: "sold" }), NO_MESSAGE);
});

test("a move to another address keeps what is unread, and what is read", () => {
  const items = [
    ofSale(1, "bids-removed"),
    ofLedger(4, "charged", { saleId: undefined, title: "Dinner", amountCents: 1500 }),
  ];
  const first = openPage();
  assert.match(first(items), /Dinner was added to your bill. €15/);
  dismiss();

  const second = openPage(new Map(), first.page.news.link);
  assert.match(second(items), /Your bids on Clock were removed/);
  dismiss();
  assert.match(second(items), NO_MESSAGE);
});

test("the answer that a bid is outbid at once stands in for the news", () => {
  const see = openPage();
  const items = [ofSale(1, "outbid")];
  see([], RIVAL);
  see.messages.add({ tone: "bad", title: "At once" }, "s/1");

  assert.match(see(items, RIVAL), /At once/);
  dismiss();
  assert.match(see(items, RIVAL), NO_MESSAGE);
});

test("a cancelled sale has no news of its lots until it counts again", () => {
  const see = openPage();
  const ofWholeSale = (entry, kind) => ofLedger(entry, kind, { lot: undefined, title: "Fair" });
  const items = [ofLedger(1, "awarded", { amountCents: 5000 }), ofWholeSale(2, "sale-cancelled")];
  assert.match(see(items), /The sale Fair was cancelled/);
  dismiss();
  assert.match(see(items), NO_MESSAGE);

  items.push(ofWholeSale(3, "sale-restored"));
  assert.match(see(items), /The sale Fair counts again/);
  dismiss();
  assert.match(see(items), /The desk has put Clock on your bill/);
});

test("a guest's own purchase does not hide one that a clerk has entered meanwhile", async () => {
  const see = openPage();
  const items = [ofSale(1, "bought", { amountCents: 500, count: 3 })];
  const bid = {
    saleId: "s",
    lot: "1",
    title: "Clock",
    money: SALE,
    amountCents: 500,
    count: 1,
    wantedAtMs: Date.now(),
  };
  see.page.outbox.bids = [bid];
  see(items);
  see(items);
  see.page.outbox.bids = [];
  await see.messages.report(bid, { result: "accepted", seq: 1 });

  assert.match(see(items), /banner good/);
  dismiss();
  assert.match(see(items), /warn: You bought 3.*€15/);
});
