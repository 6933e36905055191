import { byId, inputById, setAttribute, setText, show } from "./dom.js";
import { isUnanswered } from "./http.js";
import { searchEarlierAddress, searchForPaddle } from "./sign-in.js";
import { isolate } from "./text.js";
import { sentence } from "./wording.js";

/** Asks a new guest for their name. */
export class CheckInView {
  element = byId("check-in");
  /** Whether the guest has chosen to look at the lots without a paddle. */
  isPostponed = false;
  /** What the guest is waiting for, if anything. */
  #busy = "";
  /** Whether somebody else wants to check in on a phone whose paddle was signed out. */
  #isOtherGuest = false;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    byId("check-in-form").onsubmit = (event) => {
      event.preventDefault();
      if (!this.#busy) this.#submit(true);
    };
    byId("check-in-namesake").onclick = () => {
      inputById("name").value = page.session.failedSearch?.name ?? "";
      if (!this.#busy) this.#submit(false);
    };
    byId("check-in-search").onclick = () => {
      if (!this.#busy) this.#search("");
    };
    byId("check-in-earlier-look").onclick = () => searchEarlierAddress(page);
    byId("check-in-other").onclick = () => {
      this.#isOtherGuest = true;
      page.render();
      byId("name").focus();
    };
    byId("check-in-later").onclick = () => {
      this.isPostponed = true;
      this.#leave();
    };
  }

  render() {
    const { sales, session, router } = this.#page;
    const running = [...sales.byId.values()].filter((sale) => sale.state !== "finished");
    const sale = sales.byId.get(router.route.sale ?? "") ?? (running.length === 1 ? running[0] : undefined);
    setText(byId("check-in-title"), sale?.title ?? "Welcome to the auction");
    const search = session.failedSearch;
    const taken = isolate(search?.name ?? "");
    const refused = this.#isOtherGuest ? undefined : session.refused;
    const hasEarlier = !!search?.earlier[search.tried];
    const mustAsk = refused?.isRevoked && !search;
    setText(byId("check-in-problem"), search ? searchAdvice(taken, hasEarlier) : refused && refusalAdvice(refused));
    show(byId("check-in-earlier"), search?.earlier.length);
    setText(byId("check-in-earlier-text"), search && earlierAdvice(search));
    setText(byId("check-in-earlier-look"), hasEarlier && `Look at ${search?.tried ? "another" : "an"} earlier address`);
    show(byId("check-in-other"), mustAsk);
    for (const part of ["intro", "form", "known"]) show(byId("check-in-" + part), !mustAsk);
    setText(byId("check-in-namesake"), taken && `I am another ${taken}`);
    setText(byId("check-in-submit"), this.#busy || "Check in");
    setAttribute(byId("check-in-submit"), "aria-disabled", !!this.#busy);
    show(byId("code-field"), session.needsJoinCode);
    show(byId("check-in-later"), !session.needsJoinCode);
    return "Check in";
  }

  /** @param {boolean} onlyNewName */
  async #submit(onlyNewName) {
    const { session, messages, router, render } = this.#page;
    const [name, code] = [inputById("name"), inputById("code")];
    if (!name.value.trim()) return this.#refuse("Please type your name.", name);
    if (session.needsJoinCode && !code.value.trim()) return this.#refuse("Please type the join code.", code);
    this.#refuse("");
    this.#busy = "Checking in…";
    render();
    const { status, body } = await session.checkIn(
      name.value.trim(),
      session.needsJoinCode ? code.value : "",
      onlyNewName,
    );
    this.#busy = "";
    render();
    if (session.guest) {
      name.value = code.value = "";
      this.#isOtherGuest = false;
      messages.add({
        tone: "good",
        title: `Welcome, ${session.guest.name}`,
        text: `Your paddle is ${session.guest.paddle}.`,
      });
      if (router.route.view === "check-in") this.#leave();
    } else if (body.code === "name-in-use") {
      await this.#search(name.value.trim());
    } else if (status === 401) {
      this.#refuse("The join code is not right. Scan the event’s QR code, or ask at the desk.", code);
    } else if (isUnanswered(status)) {
      this.#refuse("The auction is not answering. Please try again in a moment.");
    } else {
      this.#refuse(sentence(body.detail ?? "please ask at the desk"), name);
    }
  }

  /** @param {string} name */
  async #search(name) {
    this.#busy = "Looking for your paddle…";
    this.#page.render();
    await searchForPaddle(this.#page, name);
    this.#busy = "";
    this.#page.render();
    scrollTo(0, 0);
  }

  #leave() {
    const { router, render } = this.#page;
    if (router.route.view) router.back({ ...router.route, view: "" });
    else render();
  }

  /**
   * @param {string} error
   * @param {HTMLInputElement} [field]
   */
  #refuse(error, field) {
    setText(byId("check-in-error"), error);
    for (const id of ["name", "code"]) setAttribute(byId(id), "aria-invalid", byId(id) === field);
    field?.focus();
  }
}

/**
 * @param {string} taken the name in use, or ""
 * @param {boolean} hasEarlier
 */
function searchAdvice(taken, hasEarlier) {
  const remedy = `${hasEarlier ? "look at an earlier address, " : ""}scan your paddle card, or ask at the desk for a sign-in code`;
  return taken
    ? `Somebody named ${taken} has already checked in. If that is you, ${remedy}.`
    : `No paddle was found${hasEarlier ? " yet" : " in this browser"}. ${sentence(remedy)}`;
}

/**
 * Chrome does not give the cached page of a scanned code to a link from another host, but does to a typed address.
 * @param {FailedSearch} search
 */
function earlierAdvice({ earlier, tried }) {
  const addresses = earlier
    .slice(0, tried)
    .map((server) => new URL(server).host)
    .join(" or ");
  return tried
    ? `Did you get an error page? Then scan the code that you first used, or type ${addresses} into the address bar.`
    : "Your paddle may be stored under an address that has stopped answering. If your browser shows an error page or keeps loading, go back.";
}

/** @param {{paddle: number, isRevoked: boolean}} refused */
function refusalAdvice({ paddle, isRevoked }) {
  return isRevoked
    ? `This phone was signed out of paddle ${paddle}. Your bids and your bill stay. Please ask at the desk for a new sign-in code.`
    : `Paddle ${paddle} was for another event. Please check in again.`;
}
