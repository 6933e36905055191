package org.gavel.desktop.screens.checkout;

/** A short text with the style class that colours its chip or callout. */
record StyledText(String text, String style) {
    static final StyledText NONE = plain("");

    static StyledText plain(String text) {
        return new StyledText(text, "plain");
    }

    static StyledText good(String text) {
        return new StyledText(text, "good");
    }

    static StyledText warning(String text) {
        return new StyledText(text, "warning");
    }

    static StyledText bad(String text) {
        return new StyledText(text, "bad");
    }
}
