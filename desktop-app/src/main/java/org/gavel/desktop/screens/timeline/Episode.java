package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.story.Story;
import org.gavel.protocol.explain.ElectionAccount;

/**
 * A bid, an election or another story, which the diagram draws as one labelled group.
 *
 * @param title such as "Bid 55.00" or "Election"
 * @param detail such as "accepted in 2 ms"
 * @param notes the notes at a client's events by entry number, such as "Accepted"; empty for an election
 * @param entries the entries that belong to it, oldest first; never empty
 * @param phases the phases of an election or a story, in order; empty for a bid without a story
 * @param election the election that it is or includes, or null
 * @param alongside the next election of the same time, which is not drawn; null if there is none
 * @param story its story, if that is no election and can still be replayed; otherwise null
 */
record Episode(
        String title,
        String detail,
        Map<Long, String> notes,
        List<TimelineEntry> entries,
        List<Phase> phases,
        Election election,
        Election alongside,
        Story.Id story) {

    /** A phase of an episode, and the entry with which it begins. */
    record Phase(String name, TimelineEntry first) {}

    TimelineEntry first() {
        return entries.get(0);
    }

    TimelineEntry last() {
        return entries.get(entries.size() - 1);
    }

    /** Returns this episode with the entries and notes of another one, under this one's title. */
    Episode including(Episode other, Comparator<TimelineEntry> order) {
        Map<Long, String> allNotes = new HashMap<>(notes);
        allNotes.putAll(other.notes);
        List<TimelineEntry> all = new ArrayList<>(entries);
        all.addAll(other.entries);
        all.sort(order);
        return new Episode(title, detail, allNotes, all, phases, election, alongside, story);
    }

    /** Returns this election as one of several that happened at once. */
    Episode among(int place, int count, Election next) {
        return new Episode(
                title + " (" + place + " of " + count + " at once)",
                detail,
                notes,
                entries,
                phases,
                election,
                next,
                story);
    }

    /** Returns this episode with the stages of its story. */
    Episode telling(Story.Id told, List<Phase> stages) {
        return new Episode(title, detail, notes, entries, stages, election, alongside, told);
    }

    boolean canBeReplayed() {
        return election != null || story != null;
    }

    boolean overlaps(Episode other) {
        return first().atMs() <= other.last().atMs() && other.first().atMs() <= last().atMs();
    }

    /** Formats a bid's duration. Clocks count whole milliseconds. */
    static String duration(long ms) {
        return ms < 1 ? "under 1 ms" : ElectionAccount.duration(ms);
    }
}
