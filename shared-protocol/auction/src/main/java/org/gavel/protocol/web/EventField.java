package org.gavel.protocol.web;

import java.util.Optional;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Worded;

/** A text that all computers of an event share. It is empty until somebody sets it. */
public enum EventField implements Worded {
    /** The currency of new sales. */
    CURRENCY(SaleTerms.CURRENCY_CHARS_MAX),
    /** The name of the Wi-Fi network that guests join. */
    WIFI(64),
    /** The web address on the cards and posters that were saved last. */
    PRINTED_URL(WebAddress.URL_CHARS_MAX),
    /** A web address at which a phone has opened the page. */
    PHONE_URL(WebAddress.URL_CHARS_MAX),
    /** The name of the club or school, which heads the bills. */
    ORGANISATION(100),
    /** How guests can pay; see {@link PaymentNote}. It is the only field that may have several lines. */
    PAYMENT_NOTE(600),
    /** The amount that the event hopes to raise, in cents. */
    GOAL(18),
    /** The word of a {@link ContactRequest}. */
    CONTACT(16),
    /** It is {@code true} while no new guest may check in. */
    CHECK_IN_CLOSED(4),
    /** Identifies the state of the bills when the app last saved the results. */
    RESULTS_SAVED(32),
    /** The names of the computers that were removed while they were off, one on each line. They kept their copies. */
    REMOVED_WHILE_OFF(1_000),
    /** The guests' language and region, as a tag such as {@code de-CH}. Without it, they are English. */
    LANGUAGE(7),
    /** It is {@code true} if the projector shows the winners' paddles without names and prices. */
    PADDLES_ONLY(4);

    private final int charsMax;

    EventField(int charsMax) {
        this.charsMax = charsMax;
    }

    public int charsMax() {
        return charsMax;
    }

    /** Returns why the field cannot have this value, or an empty result if it can. */
    public Optional<String> complaint(String value) {
        String name = "the " + word().replace('_', ' ');
        if (value.length() > charsMax) {
            return Optional.of(name + " has " + value.length() + " characters; shorten it to " + charsMax);
        }
        boolean isValid = value.isEmpty()
                || switch (this) {
                    case CURRENCY, WIFI, PRINTED_URL, PHONE_URL, RESULTS_SAVED, REMOVED_WHILE_OFF -> true;
                    case ORGANISATION -> value.chars().noneMatch(Character::isISOControl);
                    case PAYMENT_NOTE -> value.chars().noneMatch(c -> c != '\n' && Character.isISOControl(c));
                    case GOAL -> value.matches("[1-9][0-9]*");
                    case CONTACT -> Worded.find(ContactRequest.class, value).isPresent();
                    case LANGUAGE -> value.matches("[a-z]{2,3}(-[A-Z]{2}|-[0-9]{3})?");
                    case CHECK_IN_CLOSED, PADDLES_ONLY -> value.equals("true");
                };
        return isValid
                ? Optional.empty()
                : Optional.of(name + " cannot be '" + PlainText.line(value) + "'; give another value");
    }
}
