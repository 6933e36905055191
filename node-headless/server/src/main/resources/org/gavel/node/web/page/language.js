import { byId, inputById, setText } from "./dom.js";
import { backOffMs, sleep } from "./http.js";
import { locale, t } from "./locale.js";
import { parseLink } from "./router.js";

/** The first attempt soon gives way to another server. Each later one waits this much longer, for a slow network. */
const LOAD_TIMEOUT_MS = 2500;

/** @param {string} tag */
const codeOf = (tag) => tag.split("-")[0].toLowerCase();

/**
 * Returns the decimal mark that a guest with this tag is used to, or undefined if the browser cannot know it.
 * @param {string} tag
 */
function decimalMarkOf(tag) {
  // For English in other regions, browsers disagree with each other, and with the people there.
  if (codeOf(tag) === "en") return /^en(-(AU|CA|GB|IE|IN|NZ|PH|SG|US))?$/i.test(tag) ? "." : undefined;
  if (!Intl.NumberFormat.supportedLocalesOf(tag).length) return undefined;
  return new Intl.NumberFormat(tag).formatToParts(1.5).find(({ type }) => type === "decimal")?.value;
}

/**
 * Chooses the language of the messages, and finds out whether the guest may be used to other numbers than the event's.
 * @param {string[]} shipped
 * @param {string} choice the language that the guest has switched to, or ""
 * @param {readonly string[]} browser
 * @param {string} event
 * @param {string} decimal the event's decimal mark
 */
export function chooseLocale(shipped, choice, browser, event, decimal) {
  // Some browsers report a tag such as "en-US@posix", which Intl rejects.
  const tags = [...browser, event].flatMap(
    (tag) => /^[a-z]{2,3}\b(-[a-z]{4}\b)?(-([a-z]{2}|\d{3})\b)?/i.exec(tag)?.[0] ?? [],
  );
  const code = [choice, ...tags].map(codeOf).find((one) => shipped.includes(one)) ?? "en";
  const words = tags.find((tag) => codeOf(tag) === code) ?? code;
  const differs = (/** @type {string} */ tag) =>
    tag.toLowerCase() !== event.toLowerCase() && decimalMarkOf(tag) !== decimal;
  return {
    words,
    isForeign: differs(tags[0] ?? event) || ((choice === code || tags.includes(words)) && differs(words)),
  };
}

/** Loads the one language that the guest needs, and offers the switch. */
export class Language {
  /** The language that the guest has switched to, or "". Links to other servers carry it. */
  choice = "";
  #shipped = [...byId("language").querySelectorAll("option")].map((option) => option.value);
  #served = document.documentElement.lang;
  #shown = "";
  #isLoading = false;
  #page;

  /**
   * @param {import("./store.js").Store} store
   * @param {Page} page
   */
  constructor(store, page) {
    this.#page = page;
    const choose = (/** @type {string} */ choice) => {
      this.choice = choice;
      if (choice) store.set("language", { choice });
    };
    choose(parseLink(location.hash).lang ?? store.get("language")?.choice ?? "");
    byId("language").onchange = () => {
      choose(inputById("language").value);
      this.update();
    };
  }

  /** Loads the right language unless it is shown, from the browser's cache or from any server that answers. */
  async update() {
    const { servers, connection } = this.#page;
    if (this.#isLoading) return;
    this.#isLoading = true;
    for (let attempt = 0; ; attempt++) {
      const { language: event = this.#served, numberStyle = locale.numberStyle } = connection.welcome;
      const guest = chooseLocale(this.#shipped, this.choice, navigator.languages, event, numberStyle.decimal);
      const chosen = { ...guest, event, numberStyle };
      const code = codeOf(chosen.words);
      const messages = code === this.#shown ? locale.messages : await load(servers.current, code, attempt);
      if (messages) {
        Object.assign(locale, chosen, { messages, key: JSON.stringify(chosen) });
        if (code !== this.#shown) this.#show(code);
        break;
      }
      servers.reconsider(servers.current);
      await Promise.all([servers.choose(), sleep(backOffMs(attempt))]);
    }
    this.#isLoading = false;
  }

  /** @param {string} code */
  #show(code) {
    this.#shown = document.documentElement.lang = inputById("language").value = code;
    for (const part of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("body *"))) {
      if (part.dataset.text) part.textContent = t(part.dataset.text);
      if (part.dataset.label) part.setAttribute("aria-label", t(part.dataset.label));
      if (part.matches(".error")) setText(part, "");
    }
    inputById("search").placeholder = t("list.search");
  }
}

/**
 * @param {string} server
 * @param {string} code
 * @param {number} attempt
 * @returns {Promise<Record<string, string> | undefined>}
 */
function load(server, code, attempt) {
  const abort = new AbortController();
  setTimeout(() => abort.abort(), LOAD_TIMEOUT_MS * (attempt + 1));
  return fetch(`${server}/assets/${document.documentElement.dataset.version}/${code}.json`, { signal: abort.signal })
    .then((response) => (response.ok ? response.json() : undefined))
    .catch(() => undefined);
}
