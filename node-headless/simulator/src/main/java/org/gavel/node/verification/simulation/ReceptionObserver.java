package org.gavel.node.verification.simulation;

import java.util.function.Consumer;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebGuest;

/** Receives the requests and answers of a {@link SimulatedReception}. It is registered like any other observer. */
public interface ReceptionObserver extends OperationObserver {
    /** A clerk asks to close or open check-in. Until it is answered, it may take effect at any time, or never. */
    void onCheckInChangeAsked(boolean closed);

    /** The ring has made that change, or has refused it. */
    void onCheckInChangeAnswered(boolean closed, boolean done);

    /** A web node begins one attempt of a check-in. */
    void onCheckInAsked(String token, GuestContact contact);

    /** The ring has refused an attempt that began after this token had been admitted. */
    void onRepeatRefused(String token);

    /** A clerk asks to change a paddle's contact details. */
    void onContactAsked(int paddle, GuestContact contact);

    /** A clerk has read all contact details. */
    void onContacts(GuestContacts contacts);

    /** A phone or a clerk has been shown a paddle's short code. */
    void onShortCode(int paddle, ShortCode code);

    /** A clerk asks to renew a paddle's short code. The result is run when the ring has done so. */
    Runnable onRenewalAsked(int paddle);

    /** A phone sends a short code with a new token. The result is given the guest, if the phone is signed in. */
    Consumer<WebGuest> onSignInAsked(int paddle, ShortCode code);
}
