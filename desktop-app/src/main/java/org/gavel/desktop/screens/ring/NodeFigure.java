package org.gavel.desktop.screens.ring;

import java.util.List;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Arc;
import javafx.scene.shape.ArcType;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.SVGPath;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import javafx.scene.text.TextBoundsType;
import javafx.scene.transform.Rotate;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.LogCell;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/** One node on the circle: its shape says what it is, the ring round it beats, its label names it. */
public final class NodeFigure extends Group {
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    /** Below this cosine a node stands near the top or the bottom of the circle. */
    private static final double STEEP = 0.45;
    private static final double MARGIN = 12;
    private static final double UID_FROM_EM = 1.4;
    /** A leader's sign and uid stand one above the other, in shares of the radius. */
    private static final double GLYPH_UP = 0.3;
    private static final double UID_DOWN = 0.3;
    /** Just beside a figure the ring of a chosen one would touch its words. */
    private static final double FOCUS = 4;

    private final Circle focus = circle("focus-ring");
    private final Circle core = circle("core");
    private final Circle inner = circle("inner");
    private final Polygon diamond = new Polygon();
    private final Hatching hatching = new Hatching();
    private final Arc beat = new Arc();
    private final Text uidText = text("uid");
    private final Text sign = text("sign");
    private final SVGPath glyph = new SVGPath();
    private final Label name = Labels.of("", "name");
    private final Label duty = Labels.of("", "duty");
    private final HBox cells = new HBox();
    private final VBox label = new VBox(name, duty, cells);
    private final Tooltip tooltip = new Tooltip();
    private NodeLook look;
    private List<LogCell> shownCells = List.of();
    private double laidOutFor = -1;
    private boolean labelChanged = true;
    /** The uid has no room within the figure. */
    private boolean small;
    private NodeView shown;

