package org.gavel.desktop.ui;

import java.util.Locale;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.protocol.monitor.DownCause;

/** The small shape of a node's role, for headers, lists and legends. Its size follows the font size. */
public final class RoleMark extends StackPane {
    /** What a node is drawn as. Each kind has its own shape or sign, so that colour is never the only cue. */
    public enum Kind {
        MANAGER("Manager"),
        AUCTIONEER("Auctioneer"),
        FOLLOWER("Follower"),
        CANDIDATE("Candidate"),
        IDLE("Idle"),
        CRASHED("Crashed"),
        SUSPECTED("Suspected"),
        STARTING("Starting"),
        OFF("Off"),
        /** No node is responding, so the state of this one is unknown. */
        UNKNOWN("Unknown");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }

        public String styleClass() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns the kind of a node of this view. */
        public static Kind of(NodeView node, ClusterView view) {
            NodePower power = view.power().of(node.uid());
            if (power != NodePower.ON) {
                return power == NodePower.STARTING ? STARTING : OFF;
            }
            if (node.isOutOfReach()) {
                return UNKNOWN;
            }
            // If no node responds, silence proves nothing: this computer may be the one that is cut off.
            if (node.health() == NodeHealth.DEAD && !(view.isStale() && node.cause() == DownCause.SILENT)) {
                return CRASHED;
            }
            if (view.isStale()) {
                return UNKNOWN;
            }
            if (node.health() != NodeHealth.ALIVE) {
                return SUSPECTED;
            }
            if (!node.status().isMember()) {
                return STARTING;
            }
            return node.electing() && !node.role().leads() && node.role() != Role.FORMER ? CANDIDATE : of(node.role());
        }

        /** Returns the kind of a responding node with this role. */
        public static Kind of(Role role) {
            return switch (role) {
                case INM -> MANAGER;
                case ACTIVE, FORMER -> AUCTIONEER;
                case FOLLOWER -> FOLLOWER;
                case IDLE -> IDLE;
            };
        }
    }

    private static final String STYLE_SHEET =
            RoleMark.class.getResource("role-mark.css").toExternalForm();

    private final Text sign = new Text("?");
    private Kind kind;

    public RoleMark(Kind kind) {
        getStylesheets().add(STYLE_SHEET);
        sign.getStyleClass().add("role-mark-sign");
        sign.setBoundsType(TextBoundsType.VISUAL);
        getChildren().add(sign);
        setKind(kind);
    }

    public Kind kind() {
        return kind;
    }

    public void setKind(Kind newKind) {
        if (newKind == kind) {
            return;
        }
        if (kind == null) {
            getStyleClass().add("role-mark");
        } else {
            getStyleClass().remove("mark-" + kind.styleClass());
        }
        kind = newKind;
        getStyleClass().add("mark-" + kind.styleClass());
        sign.setVisible(kind == Kind.SUSPECTED || kind == Kind.UNKNOWN);
    }
}
