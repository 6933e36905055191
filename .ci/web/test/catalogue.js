import { readFileSync } from "node:fs";
import { locale } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/locale.js";
import { splitVerbatim } from "../../../node-headless/server/src/main/resources/org/gavel/node/web/page/text.js";

const FOLDER = new URL(
  "../../../node-headless/files/src/main/resources/org/gavel/node/text/language/",
  import.meta.url,
);
const ENGLISH = locale.numberStyle;

export const catalogue = (code) => JSON.parse(readFileSync(new URL(code + ".json", FOLDER), "utf8"));

/** Makes the page's modules use this language and region. */
export function speak(tag, numberStyle = {}, isForeign = false) {
  Object.assign(locale, {
    messages: catalogue(tag.split("-")[0]),
    words: tag,
    numberStyle: { ...ENGLISH, ...numberStyle },
    isForeign,
  });
}

/** Returns a text as the guest sees it. */
export const shown = (text) => splitVerbatim(text).join("");
