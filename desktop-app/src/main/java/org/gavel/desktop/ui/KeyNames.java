package org.gavel.desktop.ui;

import org.gavel.protocol.web.Computer;

/** Adapts the names of keys to this operating system. */
public final class KeyNames {
    private KeyNames() {}

    /** Adapts a text with shortcuts such as Ctrl+F. On a Mac, the Command key replaces Ctrl. */
    public static String in(String text) {
        return in(text, Computer.Platform.current() == Computer.Platform.MACOS);
    }

    static String in(String text, boolean mac) {
        return mac ? text.replace("Ctrl+", "⌘") : text;
    }
}
