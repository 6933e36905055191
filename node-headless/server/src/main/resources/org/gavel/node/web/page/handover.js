import { sleep } from "./http.js";
import { formatLink } from "./router.js";

const CHECK_EVERY_MS = 400;
/** A needless move costs little, because the token stays at both addresses. */
const PROBE_TIMEOUT_MS = 1500;
const PROBE_PAUSE_MS = 2000;

/**
 * Replaces the page when its own server is dead or has another version. Storage does not cross hosts, so without the
 * move a reload would fail and the projector's new QR code would not know the guest.
 * @param {Page} page
 * @param {string} version the version of this page
 */
export async function startHandover(
  { servers, connection, messages, news, session, outbox, revocations, router, dialog, touch, language },
  version,
) {
  const isIdle = () =>
    !document.hidden &&
    !touch.isRecent &&
    !messages.isRecent &&
    !dialog.isOpen &&
    !router.isBusy &&
    outbox.isEmpty &&
    revocations.isEmpty &&
    ![...document.querySelectorAll("input")].some((input) => input.form && input.offsetParent && input.value);
  const link = () => {
    const { token, joinCode } = session.credentials;
    const guest = { ...session.link, moved: token && "1", read: news.link };
    return formatLink({ ...router.route, ...guest, join: joinCode, lang: language.choice });
  };

  for (;;) {
    await sleep(CHECK_EVERY_MS);
    if (!isIdle()) continue;
    const isHeard = servers.current === servers.origin && !connection.isQuiet;
    const own = isHeard ? servers.event : await servers.probe(servers.origin, PROBE_TIMEOUT_MS);
    if (!own) {
      // The page's own server gets a second chance, at a moment when another one proves that the network works.
      const living = await servers.survey(PROBE_TIMEOUT_MS);
      if (living.length && !living.includes(servers.origin) && isIdle()) location.replace(`${living[0]}/${link()}`);
    } else if (own.version !== version && history.state?.reloadedFor !== own.version && isIdle()) {
      history.replaceState({ reloadedFor: own.version }, "", session.isDurable ? location.href : link());
      location.reload();
    }
    if (!isHeard) await sleep(PROBE_PAUSE_MS);
  }
}
