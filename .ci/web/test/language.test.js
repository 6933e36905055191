import assert from "node:assert/strict";
import test from "node:test";
import { chooseLocale } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/language.js";
import { formatMoney, parseMoney } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/money.js";
import { formatDuration, locale, t } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/locale.js";
import { speak } from "./catalogue.js";

const choose = (...wishes) => Object.values(chooseLocale(["de", "en", "fr"], ...wishes));

test("the switch comes before the browser, and the browser before the event", () => {
  assert.deepEqual(choose("fr", ["de-AT"], "fr-CH"), ["fr-CH", "fr-CH"]);
  assert.deepEqual(choose("", ["de-AT", "en"], "fr-CH"), ["de-AT", "de-AT"]);
  assert.deepEqual(choose("", [], "fr-CH"), ["fr-CH", "fr-CH"]);
  assert.deepEqual(choose("nonsense", ["en-US@posix"], "de"), ["en-US", "en-US"]);
});

test("a browser whose language has no file keeps its own format for amounts", () => {
  assert.deepEqual(choose("", ["pl-PL", "en-US"], "de"), ["en-US", "pl-PL"]);
  assert.deepEqual(choose("", ["pl"], "de"), ["de", "pl"]);
  assert.deepEqual(choose("", ["pl"], "sv"), ["en", "pl"]);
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
  assert.equal(t("lot", { lot: "{{lot}} $&" }), "Lot {{lot}} $&");
});

test("after a switch away from the browser's language, no point or comma marks thousands", (context) => {
  speak("en");
  locale.isMixed = true;
  context.after(() => (locale.isMixed = false));
  assert.equal(formatMoney(100_000, { currency: "€" }), "€1\u00a0000");
  assert.deepEqual(
    ["€1\u00a0000", "1,000", "1.000"].map((typed) => parseMoney(typed).ambiguous),
    [false, true, true],
  );
});
