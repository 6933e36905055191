import { byId, inputById, setAttribute, setText, show } from "./dom.js";
import { isUnanswered } from "./http.js";
import { searchForPaddle } from "./sign-in.js";
import { isolate } from "./text.js";
import { sentence } from "./wording.js";

/** Asks a new guest for their name. */
export class CheckInView {
  element = byId("check-in");
  /** Whether the guest has chosen to look at the lots without a paddle. */
  isPostponed = false;
  /** What the guest is waiting for, if anything. */
  #busy = "";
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
    const taken = isolate(session.failedSearch?.name ?? "");
    const finding = taken
      ? `Somebody named ${taken} has already checked in. If that is you, scan`
      : "No paddle was found in this browser. Scan";
    const advice = session.failedSearch && `${finding} your paddle card, or ask at the desk for a sign-in code.`;
    setText(byId("check-in-problem"), advice ?? session.problem);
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
