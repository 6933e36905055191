package org.gavel.desktop.pictures;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.NestedTableColumnHeader;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.kordamp.ikonli.javafx.FontIcon;

/** Finds cut texts, overlapping texts and parts of the ring that leave its area. It runs on the JavaFX thread. */
final class Legibility {
    /** Rounding and anti-aliasing move an edge by up to this many pixels. */
    private static final double TOLERANCE_PX = 1.5;
    /** The share of the font size that a line leaves empty above its letters, and below them. */
    private static final double LEADING = 0.2;

    /** A shortened text keeps at least five characters before its three dots. */
    private static final int SHORTENED_CHARS_MIN = 8;

    private static final Pattern AMOUNT = Pattern.compile("\\d[.,]\\d\\d|€\\d");

    private final Scene scene;
    private final Sample sample;
    private final Map<Text, Bounds> texts = new LinkedHashMap<>();
    private final List<String> findings = new ArrayList<>();

    private Legibility(Scene scene, Sample sample) {
        this.scene = scene;
        this.sample = sample;
    }

    /** @param sample identifies the user's titles and names, which may be shortened if they can be read nearby */
    static List<String> check(Scene scene, Sample sample) {
        Legibility check = new Legibility(scene, sample);
        Bounds window = new BoundingBox(0, 0, scene.getWidth(), scene.getHeight());
        check.visit(scene.getRoot(), window);
        List<Text> earlier = new ArrayList<>();
        for (Text text : check.texts.keySet()) {
            check.checkEllipsis(text);
            check.checkWords(text);
            earlier.forEach(other -> check.checkOverlap(other, text));
            earlier.add(text);
        }
        return check.texts.isEmpty() ? List.of("no text is visible") : check.findings;
    }

