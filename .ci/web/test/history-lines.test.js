import assert from "node:assert/strict";
import { test } from "node:test";
import {
  bidLines,
  closedAtMs,
  correctionInForce,
  counts,
  outcome,
} from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/history-lines.js";
import { speak } from "./catalogue.js";

const bid = (paddle, amountCents, struck) => ({ kind: "bid", paddle, amountCents, struck });
const amounts = (lot, lines) => bidLines(lot, lines, false).map((line) => line.amountCents);

test("the list follows the lot while the history lags behind", () => {
  const lines = [bid(3, 900, true), bid(2, 200), bid(1, 100)];
  assert.deepEqual(amounts({ bids: 3, paddle: 1, priceCents: 300 }, lines), [300, 900, 200, 100]);
  assert.deepEqual(amounts({ bids: 1, paddle: 1, priceCents: 100 }, lines), [900, 100]);
  assert.deepEqual(amounts({ bids: 0, priceCents: 100 }, lines), [900]);
});

test("a second chance heads the list, and the bids above it no longer count", () => {
  const sale = { kind: "corrected", paddle: 1, amountCents: 35 };
  const lines = [{ ...sale, amountCents: 53, struck: true }, sale, { kind: "sold" }, bid(2, 50), bid(1, 35)];
  const rows = bidLines({ bids: 2, paddle: 2, priceCents: 50 }, lines, true);
  assert.equal(correctionInForce(lines), sale);
  assert.deepEqual(
    rows.map((line) => `${line.amountCents} ${counts(line, sale)}`),
    ["53 false", "35 true", "50 false", "35 true"],
  );
  assert.equal(correctionInForce([{ kind: "reoffered" }, ...lines]), undefined);
});

test("the closing time is when bidding stopped for the last time", () => {
  const lines = ["passed", "reoffered", "closed", "passed", "sold"].map((kind, atMs) => ({ kind, atMs }));
  assert.equal(closedAtMs(lines.reverse()), 2);
});

test("a maximum is named as the last attempt, whether or not it has placed a bid at once", () => {
  speak("en");
  for (const line of [{ kind: "maximum" }, { ...bid(1, 1000), byMaximum: true }])
    assert.equal(outcome(line, { sale: {} }), "Your last bid · Maximum · Accepted");
});
