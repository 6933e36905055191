import { t } from "./locale.js";

/**
 * Asks the guest, and revokes all tokens of the paddle. Storage does not cross hosts, so the page cannot know which of
 * them the phone has kept at other addresses.
 * @param {Page} page
 */
export async function signOut({ dialog, session, outbox, router, revocations, messages }) {
  if (!(await dialog.ask({ title: t("signOut.title"), text: t("signOut.text"), yes: t("signOut.action") }))) return;
  outbox.clear();
  const attempt = revocations.add(session.signOut());
  router.go({}, true);
  await router.whileBusy(attempt);
  // A sign-out without confirmation has a notice instead, for as long as that lasts.
  if (revocations.isEmpty) messages.add({ tone: "good", title: t("signOut.done") });
}
