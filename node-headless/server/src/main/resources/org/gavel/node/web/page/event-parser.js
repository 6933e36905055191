import { parseJson } from "./text.js";

/** Splits a stream of server-sent events, which arrives in arbitrary pieces. */
export class EventParser {
  #decoder = new TextDecoder();
  #rest = "";

  /**
   * Returns the events that these bytes complete.
   * @param {Uint8Array} bytes
   */
  push(bytes) {
    const blocks = (this.#rest + this.#decoder.decode(bytes, { stream: true })).split("\n\n");
    this.#rest = blocks.pop() ?? "";
    return blocks.flatMap((block) => {
      const lines = block.split("\n");
      const field = (name = "") => lines.flatMap((line) => (line.startsWith(name) ? line.slice(name.length) : []));
      const data = field("data:").join("\n");
      return data ? [{ type: field("event:")[0]?.trim(), data: parseJson(data) }] : [];
    });
  }
}
