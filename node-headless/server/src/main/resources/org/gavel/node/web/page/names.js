// Compares names, sellers and categories by the rule of the Java classes Names and Categories.
import { simplify } from "./money.js";

const INVISIBLE = /\p{Cf}|\p{Variation_Selector}|\u034f|\u17b4|\u17b5|[\u115f\u1160]/gu;
const PLACEHOLDER = new RegExp(
  "^(?:[-?._/ ]*|#?n ?[/.] ?[acdv]\\.?|none|null|tb[acd]" +
    "|no category|uncategori[sz]ed|k\\. ?a\\.?|(?:keine|ohne)(?: kategorie)?|aucune?|sans categorie|s/o" +
    "|ningun[oa]|sin categoria|nessun[oa]|senza categoria|geen(?: categorie)?|n\\.?v\\.?t\\.?|yok|kategorisiz)$",
);

/**
 * Returns a key that is equal for all spellings of one name. It is only for comparing, never for display.
 * @param {string} name
 */
export function nameKey(name) {
  const bare = name
    .normalize("NFKD")
    .replace(INVISIBLE, "")
    .replace(/[\s\u0085\u2800]+/g, " ")
    .replace(/^[ \p{M}]+/u, "")
    // Greek capitals drop their accents, and the Turkish capital i keeps its dot.
    .replace(/\p{Script=Greek}\p{M}+/gu, (letter) => letter.replace(/(?!\u0345)\p{M}/gu, ""))
    .replace(/[iIı]\p{M}+/gu, (letter) => letter.replace(/\u0307/g, ""));
  return simplify(bare)
    .toUpperCase()
    .toLowerCase()
    .normalize("NFKD")
    .replace(/ \u0301|[`\u02b9\u02bb\u02bc\u2018-\u201b\u2032\u2039\u203a]/g, "'")
    .replace(/[\u00ab\u00bb\u201c-\u201f]/g, '"')
    .replace(/[\u2010-\u2015\u2212]/g, "-");
}

/** Returns the key of a category, which is empty for a placeholder such as "n/a". */
export function categoryKey(category = "") {
  const key = nameKey(category);
  return PLACEHOLDER.test(key.replace(/\p{M}/gu, "")) ? "" : key;
}
