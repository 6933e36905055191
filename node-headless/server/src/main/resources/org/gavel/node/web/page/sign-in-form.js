import { parseWholeNumber, plainDigits } from "./digits.js";
import { byId, inputById, setAttribute, setText, show } from "./dom.js";
import { isUnanswered } from "./http.js";
import { formatDuration, t } from "./locale.js";
import { adopt } from "./sign-in.js";
import { refusal } from "./wording.js";

/** Signs a guest in who types a paddle and its short code. */
export class SignInForm {
  #isBusy = false;
  #onSignedIn;
  #page;

  /**
   * @param {Page} page
   * @param {() => void} onSignedIn
   */
  constructor(page, onSignedIn) {
    this.#page = page;
    this.#onSignedIn = onSignedIn;
    byId("sign-in-form").onsubmit = (event) => {
      event.preventDefault();
      if (!this.#isBusy) this.#submit();
    };
  }

  clear() {
    refuse("");
  }

  /** @param {boolean} isShown */
  render(isShown) {
    show(byId("sign-in-form"), isShown);
    setText(byId("sign-in-submit"), this.#isBusy ? t("signIn.busy") : t("signIn.action"));
    setAttribute(byId("sign-in-submit"), "aria-disabled", this.#isBusy);
  }

  async #submit() {
    const { session, render } = this.#page;
    const [paddle, code] = ["sign-in-paddle", "sign-in-code"].map(inputById);
    const number = parseWholeNumber(paddle.value);
    if (!number) return refuse(t("signIn.paddleMissing"), paddle);
    if (!code.value.trim()) return refuse(t("signIn.codeMissing"), code);
    refuse("");
    this.#isBusy = true;
    render();
    const { status, body, retryMs = 0 } = await session.redeem(number, plainDigits(code.value));
    this.#isBusy = false;
    if (body.token) {
      await adopt(this.#page, body);
      this.#onSignedIn();
    } else if (body.code === "too-many-attempts") {
      refuse(t("signIn.tooMany", { time: formatDuration(retryMs) }));
    } else {
      refuse(isUnanswered(status) ? t("page.notAnswering") : refusal(body.code), code);
    }
    render();
  }
}

/**
 * @param {string} error
 * @param {HTMLInputElement} [field]
 */
function refuse(error, field) {
  setText(byId("sign-in-error"), error);
  for (const id of ["sign-in-paddle", "sign-in-code"]) setAttribute(byId(id), "aria-invalid", byId(id) === field);
  field?.focus();
}
