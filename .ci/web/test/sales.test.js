import assert from "node:assert/strict";
import test from "node:test";
import {
  categoriesOf,
  filterLots,
  searchFor,
} from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/lot-filter.js";
import { Sales } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/sales.js";
import {
  answerMessage,
  risks,
  standingMessage,
} from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/wording.js";
import { shown, speak } from "./catalogue.js";

speak("en");

const SALE = { saleId: "s", way: "silent", state: "running", currency: "€", seq: 1, timeMs: 0, clockRunning: true };
const LOT = { lot: "1", state: "open", priceCents: 5000, minimumCents: 5500, confirmAboveCents: 55000, bids: 1 };
const BID = { title: "Clock", kind: "amountCents", cents: 5500, money: SALE };

function salesOf(lots, now = () => 0) {
  const sales = new Sales(now);
  sales.apply({ ...SALE, complete: true, lots: lots.map((lot) => ({ ...LOT, title: "Clock", ...lot })) });
  sales.setMe({ paddle: 23, lots: [{ saleId: "s", lot: "1", maximumCents: 8000 }] });
  return sales;
}

test("a lot is found by its number in any language, and by words without their special letters", () => {
  const sales = salesOf([
    { lot: "12" },
    { lot: "112", title: "Käse", seller: "Yılmaz" },
    { lot: "A7", title: "İznik", seller: "Mueller" },
  ]);
  const queries = {
    12: ["Los 12", "Nr. 12", "Nr.12", "Los Nr. 012", "n°12", "kavel 12"],
    112: ["kaese", "kase", "KÄSE", "Yilmaz", "YILMAZ"],
    A7: ["Los A7", "iznik", "Müller"],
  };
  for (const [number, all] of Object.entries(queries)) {
    for (const query of all)
      assert.deepEqual(
        sales.lots.filter(searchFor(query)).map(({ lot }) => lot),
        [number],
        query,
      );
  }
});

test("lots are filtered by category and by having no bid, and sorted by price and by closing time", () => {
  const sales = salesOf([
    { lot: "1", category: "wine", priceCents: 200 },
    { lot: "2", category: "Öl", priceCents: 300, endsAtMs: 9000, bids: 0 },
    { lot: "3", category: "Wine", priceCents: 100, endsAtMs: 5000, bids: 0, fixedPrice: {} },
  ]);
  const list = (choices, filter = "all") => {
    const lists = filterLots(sales, sales.lots, searchFor(""), choices);
    return lists[filter].current.map(({ lot }) => lot).join("");
  };
  assert.deepEqual(categoriesOf(sales.lots), ["Öl", "wine"]);
  assert.deepEqual([list({ category: "Wine" }), list({}, "unbid")], ["13", "2"]);
  assert.deepEqual(
    ["close", "cheapest", "dearest"].map((order) => list({ order })),
    ["321", "312", "213"],
  );
});

test("a change keeps the lot's text and drops an offer that has ended", () => {
  const sales = salesOf([{ picture: "p", buyNowCents: 9000 }]);
  sales.apply({ ...SALE, lots: [LOT] });
  const { title, picture, buyNowCents } = sales.find("s", "1");
  assert.deepEqual([title, picture, buyNowCents], ["Clock", "p", undefined]);
});

test("a loaded description is found and kept, and does not bring back an older price", () => {
  const sales = salesOf([{ priceCents: 7000 }]);
  const search = searchFor("brass");
  assert.equal(search(sales.lots[0]), 0);
  sales.describe("s", [{ ...LOT, title: "Clock", description: "Brass" }]);
  assert.equal(sales.lots[0].priceCents, 7000);
  assert.equal(search(sales.lots[0]), 2);
  sales.apply({ ...SALE, lots: [LOT] });
  assert.equal(sales.lots[0].description, "Brass");
});

test("changes to an unknown sale are refused", () => {
  assert.equal(salesOf([]).apply({ ...SALE, saleId: "other", lots: [LOT] }), false);
});

