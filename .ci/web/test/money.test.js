import { readFileSync } from "node:fs";
import assert from "node:assert/strict";
import test from "node:test";
import {
  formatMoney,
  parseMoney,
} from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/money.js";
import { shown, speak } from "./catalogue.js";

test.beforeEach(() => speak("en"));

// The Java class Money passes the same examples.
const table = "../../../shared-protocol/auction/src/test/resources/org/gavel/protocol/money/amounts.json";
const examples = JSON.parse(readFileSync(new URL(table, import.meta.url), "utf8"));

/** @param {string} currency */
function sale(currency) {
  const spellings = new Map(examples.spellings).get(currency)?.split(" ") ?? [];
  return { currency, spellings };
}

test("three decimals are not taken for thousands", () => {
  for (const [currency, text] of examples.thousandths)
    assert.match(shown(parseMoney(text, { ...sale(currency), thousandths: true }).error), /Type 12/);
});

test("amounts are read as people type them", () => {
  for (const [text, cents] of examples.read) {
    const style = /fr/i.test(text) ? sale("CHF") : sale("€");
    assert.deepEqual(parseMoney(text, style), { cents }, text);
  }
});

test("three digits after a point are refused, with both readings", () => {
  for (const text of examples.ambiguous) assert.match(shown(parseMoney(text).error), /Type 1200 or 1\.20\./);
});

test("text that may mean another amount is refused", () => {
  for (const text of examples.refused) assert.ok(parseMoney(text).error && parseMoney(text, sale("€")).error, text);
});

test("any name of the sale's currency is read, and another currency is refused", () => {
  for (const [currency, text] of examples.sameCurrency)
    assert.deepEqual(parseMoney(text, sale(currency)), { cents: 500 }, text);
  for (const [currency, text] of examples.otherCurrency)
    assert.ok(shown(parseMoney(text, sale(currency)).error ?? "").endsWith(`in the sale’s currency (${currency}).`));
});

test("a word beside an amount is named, and is not called a currency", () => {
  assert.match(shown(parseMoney("2 mille", sale("€")).error), /^“mille” cannot be part of the amount\./);
});

test("amounts that the terminal shows are read to the cent", () => {
  for (const [currency, cents, text] of examples.displayed)
    assert.deepEqual(parseMoney(text, sale(currency)), { cents }, text);
});

test("only the event's own mark for thousands is beyond doubt", () => {
  for (const [group, ...doubts] of [
    [".", false, true],
    [",", true, false],
    ["’", true, true],
    ["\u00a0", true, true],
  ]) {
    speak("en", { group });
    assert.deepEqual(
      ["1.250", "1,250"].map((text) => !!parseMoney(text).error),
      doubts,
      group,
    );
  }
});

test("a bill shows the decimals of its currency", () => {
  assert.equal(shown(formatMoney(-500, { currency: "€" }, true)), "−€5.00");
  assert.equal(shown(formatMoney(100000, { currency: "¥", decimals: 0 }, true)), "¥1,000");
});
