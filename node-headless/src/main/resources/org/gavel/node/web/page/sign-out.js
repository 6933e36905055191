// Signs the phone out at all of the cluster's addresses. Storage does not cross hosts, so the browser visits each.
import { t } from "./locale.js";
import { formatLink } from "./router.js";

/** @param {Page} page */
const ask = ({ dialog }) =>
  dialog.ask({ title: t("signOut.title"), text: t("signOut.text"), yes: t("signOut.action") });

/**
 * Asks the guest, revokes the token and begins the round of the other addresses.
 * @param {Page} page
 */
export async function signOut(page) {
  if (await ask(page)) await page.router.whileBusy(begin(page));
}

/** @param {Page} page */
async function begin(page) {
  const { servers, revocations } = page;
  const [answering] = await Promise.all([servers.answering(), revocations.add(forget(page))]);
  const home = answering.includes(servers.origin) ? servers.origin : answering[0];
  const via = answering.filter((server) => server !== servers.origin && server !== home);
  if (home && (via.length || home !== servers.origin)) passOn(page, home, via, revocations.tokens);
  else report(page);
}

/**
 * Signs out at this address, and passes the tokens on to the last one, which sees to their revocation. Anybody can write
 * such a link, so the guest is asked unless it comes from one of the cluster's own pages.
 * @param {Page} page
 * @param {Link} link
 */
export async function continueSignOut(page, { home = "", via = "", revoke = "" }) {
  const { servers, revocations } = page;
  await servers.choose();
  const own = [...servers.listed, ...(servers.event?.earlierServers ?? [])];
  if (!own.some((server) => document.referrer === server + "/") && !(await ask(page))) return;
  const tokens = [...revoke.split(",").filter((token) => /^[\w-]{1,200}$/.test(token)), ...forget(page)];
  if (home !== servers.origin && servers.listed.includes(home)) {
    const rest = via.split(",").filter((server) => servers.listed.includes(server));
    return passOn(page, home, rest, tokens);
  }
  await revocations.add(tokens);
  report(page);
}

/**
 * Removes what this address has stored about the guest, and returns the tokens among it.
 * @param {Page} page
 */
function forget({ session, outbox, router }) {
  outbox.clear();
  const tokens = session.signOut();
  router.go({}, true);
  return tokens;
}

/**
 * @param {Page} page
 * @param {string} home
 * @param {string[]} via
 * @param {string[]} tokens
 */
function passOn({ session, language }, home, [next = home, ...via], tokens) {
  const { joinCode: join } = session.credentials;
  const link = { signOut: "1", home, via: via.join(), revoke: tokens.join(), join, lang: language.choice };
  // The page sends no referrer otherwise, and no other site can send this one.
  document.head.append(Object.assign(document.createElement("meta"), { name: "referrer", content: "origin" }));
  location.replace(`${next}/${formatLink(link)}`);
}

/**
 * A sign-out without confirmation has a notice instead, for as long as that lasts.
 * @param {Page} page
 */
function report({ revocations, messages }) {
  if (!revocations.isUnconfirmed) messages.add({ tone: "good", title: t("signOut.done") });
}
