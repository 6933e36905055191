package org.gavel.desktop.ui.glossary;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.util.Duration;
import org.gavel.desktop.ui.Visibility;

/**
 * Underlines a term and shows its definition on hover or focus. Shift+F1 moves from term to term, and Esc returns to
 * the previous control. Tab skips the terms.
 */
public final class GlossaryTerm {
    private static final String STYLE = "explained";
    private static final Duration SHOW_DELAY = Duration.millis(250);
    private static final Duration SHOW_DURATION = Duration.minutes(1);

    private final Labeled label;
    private final Tooltip tooltip = new Tooltip();
    private Node before;
    private String term = "";

    private GlossaryTerm(Labeled label) {
        this.label = label;
        tooltip.getStyleClass().add("telling");
        tooltip.setHideOnEscape(false);
        tooltip.setShowDelay(SHOW_DELAY);
        tooltip.setShowDuration(SHOW_DURATION);
        label.getProperties().put(GlossaryTerm.class, this);
        label.focusedProperty().addListener((property, was, now) -> showOnFocus(tooltip, label, now));
        label.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && before != null) {
                before.requestFocus();
                event.consume();
            }
        });
    }

    /**
     * Attaches a term to the label, replacing any earlier one.
     *
     * @param term a term of the {@link Glossary}, or an empty string to remove the explanation
     */
    public static void attach(Labeled label, String term) {
        GlossaryTerm explained = (GlossaryTerm) label.getProperties().get(GlossaryTerm.class);
        if (explained == null && !term.isEmpty()) {
            explained = new GlossaryTerm(label);
        }
        if (explained != null
                && (!explained.term.equals(term) || label.getStyleClass().contains(STYLE) == term.isEmpty())) {
            explained.show(term);
        }
    }

    private void show(String newTerm) {
        term = newTerm;
        label.getStyleClass().remove(STYLE);
        if (term.isEmpty()) {
            label.setTooltip(null);
            label.setAccessibleHelp(null);
        } else {
            String sentence = Glossary.line(term);
            label.getStyleClass().add(STYLE);
            tooltip.setText(sentence);
            label.setTooltip(tooltip);
            label.setAccessibleHelp(sentence);
        }
    }

    /** Shows the tooltip below a control while the control has the keyboard focus. */
    public static void showOnFocus(Tooltip tooltip, Node at, boolean focused) {
        Bounds here = at.localToScreen(at.getLayoutBounds());
        if (focused && here != null) {
            tooltip.show(at, here.getMinX(), here.getMaxY());
        } else {
            tooltip.hide();
        }
    }

    /**
     * Focuses the next visible term in the scene, which shows its definition.
     *
     * @return false if no term is visible
     */
    public static boolean next(Scene scene) {
        List<Node> terms = new ArrayList<>(scene.getRoot().lookupAll("." + STYLE));
        terms.removeIf(term -> !Visibility.isVisible(term));
        if (terms.isEmpty()) {
            return false;
        }
        Node here = scene.getFocusOwner();
        int at = terms.indexOf(here);
        Node next = terms.get((at + 1) % terms.size());
        ((GlossaryTerm) next.getProperties().get(GlossaryTerm.class)).before =
                at < 0 ? here : ((GlossaryTerm) here.getProperties().get(GlossaryTerm.class)).before;
        next.requestFocus();
        return true;
    }
}
