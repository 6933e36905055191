import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { categoriesOf } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/lot-filter.js";
import { nameKey } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/names.js";
import { speak } from "./catalogue.js";

test.beforeEach(() => speak("en"));

// The Java classes Names and Categories pass the same examples.
const table = "../../../shared-protocol/auction/src/test/resources/org/gavel/protocol/notation/names.json";
const examples = JSON.parse(readFileSync(new URL(table, import.meta.url), "utf8"));
const filters = (categories) => categoriesOf(categories.map((category) => ({ category })));

test("two spellings are one name and one filter", () => {
  for (const pair of examples.same) {
    assert.equal(nameKey(pair[0]), nameKey(pair[1]));
    assert.equal(filters(pair).length, 1, pair[0]);
  }
});

test("different names stay apart", () => {
  for (const [one, other] of examples.different) assert.notEqual(nameKey(one), nameKey(other));
});

test("a placeholder is no category", () => {
  assert.deepEqual(filters([...examples.placeholders, null, undefined]), []);
  assert.equal(filters(examples.categories).length, examples.categories.length);
});
