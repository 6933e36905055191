import assert from "node:assert/strict";
import test from "node:test";
import { BillView } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/bill-view.js";
import { Sales } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/sales.js";
import { speak } from "./catalogue.js";

speak("en");

/** Has as much of an element as the bill uses. */
class FakeElement {
  children = [];
  toggleAttribute() {}
  setAttribute() {}

  append(...children) {
    this.children.push(...children);
  }

  replaceChildren(...children) {
    this.children = children;
  }

  toString() {
    return this.children.join("");
  }
}

test("the bill has one line for the tickets of one lot and price, with their numbers", () => {
  const bills = new FakeElement();
  globalThis.IntersectionObserver = class {};
  globalThis.document = {
    createElement: () => new FakeElement(),
    getElementById: (id) => (id === "bills" ? bills : new FakeElement()),
  };
  const ticket = (lot, priceCents) => ({ saleId: "s", lot, listedLot: "2", title: "Seat", priceCents });
  const purchases = [ticket("2/1", 1000), ticket("2/4", 700), ticket("2/7", 1000)];
  const sales = new Sales(() => 0);
  sales.setMe({ paddle: 23, lots: [], bills: [{ currency: "€", purchases, extras: [], totalCents: 2700 }] });

  new BillView({ sales, session: { loadShortCode() {} }, servers: {} }).render(true);

  const [, rows] = bills.children[0].children;
  assert.deepEqual(rows.children.map(String), ["2 × Seat No. 2/1, 2/7 €20.00", "Seat No. 2/4 €7.00"]);
});

test("the premium's line says that tickets are exempt, and only on a bill that has some", () => {
  const bills = new FakeElement();
  globalThis.document = {
    createElement: () => new FakeElement(),
    getElementById: (id) => (id === "bills" ? bills : new FakeElement()),
  };
  const billOf = (...purchases) => {
    const sales = new Sales(() => 0);
    sales.apply({ saleId: "s", premiumPermille: 100, complete: true });
    sales.setMe({ paddle: 23, lots: [], bills: [{ currency: "€", purchases, extras: [], premiumCents: 500 }] });
    new BillView({ sales, session: { loadShortCode() {} }, servers: {} }).render(true);
    return String(bills);
  };
  const clock = { saleId: "s", lot: "1", title: "Clock", priceCents: 5000 };
  const ticket = { saleId: "other", lot: "2/1", listedLot: "2", title: "Seat", priceCents: 1000 };

  assert.match(billOf(clock), /premium \(10%\)€5/);
  assert.match(billOf(clock, ticket), /premium \(10%\), except on tickets and other fixed prices€5/);
});

test("a bill with a refund does not ask the guest to pay", () => {
  const note = new FakeElement();
  globalThis.document = {
    createElement: () => new FakeElement(),
    getElementById: (id) => (id === "bill-note" ? note : new FakeElement()),
  };
  const noteFor = (...balances) => {
    const sales = new Sales(() => 0);
    const bill = { currency: "€", purchases: [], extras: [], totalCents: 0 };
    sales.setMe({ paddle: 23, lots: [], bills: balances.map((balanceCents) => ({ ...bill, balanceCents })) });
    new BillView({ sales, session: { loadShortCode() {} }, servers: {} }).render(true);
    return String(note);
  };

  assert.match(noteFor(-500, 0), /for your refund/);
  assert.match(noteFor(-500, 700), /to pay/);
  assert.match(noteFor(0), /Nothing is left/);
});