    private void visit(Node node, Bounds outerClip) {
        if (!node.isVisible() || node.getOpacity() == 0) {
            return;
        }
        Bounds clip = clipped(outerClip, node);
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> visit(child, clip));
        } else if (node instanceof Text text) {
            if (!(text instanceof FontIcon) && !text.getText().isBlank()) {
                add(text, clip);
            }
        } else if (node instanceof Shape) {
            checkInsideRing(node, bounds(node), "a shape");
        }
    }

    private void add(Text text, Bounds clip) {
        Bounds box = text.getLayoutBounds();
        double inset = text.getFont().getSize() * LEADING;
        Bounds letters = text.localToScene(
                new BoundingBox(box.getMinX(), box.getMinY() + inset, box.getWidth(), box.getHeight() - 2 * inset));
        Bounds seen = intersection(letters, clip);
        checkInsideRing(text, letters, quote(text));
        boolean narrow = isClipped(text, letters, Orientation.HORIZONTAL);
        boolean low = isClipped(text, letters, Orientation.VERTICAL);
        if ((narrow || low) && !isEditedTitle(text)) {
            findings.add("clipped: " + quote(text) + " in " + place(text));
        }
        if (hasArea(seen)) {
            texts.put(text, seen);
        }
    }

    private boolean isEditedTitle(Text text) {
        return isUsers(text.getText()) && ancestors(text).anyMatch(TextInputControl.class::isInstance);
    }

    /** Applies the clips from the inside out, up to the first one whose content can be scrolled into view. */
    private boolean isClipped(Text text, Bounds letters, Orientation direction) {
        List<Parent> fixed =
                ancestors(text).takeWhile(parent -> !scrolls(parent, direction)).toList();
        Bounds seen = fixed.contains(scene.getRoot())
                ? intersection(letters, new BoundingBox(0, 0, scene.getWidth(), scene.getHeight()))
                : letters;
        for (Parent parent : fixed) {
            seen = clipped(seen, parent);
        }
        return (direction == Orientation.HORIZONTAL
                        ? letters.getWidth() - seen.getWidth()
                        : letters.getHeight() - seen.getHeight())
                > TOLERANCE_PX;
    }

    private static Bounds clipped(Bounds bounds, Node by) {
        return by.getClip() == null
                ? bounds
                : intersection(bounds, by.localToScene(by.getClip().getBoundsInParent()));
    }

    private static boolean scrolls(Node viewport, Orientation direction) {
        if (viewport instanceof NestedTableColumnHeader && direction == Orientation.HORIZONTAL) {
            return ancestors(viewport)
                    .anyMatch(parent -> parent instanceof TableView<?> table && scrollsSideways(table));
        }
        return ancestors(viewport)
                .limit(1)
                .flatMap(parent -> parent.getChildrenUnmodifiable().stream())
                .anyMatch(child ->
                        child instanceof ScrollBar bar && bar.isVisible() && bar.getOrientation() == direction);
    }

    /** The headings move with the rows, although they are outside the rows' viewport. */
    private static boolean scrollsSideways(TableView<?> table) {
        return table.getItems().isEmpty()
                || table.lookupAll(".scroll-bar").stream()
                        .anyMatch(node -> node instanceof ScrollBar bar
                                && bar.isVisible()
                                && bar.getOrientation() == Orientation.HORIZONTAL);
    }

    private void checkInsideRing(Node part, Bounds bounds, String what) {
        ancestors(part)
                .filter(parent -> Ids.Cluster.RING.equals(parent.getId()))
                .forEach(ring -> {
                    Bounds inside = intersection(bounds, bounds(ring));
                    if (hasArea(bounds)
                            && (inside.getWidth() < bounds.getWidth() - TOLERANCE_PX
                                    || inside.getHeight() < bounds.getHeight() - TOLERANCE_PX)) {
                        findings.add("outside the ring's area: " + what + " in " + place(part));
                    }
                });
    }

    private void checkEllipsis(Text text) {
        if (text.getParent() instanceof Labeled label && label.getGraphic() != text) {
            String full = plain(label.getText());
            boolean mayBeShortened =
                    (endsWithUsers(full) || label.getProperties().containsKey(Labels.USER_TEXT))
                            && plain(text.getText()).length() >= SHORTENED_CHARS_MIN
                            && !AMOUNT.matcher(full).find();
            if (!plain(text.getText()).equals(full) && !(mayBeShortened && isReadableNearby(label, full))) {
                findings.add("cut: \"" + full + "\" to " + quote(text) + " in " + place(text));
            }
        }
    }

    /** JavaFX breaks a word that is wider than its paragraph. */
    private void checkWords(Text text) {
        if (text.getWrappingWidth() == 0 || isUsers(text.getText())) {
            return;
        }
        for (String word : text.getText().split("[\\s/\\u200b-]+")) {
            Text alone = new Text(word);
            alone.setFont(text.getFont());
            if (alone.getLayoutBounds().getWidth() > text.getWrappingWidth() + TOLERANCE_PX) {
                findings.add("broken word: " + quote(alone) + " in " + place(text));
            }
        }
    }

    private boolean isUsers(String text) {
        return text.contains(sample.subtitle()) || text.contains(sample.surname());
    }

    private boolean endsWithUsers(String text) {
        return text.endsWith(sample.subtitle()) || text.endsWith(sample.surname());
    }

    private boolean isReadableNearby(Labeled label, String full) {
        return label.getTooltip() != null && plain(label.getTooltip().getText()).contains(full)
                || texts.keySet().stream()
                        .anyMatch(other -> plain(other.getText()).contains(full));
    }

    private void checkOverlap(Text first, Text second) {
        // The runs of a paragraph share its lines, so their boxes overlap although their letters do not.
        boolean oneParagraph = first.getParent() instanceof TextFlow
                        && ancestors(second).anyMatch(first.getParent()::equals)
                || second.getParent() instanceof TextFlow && ancestors(first).anyMatch(second.getParent()::equals);
        if (hasArea(intersection(texts.get(first), texts.get(second)))
                && !oneParagraph
                && layer(first) == layer(second)) {
            findings.add("overlap: " + quote(first) + " in " + place(first) + " and " + quote(second) + " in "
                    + place(second));
        }
    }

    /** Dialogs and notifications are meant to cover the screen, so each is compared only with itself. */
    private Parent layer(Node node) {
        return ancestors(node)
                .filter(parent -> parent instanceof Overlay || Ids.TOASTS.equals(parent.getId()))
                .findFirst()
                .orElse(scene.getRoot());
    }

    private static Stream<Parent> ancestors(Node node) {
        return Stream.iterate(node.getParent(), Objects::nonNull, Node::getParent);
    }

    private static String place(Node node) {
        return ancestors(node)
                .map(Node::getId)
                .filter(Objects::nonNull)
                .findFirst()
                .map(id -> "#" + id)
                .orElse("the window");
    }

    private static String quote(Text text) {
        return "\"" + plain(text.getText()) + "\"";
    }

    private static String plain(String text) {
        return Objects.toString(text, "")
                .replaceAll("[\\p{Cf}_]", "")
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static Bounds bounds(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private static boolean hasArea(Bounds bounds) {
        return bounds.getWidth() > TOLERANCE_PX && bounds.getHeight() > TOLERANCE_PX;
    }

    private static Bounds intersection(Bounds a, Bounds b) {
        double x = Math.max(a.getMinX(), b.getMinX());
        double y = Math.max(a.getMinY(), b.getMinY());
        return new BoundingBox(
                x,
                y,
                Math.max(0, Math.min(a.getMaxX(), b.getMaxX()) - x),
                Math.max(0, Math.min(a.getMaxY(), b.getMaxY()) - y));
    }
}
