import assert from "node:assert/strict";
import test from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { isStale, Outbox } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/outbox.js";
import { Store } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/store.js";
import { virtualTime } from "./virtual-time.js";

const LOT = { lot: "1", title: "Clock", sale: { saleId: "s" } };

/** Opens a tab whose server gives these statuses in turn, and then no answer at all. */
function openTab(store, statuses, token = "token") {
  const keys = [];
  const answers = [];
  const cluster = { status: 503 };
  const request = (path, { key, body }) => {
    if (body.onlyRepeat) return { status: cluster.status, body: {} };
    keys.push(key);
    return statuses.length ? { status: statuses.shift(), body: {} } : new Promise(() => {});
  };
  const page = { servers: { choose() {}, request }, session: { guest: { token }, credentials: { token } } };
  const outbox = new Outbox(store, page, (bid) => answers.push(bid.cents));
  outbox.resume();
  return { outbox, keys, answers, cluster };
}

function forbiddenStore() {
  return new Store(() => {
    throw new Error("Storage is forbidden.");
  });
}

test("a bid is repeated with one key until it is answered", async (context) => {
  const time = virtualTime(context);
  const { outbox, keys, answers } = openTab(forbiddenStore(), [0, 503, 429, 200]);
  outbox.place(LOT, "amountCents", 500);
  outbox.place(LOT, "amountCents", 600);
  await time.advance(6000);
  assert.deepEqual([keys.length, new Set(keys).size, answers, outbox.bids], [4, 1, [500], []]);
});

test("the pauses between repeats grow, and differ from phone to phone", async (context) => {
  const time = virtualTime(context);
  let chance = 0;
  context.mock.method(Math, "random", () => chance);
  const repeats = [];
  for (const random of [0, 0.99]) {
    chance = random;
    const { outbox, keys } = openTab(forbiddenStore(), Array(100).fill(503));
    outbox.place(LOT, "amountCents", 500);
    await time.advance(3000);
    const early = keys.length - 1;
    await time.advance(30_000);
    repeats.push([early, keys.length - 1 - early]);
  }
  assert.deepEqual(repeats, [
    [3, 15],
    [2, 10],
  ]);
});

test("a reload repeats the bid with its key, but not for another guest", async () => {
  const store = forbiddenStore();
  const first = openTab(store, []);
  first.outbox.place(LOT, "amountCents", 500);
  const stranger = openTab(store, [200], "other");
  const second = openTab(store, [200]);
  await settle();
  assert.deepEqual([second.keys, second.answers, stranger.keys], [first.keys, [500], []]);
});

for (const isDismissed of [false, true]) {
  test(`the guest learns that ${isDismissed ? "a dismissed" : "an old"} bid has arrived after all`, async (context) => {
    const time = virtualTime(context);
    const { outbox, keys, answers, cluster } = openTab(forbiddenStore(), [503]);
    outbox.place(LOT, "amountCents", 500);
    await settle();
    time.sleep(600_000);
    await time.advance(1000);
    if (isDismissed) outbox.dismiss(outbox.bids[0]);
    for (cluster.status of [503, 404]) await time.advance(5000);
    assert.deepEqual([answers, !outbox.pendingOn(LOT), outbox.isEmpty], [[], isDismissed, false]);
    cluster.status = 200;
    await time.advance(10_000);
    assert.deepEqual([keys.length, answers, outbox.bids], [1, [500], []]);
  });
}

test("an old bid is sent again only when the guest says so", async (context) => {
  const time = virtualTime(context);
  const { outbox, keys, answers } = openTab(forbiddenStore(), [0, 200]);
  outbox.place(LOT, "amountCents", 500);
  await settle();
  time.sleep(600_000);
  await time.advance(1000);
  assert.deepEqual([keys.length, outbox.bids.map(isStale)], [1, [true]]);
  outbox.repeat(outbox.bids[0]);
  await settle();
  assert.deepEqual([keys, answers], [[keys[0], keys[0]], [500]]);
});
