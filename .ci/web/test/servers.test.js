import assert from "node:assert/strict";
import test from "node:test";
import { Connection } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/connection.js";
import { Outbox } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/outbox.js";
import { Sales } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/sales.js";
import { Servers } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/servers.js";
import { virtualTime } from "./virtual-time.js";

const NAMES = ["east", "west", "north"];
const BID = { token: "token", key: "key", body: { amountCents: 500 } };

/**
 * Opens the page at "east". A test can say of each machine how long a probe and a bid take, and with which status a bid
 * is answered. No stream ever sends anything.
 */
async function openPage(context) {
  const time = virtualTime(context);
  const machines = Object.fromEntries(NAMES.map((name) => [name, { probeMs: 10, bidMs: 50, status: 200 }]));
  const asked = { event: [], bids: [], events: [] };
  const aborted = [];
  const offers = [];
  context.mock.method(Math, "random", () => 0.99);
  context.mock.method(globalThis, "fetch", (url, { signal, body: offer }) => {
    const [, name, route] = url.match(/^(\w+)\/api\/v1\/(?:sales\/.*\/)?(\w+)/);
    const machine = machines[name];
    const body = { name, cluster: machine.cluster ?? "hall", connected: !machine.isCutOff, servers: NAMES };
    asked[route].push(name);
    if (offer) offers.push(JSON.parse(offer));
    return new Promise((resolve, reject) => {
      const answer = () => {
        const status = route === "bids" ? machine.status : 200;
        if (!machine.isUnplugged) resolve({ status, headers: new Map(), text: () => JSON.stringify(body) });
      };
      if (route !== "events") setTimeout(answer, route === "bids" ? machine.bidMs : machine.probeMs);
      signal.addEventListener("abort", () => {
        aborted.push(`${name} ${route}`);
        reject(new Error("aborted"));
      });
    });
  });
  const servers = new Servers("east", new Map());
  servers.choose();
  await time.advance(1000);
  const answers = [];
  const bid = () => servers.request("/bids", BID).then(({ status, body }) => answers.push([status, body.name]));
  return { time, ...machines, servers, asked, aborted, offers, answers, bid };
}

function follow(context, servers) {
  const connection = new Connection({ servers, session: { credentials: {} }, sales: new Sales(() => 0) }, () => {});
  connection.restart();
  context.after(() => connection.stop());
}

test("a bid and the stream leave an unplugged machine within 2 s, and the next bid goes to the new one", async (context) => {
  const { time, east, servers, asked, aborted, answers, bid } = await openPage(context);
  follow(context, servers);
  await time.advance(100);
  east.isUnplugged = true;
  bid();
  await time.advance(2000);
  assert.deepEqual([answers, asked.events], [[[200, "west"]], ["east", "west"]]);
  assert.ok(aborted.includes("east bids") && aborted.includes("east events"));
  bid();
  await time.advance(100);
  assert.deepEqual(asked.bids, ["east", "west", "west"]);
});

test("a bid is sent again after a search that found no server", async (context) => {
  const { time, east, west, north, servers, answers, bid } = await openPage(context);
  for (const machine of [east, west, north]) machine.isUnplugged = true;
  servers.reconsider("east");
  bid();
  await time.advance(10000);
  for (const machine of [east, west, north]) machine.isUnplugged = false;
  bid();
  await time.advance(2000);
  assert.deepEqual(
    answers.map(([status]) => status),
    [0, 200],
  );
});

test("a guest who only watches leaves an unplugged machine when a beat is late", async (context) => {
  const { time, east, servers, asked } = await openPage(context);
  follow(context, servers);
  await time.advance(100);
  east.isUnplugged = true;
  await time.advance(2800);
  assert.deepEqual(asked.events, ["east", "west"]);
});

