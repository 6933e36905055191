import { setImmediate as settle } from "node:timers/promises";

/** Starts virtual time. Node.js 18 cannot mock the date by itself. */
export function virtualTime(context) {
  let nowMs = 0;
  let sleptMs = 0;
  const timers = new Set();
  context.mock.method(Date, "now", () => nowMs + sleptMs);
  context.mock.method(performance, "now", () => nowMs);
  context.mock.method(globalThis, "clearTimeout", (timer) => timers.delete(timer));
  context.mock.method(globalThis, "setTimeout", (run, ms) => {
    const timer = { run, atMs: nowMs + ms };
    timers.add(timer);
    return timer;
  });
  return {
    /** Runs the timers of the next milliseconds in their order, with all that follows from each. */
    async advance(ms) {
      const endMs = nowMs + ms;
      for (;;) {
        await settle();
        const [next] = [...timers].sort((a, b) => a.atMs - b.atMs);
        if (!next || next.atMs > endMs) break;
        timers.delete(next);
        nowMs = next.atMs;
        next.run();
      }
      nowMs = endMs;
    },
    /** Lets the date move on while the timers are frozen, as on a locked phone. */
    sleep(ms) {
      sleptMs += ms;
    },
  };
}
