import { backOffMs, isUnanswered, randomId, sleep } from "./http.js";
import { nameKey } from "./names.js";

const CHECK_IN_ATTEMPTS = 5;
/** A server can lag behind a check-in, so a single refusal does not prove that a token is invalid. */
const REFUSALS_MAX = 4;
const REFUSAL_PAUSE_MS = 500;
/** A phone that is passed around a table changes its paddle about this often. */
const FORMER_TOKENS_MAX = 12;
const NOBODY = {
  guest: undefined,
  refused: undefined,
  proposedToken: undefined,
  proposedName: undefined,
  proposedContact: undefined,
};

/** Knows who the guest is. All tabs share this through the store. */
export class Session {
  /** @type {SavedSession} */
  #saved;
  /** The token that a node has accepted since this page was loaded. */
  #accepted = "";
  /** It outlasts a sign-out at another address, so it is never stored. */
  #shortCode = "";
  #refusals = 0;
  #store;
  #servers;
  #onChange;
  /** @type {FailedSearch | undefined} */
  failedSearch;

  /**
   * @param {import("./store.js").Store} store
   * @param {import("./servers.js").Servers} servers
   * @param {(hasLeft: boolean) => void} onChange called when the credentials change, or a guest has left the phone
   */
  constructor(store, servers, onChange) {
    this.#saved = store.get("session") ?? {};
    this.#store = store;
    this.#servers = servers;
    this.#onChange = onChange;
  }

  /** The guest, once a node has accepted the stored token. The guest may have signed out at another address. */
  get guest() {
    const { guest } = this.#saved;
    return guest?.token === this.#accepted ? guest : undefined;
  }

  /** Whether a token is stored that no node has accepted yet. */
  get isUnconfirmed() {
    return !!this.#saved.guest && !this.guest;
  }

  get shortCode() {
    return this.guest ? this.#shortCode : "";
  }

