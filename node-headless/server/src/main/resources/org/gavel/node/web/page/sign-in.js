// Signs a guest in who already has a paddle.
import { t } from "./locale.js";
import { formatLink } from "./router.js";

/**
 * Signs in with the secrets of a link, such as that of a paddle card.
 * @param {Page} page
 * @param {Link} link
 */
export async function signIn(page, link) {
  const { session, messages, revocations } = page;
  const { join, token } = link;
  if (join) session.setJoinCode(join);
  if (link.home) return continueSearch(page, link);
  if (link.missing) session.failedSearch = { name: link.name ?? "" };
  if (!token || token === session.credentials.token) return;
  const isCard = !link.since && !link.moved;
  const sinceMs = isCard ? Date.now() : Number(link.since) || 0;
  if (!isCard && session.hasSignedOutSince(sinceMs)) {
    if (!link.moved) session.failedSearch = { name: link.name ?? "" };
    return revocations.add({ tokens: [token] });
  }
  const guest = await session.lookUp(token);
  if (guest) await adopt(page, { ...guest, sinceMs }, !!link.moved);
  else if (isCard) messages.add({ tone: "bad", title: t("signIn.invalidCard"), text: t("signIn.invalidCardText") });
  // The marks that the page has brought along were removed with the guest whom this address had stored.
  if (guest && link.read) page.news.addMarks(link.read);
}

/**
 * Makes the phone this guest's, and asks first if it has another paddle that still works.
 * @param {Page} page
 * @param {Guest} guest
 * @param {boolean} moved whether the link claims that this phone has just used the token at another address
 */
export async function adopt({ session, dialog, messages }, guest, moved = false) {
  const before = await session.confirmedGuest();
  const declined = before && before.paddle !== guest.paddle && !(await dialog.ask(question(before, guest, moved)));
  const kept = declined && session.guest;
  if (!kept) session.setGuest(guest);
  else if (moved) session.setAside(guest.token);
  messages.add({ tone: "good", title: t("signIn.done", { paddle: who(kept || guest) }) });
}

/** @param {Guest} guest */
const who = ({ paddle, name }) => (name ? `${paddle} (${name})` : paddle);

/**
 * Anybody can write a link, so even one that claims to come from the guest's own page needs the guest's consent.
 * @param {Guest} stored
 * @param {Guest} arriving
 * @param {boolean} moved
 */
function question(stored, arriving, moved) {
  return moved
    ? {
        title: t("signIn.two"),
        text: t("signIn.twoText", { arriving: who(arriving), stored: who(stored) }),
        yes: t("signIn.keep", { paddle: arriving.paddle }),
      }
    : {
        title: t("signIn.switchTitle", { paddle: who(arriving) }),
        text: t("signIn.switchText", { paddle: who(stored) }),
        yes: t("signIn.switch"),
      };
}

/**
 * Looks for the guest's token at the other servers. Storage does not cross hosts, so the browser has to visit each.
 * @param {Page} page
 * @param {string} name the name that the guest has typed, if it is in use
 */
export async function searchForPaddle(page, name) {
  const { servers, session, router } = page;
  await servers.choose();
  const living = await servers.survey();
  const home = living.includes(servers.origin) ? servers.origin : (living[0] ?? servers.origin);
  const [next, ...via] = living.filter((server) => server !== servers.origin);
  const link = { ...router.route, view: "", join: session.credentials.joinCode, lang: page.language.choice };
  if (next) visit(next, { ...link, home, via: via.join(), name });
  else session.failedSearch = { name };
}

/**
 * Takes this server's token home, or passes the search on. Anybody can write such a link, so the browser only ever
 * goes to a server that the cluster lists.
 * @param {Page} page
 * @param {Link} link
 */
async function continueSearch({ servers, session, router }, { home = "", via = "", name, join, lang }) {
  router.isPassing = true;
  await servers.choose();
  router.isPassing = servers.listed.includes(home);
  if (!router.isPassing) return;
  const guest = await session.confirmedGuest();
  const [next, ...rest] = via.split(",").filter((server) => servers.listed.includes(server));
  const link = { ...router.route, join, lang };
  if (guest) visit(home, { ...link, ...session.link, name });
  else if (next) visit(next, { ...link, home, via: rest.join(), name });
  else visit(home, { ...link, missing: "1", name });
}

/**
 * @param {string} server
 * @param {Link} link
 */
function visit(server, link) {
  location.replace(`${server}/${formatLink(link)}`);
}
