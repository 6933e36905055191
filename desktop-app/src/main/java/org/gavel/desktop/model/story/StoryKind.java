package org.gavel.desktop.model.story;

/** The stories other than elections. */
public enum StoryKind {
    NODE_JOINS("A node joins"),
    AUCTION_STARTS("An auction starts"),
    BID("A bid"),
    NEW_FOLLOWER("A new follower"),
    BIDDER_JOINS("A bidder joins"),
    BIDDER_LEAVES("A bidder leaves"),
    BIDDER_RETURNS("A bidder returns"),
    AUCTION_ENDS("An auction ends");

    private final String title;

    StoryKind(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
