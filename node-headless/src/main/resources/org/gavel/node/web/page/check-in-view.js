import { byId, inputById, setAttribute, setText, show } from "./dom.js";
import { isUnanswered } from "./http.js";
import { sentence } from "./wording.js";

/**
 * Signs in with the secrets of a link, such as that of a paddle card.
 * @param {Page} page
 * @param {Link} link
 */
export async function signIn({ session, dialog, messages }, { join, token }) {
  if (join) session.setJoinCode(join);
  if (!token || token === session.guest?.token) return;
  const guest = await session.lookUp(token);
  if (!guest) {
    messages.add({ tone: "bad", title: "This paddle card is not valid here", text: "Please ask at the desk." });
    return;
  }
  const who = (/** @type {Guest} */ { paddle, name }) => `paddle ${paddle}${name ? ` (${name})` : ""}`;
  const before = session.guest;
  if (before && before.paddle !== guest.paddle) {
    const text = `This phone bids as ${who(before)}. The bids and the bill of that paddle stay as they are.`;
    if (!(await dialog.ask({ title: `Switch to ${who(guest)}?`, text, yes: "Switch paddle" }))) return;
  }
  session.setGuest(guest);
  messages.add({ tone: "good", title: `You are bidding as ${who(guest)}` });
}

/** Asks a new guest for their name. */
export class CheckInView {
  element = byId("check-in");
  /** Whether the guest has chosen to look at the lots without a paddle. */
  isPostponed = false;
  #isBusy = false;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    byId("check-in-form").onsubmit = (event) => {
      event.preventDefault();
      if (!this.#isBusy) this.#submit();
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
    setText(byId("check-in-problem"), session.problem);
    setText(byId("check-in-submit"), this.#isBusy ? "Checking in…" : "Check in");
    setAttribute(byId("check-in-submit"), "aria-disabled", this.#isBusy);
    show(byId("code-field"), session.needsJoinCode);
    show(byId("check-in-later"), !session.needsJoinCode);
    return "Check in";
  }

  async #submit() {
    const { session, messages, router, render } = this.#page;
    const [name, code] = [inputById("name"), inputById("code")];
    if (!name.value.trim()) return this.#refuse("Please type your name.", name);
    if (session.needsJoinCode && !code.value.trim()) return this.#refuse("Please type the join code.", code);
    this.#refuse("");
    this.#isBusy = true;
    render();
    const { status, body } = await session.checkIn(name.value.trim(), session.needsJoinCode ? code.value : "");
    this.#isBusy = false;
    render();
    if (session.guest) {
      name.value = code.value = "";
      messages.add({
        tone: "good",
        title: `Welcome, ${session.guest.name}`,
        text: `Your paddle is ${session.guest.paddle}.`,
      });
      if (router.route.view === "check-in") this.#leave();
    } else if (status === 401 || status === 403) {
      this.#refuse("The join code is not right. Scan the event’s QR code, or ask at the desk.", code);
    } else if (isUnanswered(status)) {
      this.#refuse("The auction is not answering. Please try again in a moment.");
    } else {
      this.#refuse(sentence(body.detail ?? "please ask at the desk"), name);
    }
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
