package org.gavel.node.event;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.protocol.text.PlainText;

/**
 * Describes a backup that has been restored.
 *
 * @param name the name of the new event
 */
public record RestoredBackup(String name, Instant savedAt, List<RestorableEvent.OpenSale> openSales) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMMM uuuu 'at' HH:mm", Locale.ENGLISH);

    /** Says how old the backup is, and what follows from that. */
    public String sentence() {
        return "The backup was saved on " + TIME.format(savedAt.atZone(ZoneId.systemDefault()))
                + ". Enter later bids, charges and payments again. Guests who came later check in again, and get"
                + " much higher numbers, so that none is used twice. Save a new backup now.";
    }

    /**
     * Says of each sale and single auction that is in a break how to resume it.
     *
     * @param ofSale gives the advice for a sale's ID
     * @param ofItem gives the advice for a single auction's ID
     */
    public Stream<String> saleSentences(UnaryOperator<String> ofSale, UnaryOperator<String> ofItem) {
        return openSales.stream()
                .filter(RestorableEvent.OpenSale::paused)
                .map(sale -> "'" + PlainText.line(sale.title()) + "' is in a break. Once the guests are connected, "
                        + (sale.isSale() ? ofSale : ofItem).apply(sale.id()));
    }
}
