package org.gavel.node.catalogue.lots;

import java.util.List;

/** Words the advice on a list's columns for the means that its reader has. */
public enum Advice {
    /** A command takes the option {@code --column}. */
    OPTIONS,
    /** The app has a menu for each column. */
    MENUS;

    /** Names one choice of a meaning for a column. */
    String choice(String column, Meaning meaning) {
        return this == OPTIONS
                ? "--column \"" + column + "=" + meaning.words() + "\""
                : "'" + meaning.words() + "' for '" + column + "'";
    }

    /** Tells the user to make all these choices. */
    String make(List<String> choices) {
        return this == OPTIONS ? "add " + String.join(" ", choices) : "choose " + String.join(" and ", choices);
    }

    /** Tells the user to have the guests numbered, after the choice that ignores their column of paddles. */
    String numberGuests(String choice) {
        return make(List.of(choice)) + (this == OPTIONS ? " --number-guests" : ", and then number the guests");
    }
}
