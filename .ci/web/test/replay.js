// Feeds the streams that LeanStreamTest has recorded to the page's scripts, and compares what two pages would show.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { LeanStream } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/lean-stream.js";
import { Sales } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/sales.js";

class Page {
  sales = new Sales(() => 0);
  stream = new LeanStream();

  read(text) {
    for (const { type, data } of this.stream.push(new TextEncoder().encode(text))) {
      if (type === "beat") this.beat = { ...data, sales: data.sales.map((clock) => ({ ...clock, seq: 0 })) };
      else if (type === "me") this.sales.setMe(data);
      else if (type === "news") assert.deepEqual(data, []);
      else if (type === "sales") this.sales.keepOnly(data.saleIds);
      else assert.ok(type === "sale" ? this.sales.apply(data) : this.sales.applyPrices(data, type === "early"));
    }
  }

  /** Returns all that must be up to date, which is everything after a release. */
  shown({ released, openLot }) {
    const { sales, beat } = this;
    const lots = sales.lots.map((lot) => {
      const isCurrent = released || lot.lot === openLot || lot.sale.way === "live" || sales.standing(lot);
      const sale = { ...lot.sale, lots: 0, seq: released && lot.sale.seq };
      return isCurrent ? { ...lot, sale, early: 0 } : [sale, lot.state, lot.title, lot.calls, lot.correction];
    });
    return JSON.parse(JSON.stringify({ lots, beat, me: sales.me }));
  }
}

for (const [seed, rounds] of JSON.parse(readFileSync(process.argv[2], "utf8")).entries()) {
  const [full, lean] = [new Page(), new Page()];
  for (const [index, round] of rounds.entries()) {
    try {
      full.read(round.full);
      lean.read(round.lean);
      assert.equal(lean.sales.lots[0]?.sale.seq, round.lastId);
      if (round.caughtUp) assert.deepEqual(lean.shown(round), full.shown(round));
    } catch (cause) {
      throw new Error(`The pages differ in round ${index} of seed ${seed}.`, { cause });
    }
  }
}
