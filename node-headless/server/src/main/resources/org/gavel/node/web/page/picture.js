import { element } from "./dom.js";

/** A server may get a picture a little later than its ID. */
const RETRY_MS = 10_000;

/** Shows a lot's picture, or a placeholder while there is none. */
export class Picture {
  element = element("span", "picture");
  #id = "";
  #retryAtMs = Infinity;
  #server = "";
  #isLoaded = false;
  #size;

  /** @param {"small" | "large"} size */
  constructor(size) {
    this.#size = size;
  }

  /** @param {string} server */
  render(server, id = "", description = "") {
    const isStuck = !this.#isLoaded && (server !== this.#server || performance.now() > this.#retryAtMs);
    if (id === this.#id && !isStuck) return;
    this.#id = id;
    this.#server = server;
    this.#retryAtMs = Infinity;
    this.#isLoaded = false;
    this.element.replaceChildren();
    if (!id) return;
    const image = Object.assign(element("img"), { alt: description, loading: "lazy" });
    image.onload = () => {
      image.className = "loaded";
      this.#isLoaded ||= image.parentNode === this.element;
    };
    image.onerror = () => (this.#retryAtMs = performance.now() + RETRY_MS);
    image.src = `${server}/api/v1/pictures/${encodeURIComponent(id)}/${this.#size}`;
    this.element.append(image);
  }
}
