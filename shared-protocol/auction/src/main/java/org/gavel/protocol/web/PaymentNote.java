package org.gavel.protocol.web;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.text.PlainText;

/**
 * The organiser's instructions for paying, as one guest sees them. They are text, and only an {@code https} address is
 * a link.
 *
 * @param parts the pieces of the note, in order
 * @param reference what the guest should name in the payment, such as {@code Paddle 47}
 */
public record PaymentNote(List<Part> parts, String reference) {
    /** The organiser writes this where the guest's paddle belongs, for example in a link. */
    public static final String PLACEHOLDER = "{paddle}";

    /** An address ends at a space, a quotation mark or an angle bracket, and before any punctuation at its end. */
    private static final Pattern ADDRESS =
            Pattern.compile("(?i)(?<![\\p{Alnum}:/])https://[^\\s\"<>]*[\\p{L}\\p{N}/=#_~%+-]");

    /** A user name, or a letter that is not ASCII, could make a host look like another. */
    private static final Pattern LINK = Pattern.compile("(?i)https://[a-z0-9.-]+(:[0-9]+)?([/?#][!-~]*)?");

    /** A piece of the note. The text of a link is its address. */
    public record Part(String text, boolean isLink) {}

    public PaymentNote {
        parts = List.copyOf(parts);
    }

    /** Returns the note for the holder of a paddle, or for a guest without one if the paddle is 0. */
    public static PaymentNote of(String note, int paddle) {
        String text = PlainText.lines(note).replace(PLACEHOLDER, paddle == 0 ? "" : String.valueOf(paddle));
        List<Part> parts = new ArrayList<>();
        Matcher link = ADDRESS.matcher(text);
        int end = 0;
        while (link.find()) {
            if (LINK.matcher(link.group()).matches()) {
                parts.add(new Part(text.substring(end, link.start()), false));
                parts.add(new Part(link.group(), true));
                end = link.end();
            }
        }
        parts.add(new Part(text.substring(end), false));
        parts.removeIf(part -> part.text().isEmpty());
        return new PaymentNote(parts, paddle == 0 ? "Your name" : "Paddle " + paddle);
    }
}
