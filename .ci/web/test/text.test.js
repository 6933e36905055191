import assert from "node:assert/strict";
import test from "node:test";
import { EventParser } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/event-parser.js";
import {
  formatLink,
  parseLink,
} from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/router.js";
import { parseJson } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/text.js";

test("users' text cannot reorder its surroundings", () => {
  const parsed = parseJson(JSON.stringify({ name: "Bo\u202e05", title: "\u2069שלום", seller: null }));
  assert.deepEqual(parsed, { name: "Bo05", title: "\u2068שלום\u2069" });
});

test("a link keeps any lot number", () => {
  const link = { sale: "sale-1", lot: "1+2 &ü#" };
  assert.deepEqual(parseLink(formatLink({ ...link, view: undefined })), link);
  assert.equal(parseLink("#lot=1+2").lot, "1+2");
});

test("events are the same wherever the stream is cut", () => {
  const bytes = new TextEncoder().encode(
    ': hello\n\nevent: sale\nid: 7\ndata: {"title":"Café"}\n\nevent:beat\ndata:{}\n\n',
  );
  for (let cut = 0; cut < bytes.length; cut++) {
    const parser = new EventParser();
    assert.deepEqual(
      [...parser.push(bytes.slice(0, cut)), ...parser.push(bytes.slice(cut))],
      [
        { type: "sale", data: { title: "Café" } },
        { type: "beat", data: {} },
      ],
    );
  }
});
