import { readFileSync } from "node:fs";
import { locale } from "../../../node-headless/src/main/resources/org/gavel/node/web/page/locale.js";

const FOLDER = new URL("../../../node-headless/src/main/resources/org/gavel/node/text/language/", import.meta.url);

export const catalogue = (code) => JSON.parse(readFileSync(new URL(code + ".json", FOLDER), "utf8"));

/** Makes the page's modules use this language and region. */
export function speak(tag) {
  Object.assign(locale, { messages: catalogue(tag.split("-")[0]), words: tag, amounts: tag });
}