test("the time left follows the sale's clock and stops with it", () => {
  let nowMs = 500_000;
  const sales = salesOf([{ endsAtMs: 60_000 }], () => nowMs);
  nowMs += 10_000;
  assert.equal(sales.leftMs(sales.lots[0]), 50_000);
  sales.setClock({ ...SALE, timeMs: 11_000, clockRunning: false });
  nowMs += 30_000;
  assert.equal(sales.leftMs(sales.lots[0]), 49_000);
});

test("the guest's standing follows the lot, and a beaten maximum is not shown", () => {
  const cases = [
    [{ paddle: 23 }, "winning", 8000],
    [{ paddle: 23, reserveMet: false }, "reserve", 8000],
    [{ paddle: 8 }, "outbid", 0],
    [{ paddle: 23, state: "sold" }, "won", 0],
    [{ paddle: 8, state: "sold" }, "lost", 0],
    [{ paddle: 23, state: "passed" }, "unsold", 0],
    [{ bids: 0 }, "", 0],
    [{ lot: "2", paddle: 8 }, "", 0],
  ];
  for (const [lot, ...expected] of cases) {
    const sales = salesOf([lot]);
    assert.deepEqual([sales.standing(sales.lots[0]), sales.maximumCents(sales.lots[0])], expected);
  }
});

test("a guest is not outbid by another paddle of the same bill", () => {
  const sales = salesOf([{ paddle: 8 }, { lot: "2", paddle: 9 }, { lot: "3", paddle: 8, state: "sold" }]);
  sales.setMe({ paddle: 23, billPaddles: [8, 23], lots: sales.lots.map(({ lot }) => ({ saleId: "s", lot })) });
  assert.deepEqual(
    sales.lots.map((lot) => sales.standing(lot)),
    ["partner", "outbid", "won"],
  );
  assert.equal(standingMessage(sales.lots[0], "partner").title, "Your partner leads on Clock");
});

test("the search ignores case and accents, and puts an exact lot number first", () => {
  const sales = salesOf([{ lot: "12", title: "Crème brûlée" }, { lot: "2" }]);
  const find = (query) => filterLots(sales, sales.lots, searchFor(query)).all.current.map((lot) => lot.lot);
  assert.deepEqual(find("BRULEE creme"), ["12"]);
  assert.deepEqual(find("lot 2"), ["2", "12"]);
  assert.deepEqual(find("#002"), ["2"]);
});

test("lots that end soon are listed by their end", () => {
  const sales = salesOf([200_000, 900_000, 100_000].map((endsAtMs, index) => ({ lot: String(index), endsAtMs })));
  assert.deepEqual(
    filterLots(sales, sales.lots, searchFor("")).soon.current.map((lot) => lot.lot),
    ["2", "0"],
  );
});

test("a guest is asked before outbidding themselves and above the server's limit", () => {
  const [lot] = salesOf([{}]).lots;
  assert.deepEqual(risks(lot, 55000, false), []);
  assert.deepEqual(risks(lot, 55100, true).map(shown), [
    "You are already the high bidder at €50. This raises your own bid.",
    "€551 is more than ten times the asking price of €55.",
  ]);
});

test("a rejection is worded from its code, and never from the server's English sentence", () => {
  const text = (answer) => shown(answerMessage(BID, { result: "rejected", ...answer }).text);
  assert.equal(text({ reasonCode: "bid-too-low", minimumCents: 6000 }), "Someone else was quicker. Bid at least €60.");
  assert.equal(
    text({ reasonCode: "new-rule", reason: "a new rule forbids it" }),
    "That was not possible. Please ask at the desk.",
  );
});

test("being outbid at once differs from being outbid later", () => {
  const [lot] = salesOf([{ paddle: 8 }]).lots;
  const title = (winning) => answerMessage(BID, { result: "accepted", winning }, lot, "outbid").title;
  assert.deepEqual([title(false), title(true)], ["Outbid at once on Clock", "Outbid on Clock"]);
});

