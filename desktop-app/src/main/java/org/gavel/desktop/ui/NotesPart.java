package org.gavel.desktop.ui;

import java.util.Locale;

/** The pages that can be exported for a student's notes. */
public enum NotesPart {
    PAGE("Page for my notes"),
    BLANK("Blank page for students"),
    RING("Ring"),
    DIAGRAM("Space-time diagram of the election");

    private final String title;

    NotesPart(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Returns true if the part is a handout, which is saved as a web page. The others are pictures. */
    public boolean isHandout() {
        return this == PAGE || this == BLANK;
    }

    /** Returns the part's name for use in a file name. */
    public String word() {
        return this == PAGE ? "election" : name().toLowerCase(Locale.ROOT);
    }
}
