package org.gavel.node.client;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.SurveyCodec;

/**
 * What an organiser can set for a whole event. The title is in the ledger, and the rest in the {@link EventProfile}.
 *
 * @param goalCents the amount to raise, or 0 for no goal
 * @param locale see {@link EventProfile#locale}
 * @param paddlesOnly see {@link EventProfile#showsPaddlesOnly}
 */
public record EventSettings(
        String title,
        String currency,
        String organisation,
        long goalCents,
        String paymentNote,
        String wifi,
        ContactRequest contact,
        Locale locale,
        boolean paddlesOnly) {
    /** Reads the current settings. */
    public static CompletableFuture<EventSettings> read(AuctionHouse house) {
        return house.ledger().thenCombine(house.currentWebDirectory(), (ledger, directory) -> {
            EventProfile event = directory.event();
            return new EventSettings(
                    ledger.title(),
                    event.get(EventField.CURRENCY),
                    event.get(EventField.ORGANISATION),
                    event.goalCents(),
                    event.get(EventField.PAYMENT_NOTE),
                    event.get(EventField.WIFI),
                    event.contactRequest(),
                    event.locale(),
                    event.showsPaddlesOnly());
        });
    }

    /** Removes the white space around the texts, and gives the note plain line breaks. */
    public EventSettings {
        title = title.strip();
        currency = currency.strip();
        organisation = organisation.strip();
        paymentNote = paymentNote.strip().replace('\t', ' ').replaceAll("\\R", "\n");
        wifi = wifi.strip();
    }

    private List<EventChange.SetField> fields() {
        return List.of(
                new EventChange.SetField(EventField.CURRENCY, currency),
                new EventChange.SetField(EventField.ORGANISATION, organisation),
                EventChange.SetField.goal(goalCents),
                new EventChange.SetField(EventField.PAYMENT_NOTE, paymentNote),
                new EventChange.SetField(EventField.WIFI, wifi),
                EventChange.SetField.contactRequest(contact),
                new EventChange.SetField(EventField.LANGUAGE, locale.toLanguageTag()),
                new EventChange.SetField(EventField.PADDLES_ONLY, paddlesOnly ? "true" : ""));
    }

    /**
     * Checks the settings that differ from earlier ones.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public void check(EventSettings before) {
        if (!title.equals(before.title) && ClusterListing.asTitle(title).isEmpty()) {
            throw new IllegalArgumentException("give the event a title of up to " + SurveyCodec.TITLE_CHARS_MAX
                    + " ordinary characters, such as 'Spring auction'");
        }
        if (currency.isEmpty() && !before.currency.isEmpty() || !SaleTerms.isCurrency(currency)) {
            throw new IllegalArgumentException("the currency must be a sign or a short code, such as € or EUR");
        }
        fields().forEach(EventProfile.NONE::with);
    }

    /**
     * Saves the settings that differ from earlier ones, so that another desk's changes to the rest are kept. A new
     * currency also applies to the sales that have the old one, and is refused once any of them has a bid.
     */
    public CompletableFuture<Void> save(AuctionHouse house, EventSettings before) {
        CompletableFuture<Void> saved = CompletableFuture.runAsync(() -> check(before), Runnable::run);
        if (!currency.equals(before.currency)) {
            saved = saved.thenCompose(done -> CurrencyChange.ofSales(house, before.currency, currency));
        }
        if (!title.equals(before.title)) {
            saved = saved.thenCompose(
                    done -> house.record(new Change.Title(title), "").thenAccept(ledger -> {}));
        }
        for (EventChange.SetField field : fields()) {
            if (!before.fields().contains(field)) {
                saved = saved.thenCompose(done -> house.changeEvent(field));
            }
        }
        return saved;
    }
}
