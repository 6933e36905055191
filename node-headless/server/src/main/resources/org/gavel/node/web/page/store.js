/** Keeps values in the browser's storage, or in memory where that is forbidden or full. */
export class Store {
  #unsaved = new Map();
  #area;

  /** @param {() => Storage} area */
  constructor(area) {
    this.#area = area;
  }

  get isDurable() {
    return this.#unsaved.size === 0;
  }

  /** @param {string} key */
  get(key) {
    try {
      return this.#unsaved.get(key) ?? JSON.parse(this.#area().getItem("gavel." + key) ?? "null");
    } catch {
      return null;
    }
  }

  /**
   * @param {string} key
   * @param {object} value
   */
  set(key, value) {
    try {
      this.#area().setItem("gavel." + key, JSON.stringify(value));
      this.#unsaved.delete(key);
    } catch {
      this.#unsaved.set(key, value);
    }
  }
}
