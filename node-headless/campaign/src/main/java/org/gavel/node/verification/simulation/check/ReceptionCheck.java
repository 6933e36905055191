package org.gavel.node.verification.simulation.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.node.verification.simulation.ReceptionObserver;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebGuest;

/**
 * Checks that nobody new checks in while check-in is closed, that contact details stay with their paddle, and that a
 * short code signs in only its own paddle, and only until it is renewed.
 */
class ReceptionCheck implements ReceptionObserver {
    static final String CLOSED_CHECK_IN = "closed-check-in";
    static final String OWN_SECRETS = "own-contact-and-code";

    private final Consumer<Violation> violations;
    /** The tokens that were first sent while check-in was certainly closed, as it has been since. */
    private final Set<String> tooLate = new HashSet<>();

    private final Map<String, GuestContact> contactsByToken = new HashMap<>();
    private final Map<Integer, Set<GuestContact>> contactsByPaddle = new HashMap<>();
    private final Map<Integer, Set<ShortCode>> shown = new HashMap<>();
    private final Set<Integer> everRenewed = new HashSet<>();
    private final Set<ShortCode> revoked = new HashSet<>();
    private int openingsInDoubt;
    private boolean openedSinceClosing;
    private boolean isCertainlyClosed;

    ReceptionCheck(Consumer<Violation> violations) {
        this.violations = violations;
    }

    private void require(boolean holds, String invariant, String otherwise) {
        if (!holds) {
            violations.accept(new Violation(invariant, otherwise));
        }
    }

    /** The desk has one change in flight at a time, besides those that it has given up on. */
    @Override
    public void onCheckInChangeAsked(boolean closed) {
        openedSinceClosing = !closed || openingsInDoubt > 0;
        if (!closed) {
            openingsInDoubt++;
            isCertainlyClosed = false;
            tooLate.clear();
        }
    }

    @Override
    public void onCheckInChangeAnswered(boolean closed, boolean done) {
        openingsInDoubt -= closed ? 0 : 1;
        isCertainlyClosed |= closed && done && !openedSinceClosing;
    }

    @Override
    public void onCheckInAsked(String token, GuestContact contact) {
        if (contactsByToken.put(token, contact) == null && isCertainlyClosed) {
            tooLate.add(token);
        }
    }

    @Override
    public void onCheckIn(String token, WebGuest guest) {
        require(!tooLate.contains(token), CLOSED_CHECK_IN, guest + " checked in while check-in was closed");
        onContactAsked(guest.paddle(), contactsByToken.getOrDefault(token, GuestContact.NONE));
    }

    @Override
    public void onRepeatRefused(String token) {
        require(false, CLOSED_CHECK_IN, "the repeat of a check-in that had succeeded was refused");
    }

    @Override
    public void onContactAsked(int paddle, GuestContact contact) {
        contactsByPaddle.computeIfAbsent(paddle, any -> new HashSet<>()).add(contact);
    }

    /** The answer may be out of date, and may have a paddle whose check-in has not been answered yet. */
    @Override
    public void onContacts(GuestContacts contacts) {
        contacts.byPaddle()
                .forEach((paddle, contact) -> require(
                        contactsByPaddle.containsKey(paddle)
                                ? contactsByPaddle.get(paddle).contains(contact)
                                : contactsByToken.containsValue(contact),
                        OWN_SECRETS,
                        "paddle " + paddle + " has contact details that were never given for it"));
    }

    @Override
    public void onShortCode(int paddle, ShortCode code) {
        Set<ShortCode> codes = shown.computeIfAbsent(paddle, any -> new HashSet<>());
        codes.add(code);
        require(
                codes.size() == 1 || everRenewed.contains(paddle),
                OWN_SECRETS,
                "the short code of paddle " + paddle + " changed without a renewal");
    }

    @Override
    public Runnable onRenewalAsked(int paddle) {
        everRenewed.add(paddle);
        Set<ShortCode> earlier = Set.copyOf(shown.getOrDefault(paddle, Set.of()));
        return () -> revoked.addAll(earlier);
    }

    @Override
    public Consumer<WebGuest> onSignInAsked(int paddle, ShortCode code) {
        boolean mayBeValid = shown.getOrDefault(paddle, Set.of()).contains(code) && !revoked.contains(code);
        return guest -> require(
                mayBeValid && guest.paddle() == paddle,
                OWN_SECRETS,
                "a code that is not paddle " + paddle + "'s present one signed in paddle " + guest.paddle());
    }
}
