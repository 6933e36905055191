import assert from "node:assert/strict";
import test from "node:test";
import { Messages } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/messages.js";
import { Sales } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/sales.js";
import { speak } from "./catalogue.js";

speak("en");

const SALE = { saleId: "s", way: "silent", state: "running", currency: "€", seq: 1, timeMs: 0 };

/** Returns a function that shows paddle 23 a state of a lot, and returns the banner's class, title and text. */
function openPage() {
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
  const messages = new Messages({ sales, outbox, revocations: {}, connection: {}, router: { route: {} } });
  messages.announce = () => {};
  return (paddle, bids, priceCents, own = [{}]) => {
    const lot = { lot: "1", title: "Clock", state: "open", paddle, bids, priceCents };
    sales.apply({ ...SALE, complete: true, lots: [lot] });
    sales.setMe({ paddle: 23, lots: own.map((one) => ({ saleId: "s", lot: "1", ...one })) });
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
