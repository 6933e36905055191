package org.gavel.desktop.shell.snapshot;

import java.util.Locale;
import javafx.geometry.Point2D;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.text.Markup;

/** A drawing in a handout, whose words stay text. Its style classes are in {@code handout.css}. */
final class Svg {
    static final double NUMBER_RADIUS = 9.5;
    private static final double HEAD_LENGTH = 7;
    private static final double HEAD_WIDTH = 2.8;
    /** The mean width of a bold letter, by which a name is shortened to fit. */
    private static final double LETTER_WIDTH = 6.8;

    private final StringBuilder xml = new StringBuilder();

    Svg(double width, double height) {
        add("<svg viewBox='0 0 %.1f %.1f' width='%1$.1f' xmlns='http://www.w3.org/2000/svg'>", width, height);
    }

    private void add(String format, Object... values) {
        xml.append(String.format(Locale.ROOT, format, values));
    }

    void box(double x, double width, double height, String style) {
        add("<rect class='%s' x='%.1f' width='%.1f' height='%.1f' rx='6'/>", style, x, width, height);
    }

    void line(Point2D from, Point2D to, String style) {
        add("<path class='%s' d='M%s L%s'/>", style, point(from), point(to));
    }

    /** Draws an outline whose origin is at this place. */
    void sign(String outline, Point2D place, double scale, String style) {
        add("<path class='%s' d='%s' transform='translate(%s) scale(%.1f)'/>", style, outline, point(place), scale);
    }

    /** Draws an arrow that is pulled towards a point, which for a straight one lies on it. */
    void arrow(Point2D from, Point2D pull, Point2D tip, String style) {
        Point2D along = tip.subtract(pull).normalize();
        Point2D base = tip.subtract(along.multiply(HEAD_LENGTH));
        Point2D across = new Point2D(-along.getY(), along.getX()).multiply(HEAD_WIDTH);
        add("<g class='arrow %s'><path class='shaft' d='M%s Q%s %s'/>", style, point(from), point(pull), point(tip));
        add(
                "<path class='head' d='M%s L%s L%sZ'/></g>",
                point(tip), point(base.add(across)), point(base.subtract(across)));
    }

    /** Draws a circle around a few characters. */
    void disc(String text, Point2D centre, double radius, String style) {
        add(
                "<g class='disc %s' transform='translate(%s)'><circle r='%.1f'/><text>%s</text></g>",
                style, point(centre), radius, text);
    }

    /**
     * Writes a name with a note below it, of which either may be empty.
     *
     * @param anchor start, middle or end
     * @param width the room for the name, which is shortened if it needs more
     */
    void words(Point2D place, String anchor, double width, String name, String note) {
        int room = (int) (width / LETTER_WIDTH);
        String shown = name.codePointCount(0, name.length()) <= room
                ? name
                : name.substring(0, name.offsetByCodePoints(0, room - 1)) + "…";
        double half = name.isEmpty() || note.isEmpty() ? 0 : 6.5;
        text(place.add(0, -half), anchor, "name", shown);
        String[] lines = note.length() > room ? note.split("(?<=,) ") : new String[] {note};
        for (int line = 0; line < lines.length; line++) {
            text(place.add(0, half + 12 * line), anchor, "note", lines[line]);
        }
    }

    private void text(Point2D place, String anchor, String style, String text) {
        if (!text.isEmpty()) {
            add(
                    "<text class='%s' transform='translate(%s)' text-anchor='%s'>%s</text>",
                    style, point(place), anchor, Markup.escaped(ReadingOrder.leftToRight(text)));
        }
    }

    private static String point(Point2D point) {
        return String.format(Locale.ROOT, "%.1f,%.1f", point.getX(), point.getY());
    }

    String end() {
        return xml + "</svg>\n";
    }
}
