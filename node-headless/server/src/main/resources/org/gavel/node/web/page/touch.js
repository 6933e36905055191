/** The second tap of a double tap comes within this time. */
const DOUBLE_TAP_MS = 500;
const REST_MS = 2500;

/** Knows what the guest's fingers are doing, so that nothing moves or is bought under them. */
export class Touch {
  /** When the latest tap or key press began. */
  pressedAtMs = 0;
  #activeAtMs = -Infinity;
  #heldUntilMs = 0;
  #isDown = false;

  constructor() {
    for (const type of ["pointerdown", "keydown", "touchstart", "touchend", "touchcancel", "scroll"]) {
      const note = (/** @type {Event} */ event) => {
        this.#activeAtMs = performance.now();
        if (type.endsWith("down")) this.pressedAtMs = this.#activeAtMs;
        if ("touches" in event) this.#isDown = /** @type {TouchEvent} */ (event).touches.length > 0;
      };
      addEventListener(type, note, { capture: true, passive: true });
    }
    // A screen reader clicks without a press, and must not inherit the time of an earlier one.
    addEventListener("click", () => (this.pressedAtMs = Infinity));
  }

  get isRecent() {
    return this.#isDown || performance.now() - this.#activeAtMs < REST_MS;
  }

  /** Whether a tap would be the second half of a double tap. */
  get isHeld() {
    return performance.now() < this.#heldUntilMs;
  }

  hold() {
    this.#heldUntilMs = performance.now() + DOUBLE_TAP_MS;
  }
}
