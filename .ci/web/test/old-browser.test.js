import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { catalogue } from "./catalogue.js";

const PAGE = new URL("../../../node-headless/server/src/main/resources/org/gavel/node/web/page/", import.meta.url);

/**
 * Runs the page's classic script, and returns what the guest reads until the modules start.
 * @param {object | undefined} CSS the browser's object of that name
 */
function messageWith(CSS) {
  const script = readFileSync(new URL("index.html", PAGE), "utf8").match(/<script defer src=".*\/(.+?)"/)[1];
  const loading = { textContent: "Loading", getAttribute: () => catalogue("en")["page.oldBrowser"] };
  const document = { getElementById: (id) => (id === "loading" ? loading : null) };
  runInNewContext(readFileSync(new URL(script, PAGE), "utf8"), { window: { CSS }, CSS, document });
  return loading.textContent;
}

test("the page says that an old browser is too old", () => {
  assert.match(messageWith({ supports: () => false }), /too old.*iOS 15/);
  assert.match(messageWith(undefined), /too old/);
});

test("a current browser keeps the loading message", () => {
  assert.equal(messageWith({ supports: () => true }), "Loading");
});
