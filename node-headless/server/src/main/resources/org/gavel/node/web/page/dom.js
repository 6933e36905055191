// Builds and updates elements. Text only ever becomes text nodes.
import { isAmount, splitVerbatim } from "./text.js";

/** @type {WeakMap<Element, string>} The text that each element was given. A translator may have replaced it since. */
const written = new WeakMap();

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {string} id */
export const inputById = (id) => /** @type {HTMLInputElement} */ (byId(id));

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {(Node | string)[]} children
 */
export function element(tag, className = "", ...children) {
  const created = document.createElement(tag);
  if (className) created.className = className;
  created.append(...children.map((child) => (typeof child === "string" ? content(child) : child)));
  return created;
}

/**
 * Protects the verbatim parts of a text from translation. One element holds all parts, because a flex container would
 * otherwise make a column of each.
 * @param {string} text
 * @returns {HTMLElement | string}
 */
function content(text) {
  const parts = splitVerbatim(text);
  if (parts.length === 1) return text;
  const nodes = parts.map((part, index) => {
    if (index % 2 === 0) return part;
    const kept = element("span", "", part);
    kept.setAttribute("translate", "no");
    if (isAmount(part, text)) kept.className = `amount up-to-${Math.ceil(part.length / 4) * 4}`;
    return kept;
  });
  return element("span", "parts", ...nodes.filter(Boolean));
}

/**
 * Sets an element's text, and hides the element if there is none. It returns whether the text has changed.
 * @param {HTMLElement} target
 * @param {string | false | undefined} text
 */
export function setText(target, text) {
  const wanted = text || "";
  const hasChanged = written.get(target) !== wanted;
  if (hasChanged) target.replaceChildren(content(wanted));
  written.set(target, wanted);
  show(target, text);
  return hasChanged;
}

/**
 * @param {HTMLElement} target
 * @param {unknown} isShown
 */
export function show(target, isShown) {
  target.toggleAttribute("hidden", !isShown);
}

/**
 * @param {Element} target
 * @param {string} name
 * @param {string | boolean} value
 */
export function setAttribute(target, name, value) {
  if (target.getAttribute(name) !== String(value)) target.setAttribute(name, String(value));
}

/**
 * Makes these the parent's children. Those that stay in order are not touched, and keep the focus.
 * @param {Element} parent
 * @param {Element[]} children
 */
export function setChildren(parent, children) {
  const wanted = new Set(children);
  for (const child of [...parent.children]) if (!wanted.has(child)) child.remove();
  let next = parent.firstElementChild;
  for (const child of children) {
    if (child === next) next = next.nextElementSibling;
    else parent.insertBefore(child, next);
  }
}
