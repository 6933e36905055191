package org.gavel.desktop.screens.timeline;

import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * One line of the log, and possibly one mark in the diagram.
 *
 * @param number identifies the entry; it says nothing about the order
 * @param atMs the event's time, corrected so that no receipt precedes its sending
 * @param client the name of the client at which the event happened, or empty for a node's event
 * @param election the election that this entry summarises, or null
 */
record TimelineEntry(long number, long atMs, TraceEvent event, String client, Election election) {
    /** The protocol of entries that the app concludes, such as crashes. No node traces them. */
    static final String CONCLUDED = "node";

    static TimelineEntry of(long number, TraceEvent event, String client) {
        return new TimelineEntry(number, event.atMs(), event, client, null);
    }

    /** Creates the summary of an election. */
    static TimelineEntry of(Election election) {
        ElectionAccount account = election.account();
        TraceEvent event = TraceEvent.of(
                election.atMs(),
                account.leader(),
                TraceProtocol.ELECTION.word(),
                TraceKind.RESULT.word(),
                account.group(),
                Uid.NOBODY,
                election.sentence());
        return new TimelineEntry(numberOf(event), event.atMs(), event, "", election);
    }

    /** Creates an entry that the app concludes about a node. */
    static TimelineEntry concluded(long atMs, Uid node, TraceKind kind, String sentence) {
        TraceEvent event = TraceEvent.of(atMs, node, CONCLUDED, kind.word(), Links.NODE_GROUP, node, sentence);
        return TimelineEntry.of(numberOf(event), event, "");
    }

    /** Creates an entry for an end of a message that only an election's list has. */
    static TimelineEntry listed(TraceEvent event) {
        return TimelineEntry.of(numberOf(event), event, "");
    }

    /** Derived entries are created again and again, so their negative number follows from their content. */
    private static long numberOf(TraceEvent event) {
        return Long.MIN_VALUE
                | event.atMs() << Short.SIZE
                        ^ event.node().value()
                        ^ event.group()
                        ^ event.message() << Integer.SIZE
                        ^ event.kind().hashCode();
    }

    TimelineEntry at(long correctedMs) {
        return correctedMs == atMs ? this : new TimelineEntry(number, correctedMs, event, client, election);
    }

    /** Returns whether the entry's node goes down. */
    boolean isEnd() {
        return event.protocol().equals(CONCLUDED) && !is(TraceKind.RESTARTED);
    }

    /** Returns whether the entry's own node starts. A failure detector's "restarted" is about another node. */
    boolean isStart() {
        return is(TraceKind.START)
                || is(TraceKind.RESTARTED) && event.protocol().equals(CONCLUDED);
    }

    boolean isClient() {
        return !client.isEmpty();
    }

    /** Returns the node's Lamport time, or an empty string if no node has traced this entry. */
    String logicalTime() {
        return isClient() || event.logicalTime() == 0 ? "" : "L " + event.logicalTime();
    }

    boolean is(TraceKind kind) {
        return event.is(kind);
    }

    /** Returns the key of the entry's lane. A terminal opens a new client for each bid, so clients go by name. */
    Object lane() {
        return isClient() ? client : event.node();
    }
}
