package org.gavel.node.lists;

import java.util.List;

/** Says what a list is about, and so which columns it can have. */
enum ListKind {
    LOTS("columns.txt", Meaning.OF_LOTS, "lot, title, start price, reserve"),
    GUESTS("guests.txt", Meaning.OF_GUESTS, "paddle, name"),
    BIDS("bids.txt", BidRows.COLUMNS, "lot, paddle, bid");

    private final Vocabulary vocabulary;
    private final List<Meaning> meanings;
    private final String exampleHeader;

    ListKind(String resource, List<Meaning> meanings, String exampleHeader) {
        this.vocabulary = new Vocabulary(resource);
        this.meanings = meanings;
        this.exampleHeader = exampleHeader;
    }

    Vocabulary vocabulary() {
        return vocabulary;
    }

    List<Meaning> meanings() {
        return meanings;
    }

    String exampleHeader() {
        return exampleHeader;
    }
}
