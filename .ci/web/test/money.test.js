import { readFileSync } from "node:fs";
import assert from "node:assert/strict";
import test from "node:test";
import { formatMoney, parseMoney } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/money.js";
import { speak } from "./catalogue.js";

test.beforeEach(() => speak("en"));

// The Java class Money passes the same examples.
const table = "../../../shared-protocol/src/test/resources/org/gavel/protocol/text/amounts.json";
const examples = JSON.parse(readFileSync(new URL(table, import.meta.url), "utf8"));

test("amounts are read as people type them", () => {
  for (const [text, cents] of examples.read) assert.deepEqual(parseMoney(text), { cents, ambiguous: false }, text);
});

test("three digits after a point are read as thousands and marked for a question", () => {
  for (const text of examples.ambiguous) assert.deepEqual(parseMoney(text), { cents: 120000, ambiguous: true });
});

test("text that may mean another amount is refused", () => {
  for (const text of examples.refused) assert.ok(parseMoney(text).error, text);
});

test("amounts that the terminal shows are read to the cent", () => {
  for (const [currency, cents, text] of examples.displayed)
    assert.deepEqual(parseMoney(text, currency), { cents, ambiguous: false }, text);
});

test("only the region's own mark for thousands is beyond doubt", () => {
  for (const [tag, ...doubts] of [
    ["de", false, true],
    ["es-MX", true, false],
    ["de-CH", true, true],
    ["fr", true, true],
  ]) {
    speak(tag);
    assert.deepEqual(
      ["1.250", "1,250"].map((text) => parseMoney(text).ambiguous),
      doubts,
      tag,
    );
    assert.match(formatMoney(125000, { currency: "CHF", isPlain: true }), /^\D*1250\D*$/);
  }
});

test("a bill shows the decimals of its currency", () => {
  assert.equal(formatMoney(-500, { currency: "€" }, true), "−€5.00");
  assert.equal(formatMoney(100000, { currency: "¥", decimals: 0 }, true), "¥1,000");
});
