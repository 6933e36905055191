import assert from "node:assert/strict";
import test from "node:test";
import {
  parseWholeNumber,
  plainDigits,
} from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/digits.js";

test("a number is read in any script, and nothing else is a number", () => {
  for (const text of ["٥٠١", "۵۰۱", "५०१", "＃５０１", "๕๐๑", "৫০১", "\u200f٥0۱ ", "𝟝𝟘𝟙"])
    assert.equal(parseWholeNumber(text), 501, text);
  for (const text of ["", "5²", "٥٫٥", "5 1", "-5"]) assert.equal(parseWholeNumber(text), NaN, text);
});

test("a code keeps its digits", () => {
  assert.equal(plainDigits("K٧PQ-۲Ｍ९X"), "K7PQ-2M9X");
});
