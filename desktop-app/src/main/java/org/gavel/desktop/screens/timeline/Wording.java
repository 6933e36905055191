package org.gavel.desktop.screens.timeline;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.desktop.model.Sentences;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.ElectionRecord.Discard;

/** Puts entries into words, with names in place of node IDs and amounts in the auction's currency. */
final class Wording {
    private final Map<Uid, String> names = new TreeMap<>();
    private final Map<Long, MoneyFormat> currencies = new HashMap<>();
    /** The sentences by entry number. The log's filter reads all of them for each key that is typed. */
    private final Map<Long, String> sentences = new HashMap<>();

    private int version;

    /** Learns a node's name, and returns whether it is new. */
    boolean name(Uid node, String name) {
        return changed(!name.equals(names.put(node, name)));
    }

    /** Learns an auction's currency, and returns whether it is new. */
    boolean currency(long group, MoneyFormat money) {
        return changed(!money.equals(currencies.put(group, money)));
    }

    private boolean changed(boolean isChanged) {
        if (isChanged) {
            sentences.clear();
            version++;
        }
        return isChanged;
    }

    /** Returns a number that changes whenever a sentence may have changed. */
    int version() {
        return version;
    }

    void clear() {
        names.clear();
        currencies.clear();
        sentences.clear();
    }

    String name(Uid node) {
        String name = names.get(node);
        return name == null ? node.shortForm() : name;
    }

    MoneyFormat money(long group) {
        return currencies.getOrDefault(group, MoneyFormat.PLAIN);
    }

    /** Returns the name of the node or client at which the entry happened. */
    String place(TimelineEntry entry) {
        return entry.isClient() ? entry.client() : name(entry.event().node());
    }

    /** Returns the sentence as it was traced, with names. */
    String traced(TimelineEntry entry) {
        return Sentences.withNames(entry.event().sentence(), names);
    }

    String sentence(TimelineEntry entry) {
        if (entry.election() != null) {
            return entry.election().sentence();
        }
        if (sentences.size() > 2 * EventOrder.ENTRIES_MAX) {
            sentences.clear();
        }
        return sentences.computeIfAbsent(entry.number(), number -> compose(entry));
    }

    /** Returns the entry as one line, such as "14:03:07.250 amber election: Sent its ID c8d0 to delta.". */
    String line(TimelineEntry entry) {
        return TimeOfDay.of(entry.atMs()) + " " + place(entry) + " "
                + entry.event().protocol() + ": " + sentence(entry);
    }

    /** Tokens keep their IDs, because the IDs are what the nodes compare. */
    private String compose(TimelineEntry entry) {
        TraceEvent event = entry.event();
        if (event.is(TraceKind.SUSPECTED) && event.isShutdownNotice()) {
            return "Learned that " + name(event.subject()) + " is shutting down.";
        }
        if (Way.of(event) == Way.TOKEN && !event.subject().isNobody()) {
            String id = event.subject().shortForm();
            String peer = name(event.peer());
            if (event.isSending()) {
                return (event.subject().equals(event.node()) ? "Sent its ID " : "Passed on ") + id + " to " + peer
                        + ".";
            }
            if (event.is(TraceKind.TOKEN_PASSED)) {
                return "Received " + id + " from " + peer + ".";
            }
            if (event.isDiscard(Discard.OWN_ID_HIGHER)) {
                return "Discarded " + id + " from " + peer + ": its own ID, "
                        + event.node().shortForm() + ", is higher.";
            }
        }
        String text = Sentences.isCommit(event) && event.entry() != null
                ? TracedCommit.of(event).sentence(event.entry().index(), money(event.group())::format)
                : traced(entry);
        if (text.isEmpty()) {
            return text;
        }
        boolean beginsWithName = names.values().stream().anyMatch(text::startsWith);
        return (beginsWithName ? text : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1)) + ".";
    }
}
