import assert from "node:assert/strict";
import test from "node:test";
import { Session } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/session.js";

/** Checks in with each name after a reload. The first request takes effect, but its answer is lost. */
async function checkInAs(first, second) {
  const names = new Map();
  const servers = {
    async request(path, { body: { name, token } }) {
      const isFirst = !names.size;
      if (!names.has(token)) names.set(token, name);
      return isFirst ? new Promise(() => {}) : { status: 201, body: { token, name: names.get(token), paddle: 501 } };
    },
  };
  const store = new Map();
  new Session(store, servers, () => {}).checkIn({ name: first }, "");
  const session = new Session(store, servers, () => {});
  await session.checkIn({ name: second }, "");
  return { name: session.guest.name, guests: names.size };
}

test("a stored guest is known only while a server accepts the token", () => {
  const guest = { token: "t", paddle: 506, name: "Anna" };
  const session = new Session(new Map([["session", { guest }]]), { event: { connected: true } }, () => {});
  assert.equal(session.guest, undefined);
  session.confirm(guest);
  assert.equal(session.guest.name, "Anna");
  session.noteRefusal();
  assert.equal(session.guest, undefined);
  assert.equal(session.credentials.token, "t");
});

test("after a lost answer, another name is another guest", async () => {
  assert.deepEqual(await checkInAs("Anna", "Ben"), { name: "Ben", guests: 2 });
});

test("after a lost answer, the same name is the same guest", async () => {
  assert.deepEqual(await checkInAs("Anna", "anna"), { name: "Anna", guests: 1 });
});
