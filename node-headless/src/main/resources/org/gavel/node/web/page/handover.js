import { formatLink } from "./router.js";

const CHECK_EVERY_MS = 4000;
/** A server that is merely restarting comes back within this many checks. */
const MISSES_MAX = 4;

/**
 * Replaces the page when its own server is dead or has another version. Storage does not cross hosts, so without the
 * move a reload would fail and the projector's new QR code would not know the guest.
 * @param {Page} page
 * @param {string} version the version of this page
 */
export function startHandover({ servers, session, outbox, router, dialog, touch }, version) {
  const isIdle = () =>
    !document.hidden &&
    !touch.isRecent &&
    !dialog.isOpen &&
    !router.isSigningIn &&
    !outbox.bids.length &&
    ![...document.querySelectorAll("input")].some((input) => input.offsetParent && input.value);
  const link = () => formatLink({ ...router.route, token: session.guest?.token, join: session.credentials.joinCode });
  let misses = 0;

  setInterval(async () => {
    if (document.hidden) return;
    const own = servers.current === servers.origin ? servers.event : await servers.probe(servers.origin);
    misses = own ? 0 : misses + 1;
    if (own && own.version !== version && history.state?.reloadedFor !== own.version && isIdle()) {
      history.replaceState({ reloadedFor: own.version }, "", session.isDurable ? location.href : link());
      location.reload();
    } else if (misses > MISSES_MAX && isIdle()) {
      const [target] = await servers.living();
      if (target && target !== servers.origin && isIdle()) location.replace(`${target}/${link()}`);
    }
  }, CHECK_EVERY_MS);
}
