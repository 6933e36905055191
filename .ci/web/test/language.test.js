import assert from "node:assert/strict";
import test from "node:test";
import { chooseLocale } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/language.js";
import {
  formatMoney,
  parseMoney,
} from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/money.js";
import { formatDuration, t } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/locale.js";
import { shown, speak } from "./catalogue.js";

const decimalOf = (event) => (/^en(-GB)?$|-CH$/.test(event) ? "." : ",");
const choose = (choice, browser, event) =>
  Object.values(chooseLocale(["de", "en", "fr"], choice, browser, event, decimalOf(event)));

test("the switch comes before the browser, and the browser before the event", () => {
  assert.deepEqual(choose("fr", ["de-AT"], "fr-CH"), ["fr-CH", true]);
  assert.deepEqual(choose("", ["de-AT", "en"], "fr-CH"), ["de-AT", true]);
  assert.deepEqual(choose("", [], "fr-CH"), ["fr-CH", false]);
  assert.deepEqual(choose("nonsense", ["en-US@posix"], "de"), ["en-US", true]);
});

test("a guest who may be used to another decimal mark is foreign to the event's numbers", () => {
  assert.deepEqual(choose("", ["pl-PL", "en-US"], "de"), ["en-US", true]);
  assert.deepEqual(choose("", ["pl"], "de"), ["de", false]);
  assert.deepEqual(choose("", ["pl"], "en"), ["en", true]);
  assert.deepEqual(choose("", ["pl"], "pl-PL"), ["en", false]);
  assert.deepEqual(choose("", ["de-CH"], "de-DE"), ["de-CH", true]);
  assert.deepEqual(choose("en", ["de-DE"], "de-DE"), ["en", true]);
  for (const [phone, event, isForeign] of [
    ["en-US", "en-GB", false],
    ["de-DE", "de-AT", false],
    ["en-DE", "en-DE", false],
    ["en-DE", "en", true],
    ["en-ZA", "en", true],
    ["es-MX", "es", true],
    ["zz", "en", true],
  ]) {
    assert.equal(choose("", [phone], event)[1], isForeign, `${phone} at ${event}`);
  }
});

test("a countdown has units, and seconds only near the end", () => {
  speak("en");
  assert.deepEqual([1, 108_000, 1_306_000, 3_660_000, 3 * 86_400_000].map(formatDuration), [
    "1 sec",
    "1 min 48 sec",
    "21 min",
    "1 hr 1 min",
    "3 days",
  ]);
});

test("a message has the plural form of its language, and users' text stays as it is", () => {
  speak("fr");
  assert.deepEqual(
    [0, 2].map((count) => t("list.count", { count })),
    ["0 lot", "2 lots"],
  );
  assert.equal(shown(t("lot", { lot: "{{lot}} $&" })), "Lot {{lot}} $&");
});

test("for a foreign guest, no lone point or comma marks thousands", () => {
  speak("en", {}, true);
  assert.deepEqual(
    [99_900, 100_000].map((cents) => shown(formatMoney(cents, { currency: "€" }))),
    ["€999", "€1,000.00"],
  );
  assert.equal(shown(formatMoney(500_000, { currency: "¥", decimals: 0 })), "¥5\u00a0000");
  assert.deepEqual(
    ["€1,000.00", "1000", "1,000", "1.000"].map((typed) => !!parseMoney(typed).error),
    [false, false, true, true],
  );
});
