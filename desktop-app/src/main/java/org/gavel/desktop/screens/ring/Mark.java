package org.gavel.desktop.screens.ring;

import java.util.Locale;

/** The marks of the ring other than the nodes, in the order of the legend. */
enum Mark {
    ELSEWHERE("In another auction", ""),
    SUCCESSOR("Next node", "successor"),
    GROUP_SUCCESSOR("Next node of this auction", "successor"),
    HEARTBEAT("Heartbeat", "heartbeat"),
    MISSED("Missed", "heartbeat"),
    PROBE("Probes", "suspected"),
    TOKEN("Token", "token"),
    DISCARDED("Discarded token", ""),
    ANNOUNCEMENT("Announcement", ""),
    REQUEST("Request for a promise", "promise"),
    PROMISE("Promise", "promise"),
    BID("Bid", ""),
    ACKNOWLEDGEMENT("Acknowledgement", "acknowledged");

    private final String word;
    private final String term;

    Mark(String word, String term) {
        this.word = word;
        this.term = term;
    }

    String word() {
        return word;
    }

    /** Returns the glossary's term for this mark, or an empty string. */
    String term() {
        return term;
    }

    String styleClass() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
