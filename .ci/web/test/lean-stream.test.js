import assert from "node:assert/strict";
import test from "node:test";
import { LeanStream } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/lean-stream.js";

test("the server learns of the latest open lot, once and in order", async (context) => {
  const fetch = context.mock.method(globalThis, "fetch", async () => new Response(null, { status: 204 }));
  const stream = new LeanStream("", new AbortController().signal);
  const open = (lot) => stream.setOpenLot(lot && { lot, sale: { saleId: "s" } });
  await open();
  await Promise.all(["1", "2", "1+2"].map(open));
  await open("1+2");
  await open();
  assert.deepEqual(
    fetch.mock.calls.map((call) => call.arguments[0].replace(`/api/v1/events/${stream.id}/open-lot`, "")),
    ["?saleId=s&lot=1", "?saleId=s&lot=1%2B2", ""],
  );
});
