import assert from "node:assert/strict";
import test from "node:test";
import { formatMoney, parseMoney } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/money.js";

test("amounts are read as people type them", () => {
  const typed = {
    12: 1200,
    "12,50": 1250,
    12.5: 1250,
    ",5": 50,
    "€40": 4000,
    "40 €": 4000,
    "40 Euro": 4000,
    "40,-": 4000,
    "Fr.50": 5000,
    "1 200": 120000,
    "1’200.50": 120050,
    "1.200,50": 120050,
    "1,200,000": 120000000,
    "12,50,000": 125000000,
    "١٢٫٥": 1250,
    "۴۰": 4000,
    "４０．５": 4050,
    "४०": 4000,
    "\u200f40": 4000,
  };
  for (const [text, cents] of Object.entries(typed))
    assert.deepEqual(parseMoney(text), { cents, ambiguous: false }, text);
});

test("three digits after one separator are read as thousands and marked for a question", () => {
  for (const text of ["1.200", "1,200", "€1,200"])
    assert.deepEqual(parseMoney(text), { cents: 120000, ambiguous: true });
});

test("text that may mean another amount is refused", () => {
  const typed = [
    "",
    "€",
    "-5",
    "+5",
    "5k",
    "50 ct",
    "50¢",
    "1e3",
    "12.",
    "0.125",
    "1.200.50",
    "12 50",
    "5²",
    "9".repeat(15),
  ];
  for (const text of typed) assert.ok(parseMoney(text).error, text);
});

test("the sale's own currency may be typed", () => {
  assert.equal(parseMoney("40 zł", "zł").cents, 4000);
});

test("amounts are written as in the desktop app", () => {
  assert.equal(formatMoney(125000, { currency: "€" }), "€1,250");
  assert.equal(formatMoney(1205, { currency: "CHF" }), "CHF\u00a012.05");
  assert.equal(formatMoney(5000, {}), "50.00");
  assert.equal(formatMoney(-500, { currency: "€" }, true), "−€5.00");
  assert.equal(formatMoney(100000, { currency: "¥", decimals: 0 }, true), "¥1,000");
});

test("every written amount is read back to the cent", () => {
  for (const cents of [1, 99, 100, 100001, 123456789, 9e15 - 1]) {
    assert.equal(parseMoney(formatMoney(cents, { currency: "€" })).cents, cents);
  }
});
