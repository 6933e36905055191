package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Line;
import org.gavel.desktop.model.LogCell;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.desktop.ui.glossary.GlossaryTerm;

/**
 * Explains every mark that a ring shows. A legend that changed its height would resize the ring, so a narrow one
 * reserves a second row, and none gives a row back until its width changes. For the marks of a failure, the everyday
 * entries give way instead.
 */
public final class RingLegend extends FlowPane {
    /** Below this width, in heights of a row, the marks of an election need a second row. */
    private static final double ONE_ROW_FROM = 58;
    /** With a font for an audience, a card lower than this, in font sizes, gives all its room to the ring. */
    private static final double CARD_HEIGHT_MIN_EM = 26;

    private static final List<Mark> TROUBLE = List.of(Mark.MISSED, Mark.SUSPICION, Mark.SIDE_A);
    private static final List<Mark> EVERYDAY = List.of(Mark.MACHINE, Mark.SUCCESSOR, Mark.BAND);

    private final Map<Kind, Label> kinds = new EnumMap<>(Kind.class);
    private final Map<Mark, Label> marks = new EnumMap<>(Mark.class);
    private double heldWidth;
    private double heldRow;
    private double heldHeight;

    public RingLegend(RingPane ring) {
        getStyleClass().addAll("ring-legend", "card-footer");
        getStylesheets().add(RingPane.STYLE_SHEET);
        setMinWidth(0);
        ring.onShow().addListener((property, before, now) -> show(now));
        show(ring.onShow().get());
    }

    /** Returns whether a card of this height has room for a legend below a ring with this font size. */
    public static boolean fits(double cardHeight, double fontPx) {
        return fontPx <= RingLayout.AUDIENCE_FONT_FROM || cardHeight >= CARD_HEIGHT_MIN_EM * fontPx;
    }

    private void show(RingPane.OnShow onShow) {
        List<Node> entries = new ArrayList<>();
        for (Kind kind : onShow.kinds()) {
            entries.add(kinds.computeIfAbsent(kind, key -> entry(word(key), new RoleMark(key), term(key))));
        }
        for (Mark mark : onShow.marks()) {
            entries.add(marks.computeIfAbsent(mark, key -> entry(key.word(), sample(key), key.term())));
        }
        getChildren().setAll(entries);
        if (heldHeight > 0
                && (onShow.kinds().contains(Kind.CRASHED) || TROUBLE.stream().anyMatch(onShow.marks()::contains))) {
            entries.addAll(0, EVERYDAY.stream().map(marks::get).toList());
            shorten(entries);
        }
    }

    /** Removes entries in this order until the rest fit into the rows that the legend has. */
    private void shorten(List<Node> expendable) {
        applyCss();
        for (Node entry : expendable) {
            if (getChildren().size() > 1 && super.computePrefHeight(heldWidth) > heldHeight) {
                getChildren().remove(entry);
            }
        }
    }

    @Override
    protected double computePrefHeight(double width) {
        double needed = super.computePrefHeight(width);
        if (width < 0 || getChildren().isEmpty()) {
            return needed;
        }
        double row = Math.ceil(getChildren().get(0).prefHeight(-1));
        if (width != heldWidth || row != heldRow) {
            heldWidth = width;
            heldRow = row;
            double rows = width < ONE_ROW_FROM * row ? 2 * row + Math.ceil(getVgap()) : row;
            heldHeight = snappedTopInset() + rows + snappedBottomInset();
        }
        heldHeight = Math.max(heldHeight, needed);
        return heldHeight;
    }

    private static Label entry(String word, Node sample, String term) {
        Label entry = Labels.untruncated(word, "legend-entry");
        entry.setGraphic(sample);
        GlossaryTerm.attach(entry, term);
        return entry;
    }

    /** One mark stands for a node that has crashed, has shut down, or was declared dead. */
    private static String word(Kind kind) {
        return kind == Kind.CRASHED ? "Down" : kind.word();
    }

    private static String term(Kind kind) {
        return switch (kind) {
            case MANAGER, AUCTIONEER, FOLLOWER, CANDIDATE, IDLE, SUSPECTED -> kind.styleClass();
            default -> "";
        };
    }

    private static Node sample(Mark mark) {
        return switch (mark) {
            case SUCCESSOR -> Glyphs.shape("M 0 0 H 12 M 8 -4 L 12 0 L 8 4", "arrow-sample");
            case MACHINE -> MachineTag.sign();
            case HEARTBEAT -> new Group(PulseLayer.heart(12));
            case MISSED -> Glyphs.shape("M 0 0 A 10 10 0 0 1 10 10", "missed-sample");
            case SUSPICION -> Glyphs.shape("M 0 0 H 12 M 8 -4 L 12 0 L 8 4", "suspicion-sample");
            case PROBE, INDIRECT_PROBE -> ProbeLayer.sign(6.5, mark == Mark.PROBE);
            case SIDE_A, SIDE_B -> styled(new Line(0, 0, 15, 0), "side", mark.styleClass());
            case COMMITTED, HELD, MISSING, LOST -> NodeLabel.cell(LogCell.State.valueOf(mark.name()));
            case BAND -> styled(new Region(), "sample", "band-sample");
            default -> styled(new Region(), "sample", "pill", mark.styleClass());
        };
    }

    private static Node styled(Node node, String... styles) {
        node.getStyleClass().addAll(styles);
        return node;
    }
}
