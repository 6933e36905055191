import { readFileSync } from "node:fs";
import assert from "node:assert/strict";
import test from "node:test";
import { formatMoney, parseMoney } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/money.js";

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

test("amounts are written as in the desktop app, and read back to the cent", () => {
  for (const [currency, cents, text, decimals] of examples.displayed) {
    const written = formatMoney(cents, { currency, decimals });
    assert.equal(written, text.replace(" ", "\u00a0"));
    assert.deepEqual(parseMoney(written, currency), { cents, ambiguous: false }, text);
  }
});

test("a bill shows the decimals of its currency", () => {
  assert.equal(formatMoney(-500, { currency: "€" }, true), "−€5.00");
  assert.equal(formatMoney(100000, { currency: "¥", decimals: 0 }, true), "¥1,000");
});
