package org.gavel.node.tools.recording;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;

/** Completes the events of earlier versions, which named a log entry and its bid only in their sentences. */
public final class EarlierEvents {
    private static final Set<TraceKind> STEPS = Set.of(
            TraceKind.SUBMIT_RECEIVED,
            TraceKind.APPEND_SENT,
            TraceKind.APPEND_RECEIVED,
            TraceKind.HELD_SENT,
            TraceKind.HELD_RECEIVED,
            TraceKind.DELIVERED_SENT);
    /** A bidder's name may come before the entry of a submit, and after that of a delivery. */
    private static final Pattern STEP = Pattern.compile("(?:delivers |.*)entry (\\d{1,18})\\b");

    private static final Pattern COMMIT = Pattern.compile("committed entry (?<index>\\d{1,18})"
            + "(?: \\(bid of (?<bid>\\d{1,14}\\.\\d\\d) (?<result>\\w+)\\))?"
            + "(?:; (?<name>.*) (?:is winning at|leads with) (?<price>\\d{1,14}\\.\\d\\d)$)?");

    private EarlierEvents() {}

    /** Returns the event with its {@link TraceEvent#entry}, if its sentence names one. */
    public static TraceEvent completed(TraceEvent event) {
        if (event.entry() != null) {
            return event;
        }
        Matcher step = STEP.matcher(event.sentence());
        if (STEPS.contains(event.type()) && step.lookingAt()) {
            return event.about(Long.parseLong(step.group(1)));
        }
        Matcher commit = COMMIT.matcher(event.sentence());
        return event.is(TraceKind.COMMITTED) && commit.lookingAt() ? event.about(entry(commit)) : event;
    }

    private static TraceEvent.Entry entry(Matcher commit) {
        return new TraceEvent.Entry(
                Long.parseLong(commit.group("index")),
                commit.group("bid") == null
                        ? null
                        : new TraceEvent.Entry.Bid(
                                cents(commit.group("bid")),
                                commit.group("result").equals("accepted")),
                commit.group("name") == null
                        ? null
                        : new TraceEvent.Entry.HighBid(commit.group("name"), cents(commit.group("price"))));
    }

    private static long cents(String amount) {
        return Long.parseLong(amount.replace(".", ""));
    }
}