test("the ledger overrules the hammer, which counts until the ledger has heard of it", () => {
  const id = { saleId: "s", lot: "1" };
  const bills = [{ purchases: [{ ...id, priceCents: 4000 }] }];
  const paperBid = { sold: true, priceCents: 9000, toHighBidder: false };
  const voided = { sold: false, priceCents: 0, toHighBidder: false };
  const cases = [
    [{ paddle: 23, state: "sold" }, { bills: [] }, "won", 5000],
    [{ paddle: 23, state: "sold" }, { cancelledLots: [id] }, "cancelled", 5000],
    [{ paddle: 8, state: "sold" }, { bills }, "won", 4000],
    [{ bids: 0, state: "passed" }, { bills }, "won", 4000],
    [{ paddle: 23, state: "sold", correction: paperBid }, { cancelledLots: [id] }, "reassigned", 9000],
    [{ paddle: 23, state: "passed", correction: paperBid }, { bills: [] }, "lost", 9000],
    [{ paddle: 23, state: "passed", correction: { ...paperBid, toHighBidder: true } }, { bills: [] }, "won", 9000],
    [{ paddle: 8, state: "sold", correction: voided }, { lots: [id] }, "unsold", 5000],
    [{ paddle: 8, state: "sold", correction: paperBid }, {}, "", 9000],
    [{ paddle: 23, state: "open", correction: paperBid }, {}, "winning", 5000],
    [{ bids: 0, state: "passed", fixedPrice: { priceCents: 5000, sold: 0 }, correction: paperBid }, {}, "", 5000],
  ];
  for (const [lot, ledger, standing, cents] of cases) {
    const sales = salesOf([lot]);
    sales.setMe({ paddle: 23, lots: [], ...ledger });
    assert.equal(sales.standing(sales.lots[0]), standing);
    assert.equal(sales.priceCents(sales.lots[0]), cents);
  }
});

test("a maximum below the reserve is named, and not the price", () => {
  const [lot] = salesOf([{ paddle: 23, reserveMet: false }]).lots;
  const text = (bid) => shown(answerMessage(bid, { result: "accepted", winning: true }, lot, "reserve").text);
  assert.match(
    text({ ...BID, kind: "maximumCents", cents: 7000 }),
    /^Your maximum of €70 is below the reserve\. The organiser may still sell to you at your full maximum/,
  );
  assert.match(text(BID), /^€50 is below the reserve/);
});

test("a message cuts a long title, and still isolates it", () => {
  const [lot] = salesOf([{ title: `\u2068${"ש".repeat(90)}\u2069` }]).lots;
  assert.equal(standingMessage(lot, "unsold").title, `\u2068${"ש".repeat(38)}…\u2069 was not sold`);
});

test("a sale that has not answered a restarted server keeps its lots, and is not taken for one without any", () => {
  let nowMs = 0;
  const known = salesOf([{ lot: "1" }], () => nowMs);
  const reloaded = new Sales(() => nowMs);
  for (const sales of [known, reloaded]) sales.keepOnly([], ["s"]);
  assert.equal(known.find("s", "1").sale.connected, false);
  known.setMe({ paddle: 23, lots: [] });
  assert.deepEqual(known.me.lots, [{ saleId: "s", lot: "1", maximumCents: 8000 }]);
  assert.deepEqual([reloaded.isLoaded, reloaded.isStalled], [false, false]);
  nowMs = 4000;
  reloaded.keepOnly([], ["s"]);
  assert.deepEqual([reloaded.isLoaded, reloaded.isStalled, known.isStalled], [false, true, false]);
  for (const sales of [known, reloaded]) sales.keepOnly([]);
  assert.deepEqual([known.lots, reloaded.isLoaded, reloaded.isStalled], [[], true, false]);
});
