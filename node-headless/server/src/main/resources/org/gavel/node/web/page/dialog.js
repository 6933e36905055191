import { byId, inputById, setAttribute, setText, show } from "./dom.js";
import { t } from "./locale.js";

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {string} text
 * @property {string} yes
 * @property {string} [cost] what the guest pays, if that is more than the button says
 * @property {HTMLElement} [picture] fills the screen, in place of a question
 * @property {{label: string, check: (text: string) => {yes?: string, cost?: string, error?: string}}} [field]
 */

/** Shows one question or picture at a time, which the back button cancels. Safari 15 has no dialog element. */
export class Dialog {
  /** @type {(Question & {close: () => void}) | undefined} */
  #question;
  /** @type {boolean | undefined} */
  #answer;
  #input = inputById("dialog-input");
  #touch;

  /** @param {import("./touch.js").Touch} touch */
  constructor(touch) {
    this.#touch = touch;
    const form = byId("dialog-form");
    form.onsubmit = (event) => {
      event.preventDefault();
      const error = this.#question?.field?.check(this.text).error;
      this.#setError(error);
      if (error) this.#input.focus();
      else if (this.#question?.field || !touch.isHeld) this.#finish(true);
    };
    this.#input.oninput = () => {
      this.#setError("");
      this.render();
    };
    for (const id of ["dialog-no", "dialog-picture"]) byId(id).onclick = () => touch.isHeld || this.#finish(false);
    byId("dialog").onclick = ({ target, currentTarget }) => {
      if (target === currentTarget && !touch.isHeld) this.#finish(false);
    };
    addEventListener("keydown", (event) => {
      if (!this.isOpen) return;
      if (event.key === "Escape") this.#finish(false);
      if (event.key !== "Tab") return;
      event.preventDefault();
      const stops = [this.#input, byId("dialog-yes"), byId("dialog-no")].filter((stop) => stop.offsetParent);
      const index = stops.findIndex((stop) => stop === document.activeElement);
      stops[(event.shiftKey ? Math.max(index, 0) + stops.length - 1 : index + 1) % stops.length].focus();
    });
    addEventListener("popstate", () => this.#question?.close());
  }

  get isOpen() {
    return !!this.#question;
  }

  /** The text that the guest has typed. */
  get text() {
    return this.#input.value;
  }

  /**
   * @param {Question} question
   * @returns {Promise<boolean>}
   */
  async ask(question, text = "") {
    if (this.isOpen) return false;
    const opener = /** @type {HTMLElement | null} */ (document.activeElement);
    history.pushState(null, "");
    setText(byId("dialog-title"), question.title);
    setText(byId("dialog-text"), question.text);
    setText(byId("dialog-label"), question.field?.label);
    setText(byId("dialog-no"), question.picture ? t("page.close") : t("page.cancel"));
    setAttribute(byId("dialog"), "class", question.picture ? "viewer" : "");
    byId("dialog-picture").replaceChildren(question.picture ?? "");
    show(byId("dialog-picture"), question.picture);
    show(this.#input, question.field);
    this.#input.value = text;
    this.#answer = undefined;
    this.#setError("");
    await new Promise((resolve) => {
      this.#setQuestion({ ...question, close: () => resolve(null) });
      (question.field ? this.#input : byId("dialog-title")).focus();
    });
    this.#setQuestion(undefined);
    opener?.focus({ preventScroll: true });
    return !!this.#answer;
  }

  /** Closes the dialog as if the guest had cancelled it. */
  cancel() {
    if (this.isOpen) this.#finish(false);
  }

  render() {
    if (!this.#question) return;
    const { field, yes, cost } = { ...this.#question, ...this.#question.field?.check(this.text) };
    setText(byId("dialog-yes"), yes);
    setText(byId("dialog-cost"), cost);
    setAttribute(byId("dialog-yes"), "aria-disabled", !field && this.#touch.isHeld);
    setAttribute(byId("dialog-no"), "aria-disabled", this.#touch.isHeld);
  }

  /** @param {(Question & {close: () => void}) | undefined} question */
  #setQuestion(question) {
    this.#question = question;
    this.#touch.hold();
    show(byId("dialog"), question);
    byId("page").toggleAttribute("inert", !!question);
    setAttribute(byId("page"), "aria-hidden", !!question);
    this.render();
  }

  /** @param {string | undefined} error */
  #setError(error) {
    setText(byId("dialog-error"), error);
    setAttribute(this.#input, "aria-invalid", !!error);
  }

  /** @param {boolean} answer */
  #finish(answer) {
    if (this.#answer !== undefined) return;
    this.#answer = answer;
    history.back();
  }
}
