// Connects the parts of the page to each other and to the browser.
import { Connection } from "./connection.js";
import { Descriptions } from "./descriptions.js";
import { Dialog } from "./dialog.js";
import { startHandover } from "./handover.js";
import { Language } from "./language.js";
import { Messages } from "./messages.js";
import { News } from "./news.js";
import { Outbox } from "./outbox.js";
import { Revocations } from "./revocations.js";
import { parseLink, Router } from "./router.js";
import { Sales } from "./sales.js";
import { Screen } from "./screen.js";
import { Servers } from "./servers.js";
import { Session } from "./session.js";
import { signIn } from "./sign-in.js";
import { Store } from "./store.js";
import { Touch } from "./touch.js";

const TICK_MS = 250;
/** Changes that arrive within this time of a rendering are shown together. */
const RENDER_GAP_MS = 100;

let timer = 0;
let renderedAtMs = 0;

// An index that was cached before version 0.6 lacks parts that these scripts need. A reload replaces it.
if (!document.getElementById("language")) location.reload();

const store = new Store(() => localStorage);
const page = /** @type {Page} */ ({ render });
page.servers = new Servers(location.origin, store);
page.session = new Session(store, page.servers, changeGuest);
page.revocations = new Revocations(store, page.servers);
page.sales = new Sales(() => performance.now());
page.descriptions = new Descriptions(page);
page.connection = new Connection(page, () => renderIn(renderedAtMs + RENDER_GAP_MS - performance.now()));
page.outbox = new Outbox(store, page, (bid, answer) => page.messages.report(bid, answer));
page.touch = new Touch();
page.dialog = new Dialog(page.touch);
page.router = new Router(render, (link) => signIn(page, link));
page.news = new News(store, page, parseLink(location.hash).read);
page.messages = new Messages(page);
page.language = new Language(store, page);
const screen = new Screen(page);

function render() {
  renderedAtMs = performance.now();
  if (!document.hidden) renderIn(TICK_MS);
  page.language.update();
  page.messages.render();
  screen.render();
  page.dialog.render();
  const { sale, lot } = page.router.route;
  page.connection.setOpenLot(lot ? page.sales.find(sale, lot) : undefined);
}

/** @param {number} delayMs */
function renderIn(delayMs) {
  clearTimeout(timer);
  timer = setTimeout(render, delayMs);
}

/** @param {boolean} hasLeft */
function changeGuest(hasLeft) {
  if (hasLeft) {
    page.dialog.cancel();
    screen.clear();
    page.news.forget();
  }
  page.sales.setMe(undefined);
  page.news.items = [];
  page.messages.clear();
  wake();
}

/** A phone that has slept keeps a dead stream without any event, so the page starts a new one. */
function wake() {
  if (document.hidden) return page.connection.stop();
  page.connection.restart();
  readStore();
  renderIn(0);
}

function readStore() {
  page.session.reload();
  page.news.reload();
  page.outbox.resume();
  page.revocations.resume();
}

page.language.update().then(() => {
  document.addEventListener("visibilitychange", wake);
  addEventListener("pageshow", (event) => event.persisted && wake());
  addEventListener("pagehide", () => page.connection.stop());
  addEventListener("online", wake);
  addEventListener("storage", readStore);
  page.router.start();
  wake();
  startHandover(page, document.documentElement.dataset.version ?? "");
});
