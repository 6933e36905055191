package org.gavel.desktop.feed;

/** Where the pictures come from; the mode chip says so at all times. */
public enum FeedMode {
    LIVE("A real cluster, reached over UDP"),
    SIMULATION("A simulated cluster inside the app, on a virtual clock"),
    REPLAY("A recording of a cluster");

    private final String sentence;

    FeedMode(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
