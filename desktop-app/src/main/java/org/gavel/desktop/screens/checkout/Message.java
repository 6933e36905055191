package org.gavel.desktop.screens.checkout;

/** A short text with the style class that colours its chip or callout. */
record Message(String text, String style) {
    static final Message NONE = plain("");

    static Message plain(String text) {
        return new Message(text, "plain");
    }

    static Message good(String text) {
        return new Message(text, "good");
    }

    static Message warning(String text) {
        return new Message(text, "warning");
    }

    static Message bad(String text) {
        return new Message(text, "bad");
    }
}