    NodeFigure(Uid uid, Consumer<Uid> select) {
        setId(Ids.Cluster.node(uid));
        getStyleClass().add("node-figure");
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.BUTTON);
        diamond.getStyleClass().add("diamond");
        beat.getStyleClass().add("beat");
        beat.setType(ArcType.OPEN);
        beat.setStartAngle(90);
        glyph.getStyleClass().add("glyph");
        cells.getStyleClass().add("cells");
        cells.setMaxWidth(Region.USE_PREF_SIZE);
        label.getStyleClass().add("node-label");
        label.setFillWidth(false);
        for (Label line : List.of(name, duty)) {
            line.setMinWidth(Region.USE_PREF_SIZE);
        }
        getChildren().addAll(focus, core, inner, diamond, hatching, beat, uidText, sign, glyph, label);
        Tooltip.install(this, tooltip);
        setOnMousePressed(event -> {
            requestFocus();
            if (event.getButton() == MouseButton.PRIMARY) {
                select.accept(uid);
            }
        });
        focusedProperty().addListener((property, before, now) -> {
            if (now) {
                select.accept(uid);
            }
        });
    }

    void selected(boolean isSelected) {
        pseudoClassStateChanged(SELECTED, isSelected);
    }

    // ---------------------------------------------------------------- what it shows

    void show(NodeView node, ClusterView view, boolean still) {
        NodeLook newLook = NodeLook.of(node, view.isStale());
        if (newLook != look) {
            look = newLook;
            getStyleClass().setAll("node-figure", look.styleClass());
        }
        boolean leader = look == NodeLook.MANAGER || look == NodeLook.ACTIVE;
        inner.setVisible(leader);
        diamond.setVisible(look == NodeLook.ELECTING);
        core.setVisible(look != NodeLook.ELECTING);
        hatching.setVisible(look == NodeLook.DEAD);
        glyph.setVisible(leader);
        if (leader) {
            glyph.setContent(look == NodeLook.MANAGER ? Glyphs.CROWN : Glyphs.GAVEL);
        }
        uidText.setLayoutY(leader ? core.getRadius() * UID_DOWN : 0);
        boolean signed = look == NodeLook.SUSPECTED || look == NodeLook.DEAD || look == NodeLook.STALE;
        sign.setText(!signed ? "" : look == NodeLook.DEAD ? "×" : "?");
        uidText.setText(signed ? "" : node.shortUid());
        showBeat(node, still);
        shown = node;
        showName();
        setText(duty, NodeWords.under(node));
        showCells(node.cells());
        String words = NodeWords.spoken(node, view);
        setAccessibleText(words);
        tooltip.setText(words);
    }

    /** Who leads or stands for election can be compared by uid, also where figures are small. */
    private void showName() {
        boolean compared = small && shown != null && (look == NodeLook.MANAGER || look == NodeLook.ACTIVE || look == NodeLook.ELECTING);
        setText(name, shown == null ? "" : compared ? shown.shortUid() + " " + shown.name() : shown.name());
    }

    /** Redrawn only when it has visibly moved: an arc's pixel is more than a hundredth of its way. */
    private void showBeat(NodeView node, boolean still) {
        double left = !look.beats() ? 0 : still ? 1 : Math.round(node.beat() * 100) / 100.0;
        beat.setLength(-360 * left);
        beat.setVisible(left > 0);
    }

    private void showCells(List<LogCell> now) {
        if (now.equals(shownCells)) {
            return;
        }
        shownCells = now;
        labelChanged |= cells.getChildren().size() != now.size();
        while (cells.getChildren().size() < now.size()) {
            cells.getChildren().add(new Region());
        }
        while (cells.getChildren().size() > now.size()) {
            cells.getChildren().remove(cells.getChildren().size() - 1);
        }
        for (int i = 0; i < now.size(); i++) {
            String kind = now.get(i).state().name().toLowerCase(java.util.Locale.ROOT);
            Region cell = (Region) cells.getChildren().get(i);
            if (cell.getStyleClass().size() != 2 || !cell.getStyleClass().get(1).equals(kind)) {
                cell.getStyleClass().setAll("cell", kind);
            }
        }
    }

    private void setText(Label target, String words) {
        if (!words.equals(target.getText())) {
            target.setText(words);
            labelChanged = true;
        }
    }

    /** Whether its label has another size than when it was placed. */
    boolean needsPlace() {
        return labelChanged;
    }

    // ---------------------------------------------------------------- where it is

    void place(RingLayout layout, int place, double em) {
        double angle = layout.angle(place);
        setLayoutX(layout.x(angle, layout.radius()));
        setLayoutY(layout.y(angle, layout.radius()));
        size(layout.nodeRadius(), em);
        showName();
        labelChanged = false;
        boolean level = layout.levelLabels();
        boolean whole = level && !layout.isBrief();
        Visibility.show(whole, duty);
        Visibility.show(whole && !shownCells.isEmpty(), cells);
        label.getTransforms().clear();
        name.setMaxWidth(layout.nameWidth(angle));
        name.setMinWidth(Region.USE_COMPUTED_SIZE);
        // It may use the margin of the card, so that a dead node's is whole.
        duty.setMaxWidth(layout.nameWidth(angle) + MARGIN);
        duty.setMinWidth(Region.USE_COMPUTED_SIZE);
        label.applyCss();
        label.autosize();
        if (level) {
            placeLevel(layout, angle);
        } else {
            placeRay(angle, layout.labelGap());
        }
    }

    private void placeLevel(RingLayout layout, double angle) {
        double gap = layout.labelGap();
        double cos = Math.cos(angle);
        double sin = Math.sin(angle);
        double width = label.getWidth();
        double height = label.getHeight();
        if (layout.isAlone(angle)) {
            label.setAlignment(Pos.TOP_CENTER);
            duty.setTextAlignment(TextAlignment.CENTER);
            label.relocate(-width / 2, sin < 0 ? -gap - height : gap);
            return;
        }
        boolean right = cos > 0 || layout.isUpright(angle);
        label.setAlignment(right ? Pos.TOP_LEFT : Pos.TOP_RIGHT);
        duty.setTextAlignment(right ? TextAlignment.LEFT : TextAlignment.RIGHT);
        // Near the top or the bottom neighbours stand at nearly one height: there the words begin below, or end above, the figure's middle.
        double off = layout.isUpright(angle) ? 0 : gap * 0.3;
        double x = layout.isUpright(angle) ? gap + FOCUS : gap;
        double y = Math.abs(cos) > STEEP ? (layout.isBeside() ? 0 : sin * gap * 0.8) - height / 2 : sin > 0 ? off : -off - height;
        label.relocate(right ? x : -x - width, layout.withinHeight(getLayoutY() + y, height) - getLayoutY());
    }

    /** Outwards like a ray; on the left half turned once more, so that no name stands on its head. */
    private void placeRay(double angle, double gap) {
        boolean left = Math.cos(angle) < 0;
        label.setAlignment(left ? Pos.CENTER_RIGHT : Pos.CENTER_LEFT);
        label.relocate(left ? -gap - label.getWidth() : gap, -label.getHeight() / 2);
        double degrees = Math.toDegrees(angle) + (left ? 180 : 0);
        double pivotX = left ? gap + label.getWidth() : -gap;
        label.getTransforms().setAll(new Rotate(degrees, pivotX, label.getHeight() / 2));
    }

    private void size(double radius, double em) {
        if (radius == laidOutFor) {
            return;
        }
        laidOutFor = radius;
        core.setRadius(radius);
        inner.setRadius(radius * 0.84);
        focus.setRadius(radius * 1.25 + 5);
        beat.setRadiusX(radius * 1.22);
        beat.setRadiusY(radius * 1.22);
        double corner = radius * 1.05;
        diamond.getPoints().setAll(0.0, -corner, corner, 0.0, 0.0, corner, -corner, 0.0);
        hatching.radius(radius);
        small = radius <= UID_FROM_EM * em;
        uidText.setVisible(!small);
        double scale = radius / 2.2 / 14 * (small ? 1.35 : 1);
        glyph.setScaleX(scale);
        glyph.setScaleY(scale);
        glyph.setTranslateY(small ? 0 : -radius * GLYPH_UP);
    }

    private static Circle circle(String styleClass) {
        Circle circle = new Circle();
        circle.getStyleClass().add(styleClass);
        return circle;
    }

    private static Text text(String styleClass) {
        Text text = new Text();
        text.getStyleClass().add(styleClass);
        text.setBoundsType(TextBoundsType.VISUAL);
        // Its font comes with the style sheet, later than the text: whenever the bounds change, their middle goes to the origin.
        text.layoutBoundsProperty().addListener((property, before, now) -> {
            text.setTranslateX(-now.getCenterX());
            text.setTranslateY(-now.getCenterY());
        });
        return text;
    }
}