  /** @returns {Credentials} */
  get credentials() {
    return { token: this.#saved.guest?.token, joinCode: this.#saved.joinCode };
  }

  get needsJoinCode() {
    return !!this.#servers.event?.secured && !this.#saved.guest && !this.#saved.joinCode;
  }

  /** @returns {Link} what takes the guest to another address */
  get link() {
    const { guest } = this.#saved;
    return guest ? { token: guest.token, since: String(guest.sinceMs ?? 0) } : {};
  }

  /**
   * Why the stored token has stopped working. If its paddle is of this event, it still has its bids and its bill.
   * @returns {Refused | undefined}
   */
  get refused() {
    const { refused } = this.#saved;
    if (!refused) return undefined;
    const { instance, erasure } = this.#servers.event ?? {};
    const isRevoked = !instance || !refused.instance || instance === refused.instance;
    return { isRevoked, isErased: isRevoked && !!erasure && erasure !== refused.erasure };
  }

  /** The contact details of a check-in that has not succeeded yet. */
  get proposedContact() {
    return this.#saved.proposedContact ?? "";
  }

  get isDurable() {
    return this.#store.isDurable;
  }

  /** Takes over what another tab has stored. */
  reload() {
    const before = JSON.stringify(this.credentials);
    const { guest, signedOutAtMs } = this.#saved;
    this.#saved = this.#store.get("session") ?? {};
    const hasLeft =
      signedOutAtMs !== this.#saved.signedOutAtMs || (!!guest && guest.paddle !== this.#saved.guest?.paddle);
    if (!hasLeft && JSON.stringify(this.credentials) === before) return;
    if (hasLeft) this.failedSearch = undefined;
    this.#shortCode = "";
    this.#refusals = 0;
    this.#onChange(hasLeft);
  }

  /** @param {string} code */
  setJoinCode(code) {
    this.#save({ joinCode: cleanCode(code) });
  }

  /** @param {Guest} guest somebody whose token a node has just accepted */
  setGuest(guest) {
    const before = this.#saved.guest;
    if (before && before.paddle !== guest.paddle) this.setAside(before.token);
    this.failedSearch = undefined;
    this.#accepted = guest.token;
    this.#save({ ...NOBODY, guest: { sinceMs: Date.now(), ...guest } });
  }

  /**
   * Keeps the token of another paddle until the sign-out, because another address may still have it.
   * @param {string} token
   */
  setAside(token) {
    this.#save({ formerTokens: [...(this.#saved.formerTokens ?? []), token].slice(-FORMER_TOKENS_MAX) });
  }

  /** Forgets the guest, and returns the tokens to revoke. A check-in may have succeeded without an answer. */
  signOut() {
    const { guest, proposedToken, formerTokens = [] } = this.#saved;
    this.#save({ ...NOBODY, formerTokens: undefined, signedOutAtMs: Date.now() });
    return { paddles: guest ? [guest.token] : [], tokens: formerTokens.concat(proposedToken ?? []) };
  }

  /**
   * Returns whether the phone has signed out since it got a token, which another address has kept.
   * @param {number} sinceMs
   */
  hasSignedOutSince(sinceMs) {
    return sinceMs < (this.#saved.signedOutAtMs ?? 0);
  }

  /**
   * Notes that a server has accepted the stored token.
   * @param {Pick<Me, "name" | "paddle">} me
   */
  confirm({ name, paddle }) {
    this.#refusals = 0;
    const { guest } = this.#saved;
    if (!guest) return;
    this.#accepted = guest.token;
    const instance = this.#servers.event?.instance || guest.instance;
    // An erasure renames the guest just before it ends the stream, so only the first confirmation notes it.
    const erasure = guest.erasure ?? this.#servers.event?.erasure;
    if (guest.name !== name || guest.instance !== instance || guest.erasure !== erasure)
      this.#save({ guest: { ...guest, name, paddle, instance, erasure } });
  }

  /** Returns the stored guest if a server accepts the token. It waits until a server answers. */
  async confirmedGuest() {
    const { token } = this.credentials;
    const found = token && (await this.lookUp(token));
    if (!found || token !== this.credentials.token) return undefined;
    this.confirm(found);
    return this.guest;
  }

  /** Notes that a server has refused the credentials. */
  noteRefusal() {
    const { guest } = this.#saved;
    this.#accepted = "";
    if (!guest) {
      this.setJoinCode("");
    } else if (this.#servers.event?.connected && ++this.#refusals >= REFUSALS_MAX) {
      this.#save({ guest: undefined, refused: { instance: guest.instance, erasure: guest.erasure } });
    }
  }

  /**
   * Checks in, and returns the server's last answer. The stored token makes a repeat the same guest. Another name
   * gets a new token, because a check-in without an answer may have given the stored one to the first name.
   * @param {{name: string, contact?: string, onlyNewName: boolean}} fields
   * @param {string} typedCode
   */
  async checkIn(fields, typedCode) {
    const { proposedToken, proposedName = "" } = this.#saved;
    const token = (nameKey(proposedName) === nameKey(fields.name) && proposedToken) || randomId();
    const joinCode = cleanCode(typedCode) || this.#saved.joinCode || undefined;
    this.#save({ proposedToken: token, proposedName: fields.name, proposedContact: fields.contact });
    const answer = await this.#insist("/bidders", { joinCode, body: { ...fields, token, joinCode } });
    if (answer.status === 401) this.setJoinCode("");
    else if (!isUnanswered(answer.status)) this.#save({ joinCode });
    // Another tab may have signed in with a card meanwhile, and that paddle stays.
    if (answer.body.token && !this.#saved.guest) this.setGuest(answer.body);
    return answer;
  }

  /**
   * Asks for a token in return for a paddle's short code, and returns the server's last answer.
   * @param {number} paddle
   * @param {string} typedCode
   */
  redeem(paddle, typedCode) {
    return this.#insist("/sign-ins", { body: { paddle, shortCode: cleanCode(typedCode), token: randomId() } });
  }

  /**
   * Repeats a request a few times while it gets no answer.
   * @param {string} path
   * @param {import("./http.js").Options} options
   */
  async #insist(path, options) {
    for (let attempt = 1; ; attempt++) {
      const answer = await this.#servers.request(path, options);
      const isFinal = !isUnanswered(answer.status) || answer.body.code === "too-many-attempts";
      if (isFinal || attempt === CHECK_IN_ATTEMPTS) return answer;
      await sleep(backOffMs(attempt - 1, answer.retryMs));
    }
  }

  /** Keeps the paddle's present short code, so that the phone can show it while no server answers. */
  async loadShortCode() {
    const { token } = this.credentials;
    const { body } = await this.#servers.request("/me/short-code", { token });
    if (body.shortCode && token === this.credentials.token) this.#shortCode = body.shortCode;
  }

  /**
   * Returns the guest whom a token belongs to, if any. It waits until a server answers.
   * @param {string} token
   * @returns {Promise<Guest | undefined>}
   */
  async lookUp(token) {
    for (let refusals = 0, failures = 0; refusals < REFUSALS_MAX && /^[\w-]{1,200}$/.test(token);) {
      const { status, body, retryMs } = await this.#servers.request("/me", { token });
      if (status === 200) return { token, paddle: body.paddle, name: body.name };
      if (!isUnanswered(status)) refusals++;
      await sleep(isUnanswered(status) ? backOffMs(failures++, retryMs) : REFUSAL_PAUSE_MS);
    }
    return undefined;
  }

  /** @param {object} changes */
  #save(changes) {
    this.#store.set("session", { ...this.#store.get("session"), ...changes });
    this.reload();
  }
}

/** @param {string} code */
function cleanCode(code) {
  return nameKey(code)
    .replace(/[^a-z\d]/gi, "")
    .toUpperCase();
}
