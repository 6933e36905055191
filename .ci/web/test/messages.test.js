import assert from "node:assert/strict";
import test from "node:test";
import { Messages } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/messages.js";
import { Positions } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/positions.js";
import { Sales } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/sales.js";
import { speak } from "./catalogue.js";

speak("en");

const SALE = { saleId: "s", way: "silent", state: "running", currency: "€", seq: 1, timeMs: 0 };

/**
 * Returns a function that shows paddle 23 a state of a lot, and returns the banner's class, title and text. Pages with
 * the same store are reloads of each other.
 */
function openPage(store = new Map()) {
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
  page.positions = new Positions(json, page);
  const messages = new Messages(page);
  messages.announce = () => {};
  return (paddle, bids, priceCents, own = [{}], fields = {}, me = {}) => {
    const lot = { lot: "1", title: "Clock", state: "open", paddle, bids, priceCents, ...fields };
    sales.apply({ ...SALE, complete: true, lots: [lot] });
    sales.setMe({ paddle: 23, lots: own.map((one) => ({ saleId: "s", lot: "1", ...one })), ...me });
    Object.keys(elements).forEach((id) => delete elements[id]);
    messages.render();
    const [title, text] = ["message-title", "message-text"].map((id) => elements[id]?.text);
    return `${elements.message?.class}: ${title}. ${text}`;
  };
}

test("a higher bid is reported as such", () => {
  const see = openPage();
  see(23, 2, 5200);
  assert.match(see(8, 3, 5500), /banner bad: Outbid on Clock/);
});

test("an undo is no higher bid, and its message outlasts the guest's part in the lot", () => {
  for (const [paddle, bids] of [
    [8, 1],
    [undefined, 0],
  ]) {
    const see = openPage();
    see(23, 2, 5200);
    assert.match(see(paddle, bids, 5000), /banner warn: Your bid on Clock was taken back/);
    assert.match(see(paddle, bids, 5000, []), /was taken back/);
    assert.doesNotMatch(see(23, 2, 5500), /was taken back/);
  }
});

test("a guest whose maximum is in force again reads that others may have seen it", () => {
  const see = openPage();
  see(47, 5, 90000);
  assert.doesNotMatch(see(23, 3, 17000), /seen/);
  assert.match(see(23, 3, 17000, [{ maximumCents: 22000 }]), /again.*€220.*may have seen/);
});

const NO_MESSAGE = /^undefined/;
const SOLD = { state: "sold" };
const dismiss = () => globalThis.document.getElementById("message-close").onclick();

test("a winner is notified of a reoffer, and of an undo", () => {
  for (const [after, expected] of [
    [[undefined, 0, 1000, []], /warn: Your purchase of Clock was cancelled.*on sale again/],
    [[8, 1, 5000], /warn: Your purchase of Clock was cancelled.*on sale again/],
    [[23, 2, 5200], /warn: Clock is on sale again. You have not won it yet. Your bid of €52 stands/],
  ]) {
    const see = openPage();
    see(23, 2, 5200, [{}], SOLD);
    assert.match(see(...after), expected);
  }
});

test("a guest who owed nothing is notified when her bid binds her again", () => {
  for (const state of ["passed", "withdrawn"]) {
    const see = openPage();
    see(23, 2, 5200);
    assert.match(see(23, 2, 5200, [{}], { state }), /You owe nothing/);
    assert.match(see(23, 2, 5200), /warn: You have the highest bid on Clock again. Your bid of €52 stands/);
  }
});

test("a buyer of tickets is notified of each one that goes or comes back", () => {
  const see = openPage();
  const have = (bought) => see(undefined, 0, 1000, [{ bought }], { fixedPrice: { priceCents: 1000, sold: bought } });
  assert.match(have(2), NO_MESSAGE);
  assert.match(have(1), /was cancelled. You now have 1/);
  assert.match(have(0), /was cancelled. It is not on your bill/);
  assert.match(have(1), /warn: You bought Clock. You now have 1/);
});

test("being outbid outlasts a reload, with the present price, until it is dismissed", () => {
  const store = new Map();
  const first = openPage(store);
  first(23, 2, 5200);
  first(8, 3, 5500);

  const second = openPage(store);
  assert.match(second(8, 4, 6000), /Outbid on Clock.*€60/);
  dismiss();
  assert.match(second(8, 4, 6000), NO_MESSAGE);
  assert.match(openPage(store)(8, 4, 6000), NO_MESSAGE);
});

test("an address that knows nothing of the guest says that she is outbid", () => {
  assert.match(openPage()(8, 3, 5500), /Outbid on Clock.*€55/);
});

test("a change while the page was closed is reported, but only to the same paddle", () => {
  const store = new Map();
  openPage(store)(23, 2, 5200, [{}], SOLD);
  assert.match(openPage(new Map(store))(undefined, 0, 1000, [], {}, { paddle: 24 }), NO_MESSAGE);
  assert.match(openPage(store)(undefined, 0, 1000, []), /was cancelled/);
});

test("a server that has not read the ledger cancels no purchase", () => {
  const see = openPage();
  const bills = [{ purchases: [{ saleId: "s", lot: "1", priceCents: 6000 }] }];
  see(8, 3, 5500, [{}], SOLD, { bills });
  assert.match(see(8, 3, 5500, [{}], SOLD, { billsKnown: false }), NO_MESSAGE);
});
