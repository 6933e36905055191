import { plainDigits } from "./digits.js";
import { byId, inputById, setAttribute, setText, show } from "./dom.js";
import { isUnanswered } from "./http.js";
import { t } from "./locale.js";
import { searchForPaddle } from "./sign-in.js";
import { SignInForm } from "./sign-in-form.js";
import { isolate } from "./text.js";
import { refusal } from "./wording.js";

/** @type {Record<string, {label: string, kind: string, keys: string} | undefined>} What the organiser can ask for. */
const CONTACTS = {
  phone: { label: "contact.phone", kind: "tel", keys: "tel" },
  email: { label: "contact.email", kind: "email", keys: "email" },
  either: { label: "contact.either", kind: "on", keys: "email" },
};

/** Asks a new guest for their name, and one who has a paddle for its short code. */
export class CheckInView {
  element = byId("check-in");
  /** Whether the guest has chosen to look at the lots without a paddle. */
  isPostponed = false;
  /** What the guest is waiting for, if anything. */
  #busy = "";
  /** Whether somebody else wants to check in on a phone whose paddle was signed out. */
  #isOtherGuest = false;
  /** The name in use that the guest has confirmed to be theirs too. */
  #namesake = "";
  #signIn;
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#signIn = new SignInForm(page, () => this.#arrive());
    byId("check-in-form").onsubmit = (event) => {
      event.preventDefault();
      if (!this.#busy) this.#submit();
    };
    byId("check-in-search").onclick = () => {
      if (!this.#busy) this.#search("");
    };
    byId("check-in-other").onclick = () => {
      this.#namesake = this.#returnToForm();
      if (this.#namesake) this.#submit();
      else byId("name").focus();
    };
    byId("check-in-rename").onclick = () => {
      this.#returnToForm();
      byId("name").focus();
    };
    byId("check-in-later").onclick = () => {
      this.isPostponed = true;
      this.#leave();
    };
  }

  /** Forgets the answers that the last person gave here. */
  clear() {
    this.isPostponed = this.#isOtherGuest = false;
    this.#namesake = "";
    this.#refuse("");
    this.#signIn.clear();
  }

  render() {
    const { sales, session, router, connection } = this.#page;
    const { title, contact, checkInClosed } = connection.welcome;
    const running = [...sales.byId.values()].filter((sale) => sale.state !== "finished");
    const sale = sales.byId.get(router.route.sale ?? "") ?? (running.length === 1 ? running[0] : undefined);
    // The placeholder has one line, like most titles, so that the buttons stay in place when the title arrives.
    setText(byId("check-in-title"), title ?? sale?.title ?? t("checkIn.title"));
    const search = session.failedSearch;
    const taken = isolate(search?.name ?? "");
    const refused = this.#isOtherGuest ? undefined : session.refused;
    const signsIn = checkInClosed || search || refused?.isRevoked;
    const other = taken
      ? t("checkIn.namesake", { name: taken })
      : search
        ? t("checkIn.newGuest")
        : t("checkIn.otherGuest");
    setText(byId("check-in-problem"), advice(!!checkInClosed, taken, refused));
    setText(byId("check-in-other"), signsIn && !checkInClosed && other);
    show(byId("check-in-rename"), taken && !checkInClosed);
    // An erasure has revoked the card and its code too.
    setText(byId("check-in-intro"), !refused?.isErased && (signsIn ? t("signIn.intro") : t("checkIn.intro")));
    show(byId("check-in-form"), !signsIn);
    // After check-in has closed, a guest who checked in at another address can still look for that paddle.
    show(byId("check-in-known"), !search && !refused?.isRevoked);
    this.#signIn.render(!!signsIn);
    const wanted = CONTACTS[contact ?? ""];
    show(byId("contact-field"), wanted);
    setText(byId("contact-label"), wanted && t(wanted.label));
    setAttribute(byId("contact"), "autocomplete", wanted?.kind ?? "off");
    setAttribute(byId("contact"), "inputmode", wanted?.keys ?? "text");
    setText(byId("check-in-submit"), this.#busy || t("checkIn.action"));
    setAttribute(byId("check-in-submit"), "aria-disabled", !!this.#busy);
    show(byId("code-field"), session.needsJoinCode);
    show(byId("check-in-later"), !session.needsJoinCode);
    return t("checkIn.action");
  }

  /** Shows the form for new guests again. It returns the name that was in use, or "". */
  #returnToForm() {
    const { session, render } = this.#page;
    const name = session.failedSearch?.name ?? "";
    this.#isOtherGuest = true;
    session.failedSearch = undefined;
    render();
    if (name) {
      // The search for the paddle may have loaded the page again.
      inputById("name").value = name;
      inputById("contact").value = session.proposedContact;
    }
    return name;
  }

  async #submit() {
    const { session, messages, connection, render } = this.#page;
    const [nameField, contact, code] = ["name", "contact", "code"].map(inputById);
    const name = nameField.value.trim();
    const wanted = CONTACTS[connection.welcome.contact ?? ""];
    if (!name) return this.#refuse(t("checkIn.nameMissing"), nameField);
    if (wanted && !contact.value.trim()) return this.#refuse(t("contact.missing"), contact);
    if (session.needsJoinCode && !code.value.trim()) return this.#refuse(t("checkIn.codeMissing"), code);
    this.#refuse("");
    this.#busy = t("checkIn.busy");
    render();
    const { status, body } = await session.checkIn(
      { name, contact: wanted && plainDigits(contact.value), onlyNewName: name !== this.#namesake },
      session.needsJoinCode ? plainDigits(code.value) : "",
    );
    this.#busy = "";
    render();
    if (session.guest) {
      messages.add({
        tone: "good",
        title: t("checkIn.welcome", { name: session.guest.name }),
        text: t("checkIn.done", { paddle: session.guest.paddle }),
      });
      this.#arrive();
    } else if (body.code === "name-in-use") {
      await this.#search(name);
    } else if (body.code === "bad-contact" || body.code === "contact-required") {
      this.#refuse(t("contact.missing"), contact);
    } else if (status === 401) {
      this.#refuse(t("checkIn.codeWrong"), code);
    } else if (isUnanswered(status)) {
      this.#refuse(t("page.notAnswering"));
    } else {
      this.#refuse(refusal(body.code), nameField);
    }
  }

  /** @param {string} name */
  async #search(name) {
    this.#busy = t("checkIn.searching");
    this.#page.render();
    await searchForPaddle(this.#page, name);
    this.#busy = "";
    this.#page.render();
    scrollTo(0, 0);
  }

  /** Leaves nothing for the next person who checks in on this phone. */
  #arrive() {
    for (const input of this.element.querySelectorAll("input")) input.value = "";
    this.#isOtherGuest = false;
    this.#namesake = "";
    if (this.#page.router.route.view === "check-in") this.#leave();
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
    for (const id of ["name", "contact", "code"]) setAttribute(byId(id), "aria-invalid", byId(id) === field);
    field?.focus();
  }
}

/**
 * Says why the guest cannot simply check in, or returns "".
 * @param {boolean} isClosed
 * @param {string} taken the name in use, or ""
 * @param {Refused} [refused]
 */
function advice(isClosed, taken, refused) {
  if (refused?.isRevoked && !taken) {
    return t(refused.isErased ? "checkIn.erased" : "checkIn.revoked");
  }
  if (isClosed) return t("checkIn.closed");
  if (taken) {
    return t("checkIn.nameInUse", { name: taken });
  }
  return refused ? t("checkIn.otherEvent") : "";
}
