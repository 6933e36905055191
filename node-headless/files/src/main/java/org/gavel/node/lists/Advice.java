package org.gavel.node.lists;

import java.util.List;

/** Words the advice on a list's columns for the means that its reader has. */
public enum Advice {
    /** A command takes the option {@code --column}. */
    OPTIONS,
    /** The app has a menu for each column. */
    MENUS,
    /** A node's {@code --items} takes no options, so the user changes the file. */
    FILE;

    /** Names one choice of a meaning for a column. */
    String choice(String column, Meaning meaning) {
        return switch (this) {
            case OPTIONS -> "--column \"" + column + "=" + meaning.words() + "\"";
            case MENUS -> "'" + meaning.words() + "' for '" + column + "'";
            case FILE -> "the header '" + meaning.words() + "' for column '" + column + "'";
        };
    }

    /** Tells the user to make all these choices. */
    String make(List<String> choices) {
        return switch (this) {
            case OPTIONS -> "add " + String.join(" ", choices);
            case MENUS -> "choose " + String.join(" and ", choices);
            case FILE -> "change the file to have " + String.join(" and ", choices);
        };
    }

    /** Tells the user how to choose a sheet. */
    String chooseSheet(String example) {
        return this == FILE ? "hide or delete the others" : "choose one, for example with --sheet \"" + example + "\"";
    }

    /** Tells the user how to have a text read in another encoding. */
    String chooseEncoding() {
        return switch (this) {
            case OPTIONS ->
                "save it as UTF-8, or name its encoding, such as --encoding MacRoman (a Mac), windows-1250"
                        + " (Central Europe), windows-1254 (Turkish) or MacTurkish";
            case MENUS -> "choose another encoding";
            case FILE -> "save it as UTF-8";
        };
    }

    /** Tells the user how to say whether rows with only a title are lots or headings. */
    String settleLoneTitles(boolean hasLotNumbers) {
        String forLots = hasLotNumbers ? "give each lot a number" : "give each lot a start price";
        if (this == FILE) {
            return forLots + ", and end each heading with a colon";
        }
        return forLots + (hasLotNumbers ? "" : " or add --lone-titles lots")
                + "; for headings, add --lone-titles headings";
    }

    /** Tells the user to have the guests numbered, after the choice that ignores their column of paddles. */
    String numberGuests(String choice) {
        return make(List.of(choice)) + (this == OPTIONS ? " --number-guests" : ", and then number the guests");
    }
}
