package org.gavel.node.results;

import java.util.Locale;
import org.gavel.node.text.Markup;
import org.gavel.node.text.language.GuestLanguage;

/**
 * The frame of every printable document. It needs no other file, and its content fits an area of 186 by 252 mm, which
 * both A4 and Letter paper offer.
 */
public final class PrintedPage {
    private static final String START = "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">";
    private static final String MARK = "<meta name=\"generator\" content=\"Gavel\">";
    /** Bills of earlier versions have no mark, but this title and style. */
    private static final String UNMARKED_TITLE = "<title>Bills, ";

    private static final String UNMARKED_STYLE = "</title><style>body{font:12pt sans-serif;color:#000;margin:0}";

    private static final String STYLE =
            """
            @page{margin:12mm}
            *{box-sizing:border-box}
            body{margin:0;color:#111;background:#fff;overflow-wrap:anywhere;
            font:11pt/1.35 Inter,"Segoe UI","Helvetica Neue","Liberation Sans",Arial,sans-serif}
            h1,h2,p{margin:0}
            .body h1,.description,.label,th,td,li{-webkit-hyphens:auto;hyphens:auto;hyphenate-limit-chars:12 4 4}
            b{-webkit-hyphens:manual;hyphens:manual}
            .quiet{color:#555}
            .label{color:#555;font-size:9pt;font-weight:600;letter-spacing:.06em;text-transform:uppercase}
            .code svg{display:block;width:100%;height:auto}
            .card{height:124mm;padding:9mm 11mm;border:.2mm dashed #888;break-inside:avoid;overflow:hidden;
            display:flex;flex-direction:column}
            .card:nth-child(even){border-top:0}
            .card:nth-child(even):not(:last-child){break-after:page}
            @media screen{body{width:186mm;margin:12mm auto}.card:nth-child(even){margin-bottom:12mm}}
            """;

    private PrintedPage() {}

    /** Returns a document. The title is plain text, and the body is HTML. */
    static String html(GuestLanguage words, String title, String style, String body) {
        return START.replace("%s", words.code()) + MARK + "<title>" + Markup.escaped(title) + "</title>\n<style>\n"
                + STYLE + style + "</style></head><body>\n" + body + "</body></html>\n";
    }

    /** Returns a document that is not for guests, and so is not translated. */
    public static String inEnglish(String title, String style, String body) {
        return html(GuestLanguage.of(Locale.ENGLISH), title, style, body);
    }

    /** Returns an element that holds plain text in any writing direction, or nothing if the text is empty. */
    static String text(String tag, String styleClass, String text) {
        return text == null || text.isEmpty()
                ? ""
                : "<" + tag + (styleClass.isEmpty() ? "" : " class=\"" + styleClass + "\"") + ">" + isolated(text)
                        + "</" + tag + ">";
    }

    /** Returns a message as a small heading. */
    static String label(GuestLanguage words, String key) {
        return "<p class=\"label\">" + words.html(key) + "</p>";
    }

    /** Returns a link as a QR code that fills the width of its element. */
    static String code(String link) {
        return "<div class=\"code\">" + QrCode.of(link).svg() + "</div>";
    }

    /** Escapes a user's text and keeps its writing direction from affecting its neighbours. */
    static String isolated(String text) {
        return "<bdi>" + Markup.escaped(text) + "</bdi>";
    }

    static boolean isStartOfPage(String head) {
        String anyLanguage = head.replaceFirst("lang=\"[a-z]+\"", "lang=\"%s\"");
        return anyLanguage.startsWith(START + MARK)
                || anyLanguage.startsWith(START + UNMARKED_TITLE) && head.contains(UNMARKED_STYLE);
    }
}