test("a slow cluster gets a bid once, and only its server gets a few probes", async (context) => {
  const { time, east, asked, answers, bid } = await openPage(context);
  Object.assign(east, { bidMs: 4900, probeMs: 300 });
  asked.event.length = 0;
  bid();
  await time.advance(20_000);
  assert.deepEqual([answers, asked.bids, asked.event], [[[200, "east"]], ["east"], ["east", "east", "east"]]);
});

test("a slow network moves nobody", async (context) => {
  const { time, east, west, north, asked, answers, bid } = await openPage(context);
  for (const machine of [east, west, north]) Object.assign(machine, { bidMs: 4000, probeMs: 2000 });
  bid();
  await time.advance(20_000);
  assert.deepEqual([answers, asked.bids], [[[200, "east"]], ["east"]]);
});

test("the first server's answer counts if it comes first after all", async (context) => {
  const { time, east, west, asked, answers, bid } = await openPage(context);
  Object.assign(east, { bidMs: 2000, probeMs: 2000 });
  west.bidMs = 3000;
  bid();
  await time.advance(2000);
  assert.deepEqual([answers, asked.bids], [[[200, "east"]], ["east", "west"]]);
});

test("the first server's failure does not end the wait for the second", async (context) => {
  const { time, east, west, answers, bid } = await openPage(context);
  Object.assign(east, { bidMs: 2000, probeMs: 2000, status: 503 });
  west.bidMs = 3000;
  bid();
  await time.advance(5000);
  assert.deepEqual(answers, [[200, "west"]]);
});

test("the second server's failure is reported without waiting for the silent one", async (context) => {
  const { time, east, west, answers, bid } = await openPage(context);
  east.isUnplugged = true;
  west.status = 503;
  bid();
  await time.advance(2000);
  bid();
  await time.advance(500);
  assert.deepEqual(answers, [
    [503, "west"],
    [200, "north"],
  ]);
});

test("a bid goes on to a third machine if the second is unplugged too", async (context) => {
  const { time, east, west, asked, answers, bid } = await openPage(context);
  east.isUnplugged = true;
  west.bidMs = 1000;
  bid();
  await time.advance(1500);
  west.isUnplugged = true;
  await time.advance(2500);
  assert.deepEqual([answers, asked.bids], [[[200, "north"]], NAMES]);
});

test("neither another cluster nor a machine without its cluster gets the bid", async (context) => {
  const { time, east, west, north, asked, answers, bid } = await openPage(context);
  east.isUnplugged = true;
  west.cluster = "other";
  north.isCutOff = true;
  bid();
  await time.advance(7000);
  assert.deepEqual([answers, asked.bids], [[[0, undefined]], ["east"]]);
});

test("a phone that has slept does not send its old bid to another machine", async (context) => {
  const { time, east, servers, asked, answers, bid } = await openPage(context);
  east.isUnplugged = true;
  bid();
  await time.advance(100);
  time.sleep(600_000);
  await time.advance(7000);
  assert.deepEqual([servers.current, answers, asked.bids], ["west", [[0, undefined]], ["east"]]);
});

test("a phone that falls asleep at any moment of an outage only asks about its old bid", async (context) => {
  for (let awakeMs = 0; awakeMs < 20_000; awakeMs += 250) {
    await context.test(`after ${awakeMs} ms`, async (moment) => {
      const { time, east, west, north, servers, offers } = await openPage(moment);
      const session = { guest: { token: "token" }, credentials: { token: "token" } };
      follow(moment, servers);
      for (const machine of [east, west, north]) machine.isUnplugged = true;
      new Outbox(new Map(), { servers, session }, () => {}).place({ lot: "1", title: "", sale: {} }, "amountCents", 5);
      await time.advance(awakeMs);
      time.sleep(600_000);
      offers.length = 0;
      for (const machine of [east, west, north]) machine.isUnplugged = false;
      await time.advance(15_000);
      assert.deepEqual(offers, [{ amountCents: 5, onlyRepeat: true }]);
    });
  }
});
