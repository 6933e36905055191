// Keeps the current view after the "#" of the address, so that links, reloads and the back button work.

/**
 * @param {string} hash
 * @returns {Link}
 */
export function parseLink(hash) {
  // A plus sign is not a space here: lot "1+2" may be written as it is.
  return Object.fromEntries(new URLSearchParams(hash.slice(1).replace(/\+/g, "%2B")));
}

/** @param {Link} link */
export function formatLink(link) {
  const parts = Object.entries(link).filter(([, value]) => value);
  return "#" + parts.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&");
}

/** @param {Lot} lot */
export const linkTo = (lot) => ({ sale: lot.sale.saleId, lot: lot.lot });

export class Router {
  /** @type {Link} */
  route = {};
  isBusy = false;
  /** True while a search for a paddle passes through this address, whose stored guest may be somebody else. */
  isPassing = false;
  #onChange;
  #onSecrets;

  /**
   * @param {() => void} onChange
   * @param {(link: Link) => Promise<void>} onSecrets takes the other parts of a link, such as its token
   */
  constructor(onChange, onSecrets) {
    this.#onChange = onChange;
    this.#onSecrets = onSecrets;
  }

  start() {
    history.scrollRestoration = "manual";
    addEventListener("popstate", () => this.#read());
    addEventListener("click", (event) => {
      const link = event.target instanceof Element && event.target.closest("a");
      if (!link || link.target || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      this.go(parseLink(link.hash));
    });
    this.#read();
  }

  /** @returns {Link | undefined} the view that the back button returns to */
  get previous() {
    return history.state?.previous;
  }

  /**
   * Shows a view. One lot replaces another, so that a single step always leads back to the list.
   * @param {Link} route
   */
  go(route, replaces = !!(route.lot && this.route.lot && !route.view)) {
    const address = formatLink(route);
    if (replaces || address === formatLink(this.route)) history.replaceState(history.state, "", address);
    else history.pushState({ previous: this.route }, "", address);
    this.#read();
  }

  /** @param {Link} fallback the view to show if the guest came here by a link */
  back(fallback) {
    if (this.previous) history.back();
    else this.go(fallback, true);
  }

  async #read() {
    const { sale, lot, view, ...secrets } = parseLink(location.hash);
    this.route = { sale, lot, view };
    if (Object.keys(secrets).length) {
      history.replaceState(history.state, "", formatLink(this.route));
      await this.whileBusy(this.#onSecrets(secrets));
    } else {
      this.#onChange();
    }
  }

  /**
   * Holds the check-in back until a sign-in or a sign-out has ended.
   * @param {Promise<void>} work
   */
  async whileBusy(work) {
    this.isBusy = true;
    this.#onChange();
    await work;
    this.isBusy = false;
    this.#onChange();
  }
}
