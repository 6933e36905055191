package org.gavel.desktop.screens.ring;

import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Motion;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.identity.Uid;

/** One node of the ring: its shape and its label. It can be focused and selected. */
public final class NodeFigure extends Group {
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass BYSTANDER = PseudoClass.getPseudoClass("bystander");
    private static final PseudoClass NO_QUORUM = PseudoClass.getPseudoClass("no-quorum");
    private static final PseudoClass DETECTED = PseudoClass.getPseudoClass("detected");
    private static final PseudoClass DEPOSED = PseudoClass.getPseudoClass("deposed");
    private static final PseudoClass FADED = PseudoClass.getPseudoClass("faded");
    private static final PseudoClass ELSEWHERE = PseudoClass.getPseudoClass("elsewhere");
    /** A larger ring has room only for IDs. */
    private static final int NAMED_MAX = 48;

    private final AppClock clock;
    private final NodeShape shape;
    private final NodeLabel label;
    private Tooltip tooltip;
    private Motion glide;
    private NodeView shown;
    private Kind kind;
    private boolean named;

    NodeFigure(Uid uid, AppClock clock, Consumer<Uid> select, Consumer<Uid> restart) {
        this.clock = clock;
        shape = new NodeShape(uid.shortForm());
        label = new NodeLabel(RingPane.restartId(uid), () -> restart.accept(uid));
        setId(Ids.Cluster.node(uid));
        setFocusTraversable(true);
        setManaged(false);
        setAccessibleRole(AccessibleRole.BUTTON);
        getChildren().addAll(shape, label);
        setOnMousePressed(event -> {
            requestFocus();
            if (event.getButton() == MouseButton.PRIMARY) {
                select.accept(uid);
            }
        });
        focusedProperty().addListener((property, before, focused) -> {
            if (focused) {
                select.accept(uid);
            }
        });
        // A tooltip is a window, so it is created only for a node that the pointer visits.
        setOnMouseEntered(event -> {
            if (tooltip == null) {
                tooltip = new Tooltip();
                tooltip.textProperty().bind(accessibleTextProperty());
                Tooltip.install(this, tooltip);
            }
        });
    }

    NodeLabel label() {
        return label;
    }

    Kind kind() {
        return kind;
    }

    void setSelected(boolean selected) {
        pseudoClassStateChanged(SELECTED, selected);
    }

    /** Takes a seat, either at once or by gliding round the ring from where the figure is now. */
    void seat(RingLayout layout, int seat, boolean gliding) {
        Point2D from = new Point2D(getLayoutX() + getTranslateX(), getLayoutY() + getTranslateY());
        Point2D to = new Point2D(Math.rint(layout.seatX(seat)), Math.rint(layout.seatY(seat)));
        rest();
        setLayoutX(to.getX());
        setLayoutY(to.getY());
        if (gliding && shown != null && !from.equals(to)) {
            glide = new Motion(
                    clock,
                    Glide.DURATION_MS,
                    new Glide(this, new Point2D(layout.centreX(), layout.centreY()), from, to));
            glide.play();
        }
        shape.setRadius(layout.nodeRadius());
        named = layout.count() <= NAMED_MAX;
    }

    /** Returns the bounds of the node's shape within the ring, without its label. */
    public Bounds shapeBounds() {
        return localToParent(shape.getBoundsInParent());
    }

    /** Ends a glide at its destination. */
    void rest() {
        if (glide != null) {
            glide.finish();
            glide = null;
        }
    }

    /** Greys out a crashed node whose return would add no vote. */
    void setFaded(boolean faded) {
        pseudoClassStateChanged(FADED, faded);
    }

    void setHeart(boolean alive, boolean beating) {
        shape.setHeart(alive, beating);
    }

    /** Shows the node's state, and returns whether its label must be placed again. */
    boolean show(NodeView node, Focus focus, NodeNote note, boolean restartable, int missed) {
        ClusterView view = focus.view();
        Kind now = Kind.of(node, view);
        if (now != kind
                || shown.status() != node.status()
                || shown.health() != node.health()
                || shown.role() != node.role()) {
            setAccessibleText(NodeWords.spoken(node, now, view));
        }
        shown = node;
        // The kind decides the weight of the name, and so its width.
        boolean restyled = now != kind;
        if (restyled) {
            kind = now;
            getStyleClass().setAll("node-figure", kind.styleClass());
            shape.setKind(kind);
        }
        shape.setOtherRole(focus.otherRole(node).map(Kind::of).orElse(null));
        shape.setSuspected(kind != Kind.SUSPECTED
                && node.uid().equals(view.elections().scene().suspect()));
        pseudoClassStateChanged(ELSEWHERE, focus.isElsewhere(node));
        // An election has its own notes.
        boolean detected = missed > 0 && !view.elections().scene().isShown();
        if (detected != getPseudoClassStates().contains(DETECTED)) {
            pseudoClassStateChanged(DETECTED, detected);
            restyled = true;
        }
        pseudoClassStateChanged(
                DEPOSED, note.isOfDeposedLeader() || kind == Kind.AUCTIONEER && node.role() == Role.FORMER);
        pseudoClassStateChanged(NO_QUORUM, NodeNote.lacksQuorum(node, kind));
        String elected = view.elections().scene().auctionId();
        pseudoClassStateChanged(BYSTANDER, !elected.isEmpty() && !elected.equals(node.auctionId()));
        // Leaders and candidates can be compared by their IDs, even if their shapes are too small to hold them.
        boolean compared = kind == Kind.MANAGER || kind == Kind.AUCTIONEER || kind == Kind.CANDIDATE;
        boolean important = kind == Kind.MANAGER || kind == Kind.AUCTIONEER || kind == Kind.CRASHED || detected;
        boolean hasName = named || important;
        boolean reworded = label.show(new NodeLabel.Content(
                hasName && compared && !shape.showsId() ? node.shortUid() : "",
                hasName ? node.name() : node.shortUid(),
                detected ? NodeNote.missed(missed) : note,
                restartable,
                missed,
                important));
        return reworded || restyled;
    }
}
