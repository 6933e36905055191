import assert from "node:assert/strict";
import test from "node:test";
import { newsOf } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/position-news.js";
import { newsMessage, STANDINGS } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/wording.js";
import { speak } from "./catalogue.js";

const NAMES = ["none", "closed", ...Object.keys(STANDINGS).filter(Boolean)];
const LOT = { title: "Clock", priceCents: 6000, paddle: 8, sale: { currency: "€" } };

/** Lists every change with its news, at a lower and at a higher price. */
const CHANGES = NAMES.flatMap((from) =>
  NAMES.filter((to) => to !== from).flatMap((to) =>
    [4000, 6000].map((priceCents) => {
      const after = { name: to, priceCents, units: 1 };
      return { from, to, after, news: newsOf({ name: from, priceCents: 5000, units: 1 }, after) };
    }),
  ),
);

/** Says what a position means for the guest's money. */
function duty(name) {
  if (name === "won" || name === "bought") return "owes";
  return ["winning", "reserve", "partner"].includes(name) ? "is bound" : "is free";
}

test("the guest is notified of every change in what she owes or is bound to", () => {
  const untold = CHANGES.filter(({ from, to, news }) => duty(from) !== duty(to) && !news);
  assert.deepEqual(untold, []);
});

test("only these changes have no news", () => {
  const silent = new Set(CHANGES.filter(({ news }) => !news).map(({ from, to }) => `${from} > ${to}`));
  assert.deepEqual(
    [...silent],
    [
      "none > closed",
      "closed > none",
      "outbid > none",
      "outbid > closed",
      "lost > closed",
      "reassigned > closed",
      "reassigned > lost",
      "unsold > closed",
      "cancelled > closed",
      "cancelled > unsold",
    ],
  );
});

test("news stays until it is dismissed if it takes a purchase away, or binds a guest who had been released", () => {
  speak("en");
  for (const { from, to, after, news } of CHANGES) {
    const isReleased = ["lost", "reassigned", "unsold", "cancelled"].includes(from);
    if ((duty(from) === "owes" && duty(to) !== "owes") || (isReleased && duty(to) !== "is free" && to !== "partner"))
      assert.equal(newsMessage(LOT, news, after).tone, "warn", `${from} > ${to}`);
  }
});

test("all news has its words in every language", () => {
  for (const language of ["en", "de", "es", "fr", "it", "nl", "tr"]) {
    speak(language);
    for (const { news, after } of CHANGES.filter((change) => change.news)) {
      const { title, text } = newsMessage(LOT, news, after);
      assert.match(title, /Clock/);
      assert.doesNotMatch(title + text, /news\.|undefined|{{/);
    }
  }
});

test("a position that is seen for the first time is news only if the guest is outbid", () => {
  const told = NAMES.filter((name) => newsOf(undefined, { name, priceCents: 5000, units: 0 }));
  assert.deepEqual(told, ["outbid"]);
});

test("a new price is news only for a lot that the guest has won", () => {
  const told = NAMES.filter((name) => newsOf({ name, priceCents: 5000 }, { name, priceCents: 6000 }));
  assert.deepEqual(told, ["won"]);
});
