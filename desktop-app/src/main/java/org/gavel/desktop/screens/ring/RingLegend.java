package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.shape.Line;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.desktop.ui.Visibility;
import org.gavel.desktop.ui.glossary.GlossaryTerm;

/** Explains the marks of a ring in one row, so that the ring keeps its size. Everyday entries give way if they must. */
public final class RingLegend extends HBox {
    /** With a font for an audience, a card lower than this, in font sizes, gives all its room to the ring. */
    private static final double CARD_HEIGHT_MIN_EM = 26;

    private final Map<Kind, Label> kinds = new EnumMap<>(Kind.class);
    private final Map<Mark, Label> marks = new EnumMap<>(Mark.class);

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
    }

    /** The roles come first, and give way first, because the labels name them too. */
    @Override
    protected void layoutChildren() {
        double free = getWidth() - snappedLeftInset() - snappedRightInset() + getSpacing();
        for (int i = getChildren().size() - 1; i >= 0; i--) {
            Node entry = getChildren().get(i);
            free -= Math.ceil(entry.prefWidth(-1) + getSpacing());
            Visibility.show(free >= 0, entry);
        }
        super.layoutChildren();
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
            case SUCCESSOR, GROUP_SUCCESSOR -> Glyphs.shape("M 0 0 H 12 M 8 -4 L 12 0 L 8 4", "arrow-sample");
            case ELSEWHERE -> styled(new RoleMark(Kind.FOLLOWER), "outlined");
            case HEARTBEAT -> new Group(PulseLayer.heart(12, "pulse"));
            case MISSED -> new Group(PulseLayer.heart(12, "missed-heart"));
            case PROBE -> styled(new Line(0, 0, 17, 0), "probe-line");

            default -> styled(new Region(), "sample", "pill", mark.styleClass());
        };
    }

    private static Node styled(Node node, String... styles) {
        node.getStyleClass().addAll(styles);
        return node;
    }
}
