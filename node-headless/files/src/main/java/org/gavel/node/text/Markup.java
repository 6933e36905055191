package org.gavel.node.text;

/** Escapes untrusted text for HTML pages and SVG drawings. */
public final class Markup {
    private Markup() {}

    /**
     * Escapes text for HTML or XML content and attributes. Control characters become spaces, because they are not
     * allowed even when escaped.
     */
    public static String escaped(String text) {
        return text.replaceAll("\\p{Cntrl}", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
