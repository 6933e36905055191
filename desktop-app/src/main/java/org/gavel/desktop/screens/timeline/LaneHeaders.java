package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The column to the left of the diagram, with each lane's role mark, name, role and ID. */
final class LaneHeaders extends Pane {
    /** A lower lane has room for one line only. */
    private static final double TWO_LINES_HEIGHT = 36;

    private static final String YOU = "Bidder (you)";

    /** What a header shows. The kind is null for a client. */
    private record Content(String name, RoleMark.Kind kind, String role, String id, boolean isMinor) {}

    private final Label corner = Labels.of("", "caption");
    private final Pane list = new Pane();
    private final Rectangle clip = new Rectangle();
    private List<Content> contents = List.of();
    private List<Boolean> twoLines = List.of();

    LaneHeaders() {
        getStyleClass().add("lane-headers");
        corner.getStyleClass().add("lane-corner");
        corner.setManaged(false);
        list.setManaged(false);
        list.setClip(clip);
        getChildren().addAll(corner, list);
    }

    /**
     * Shows the roles that the nodes have in a view, and returns whether the headers must be arranged again.
     *
     * @param user the name under which the user bids
     */
    boolean show(List<SpaceTimeDiagram.Lane> lanes, ClusterView view, String user) {
        String time = TimeOfDay.of(view.nowMs());
        corner.setText(view.nodes().isEmpty() ? "" : "Role at " + time.substring(0, time.indexOf('.')));
        Map<Object, NodeView> nodes = new HashMap<>();
        view.nodes().forEach(node -> nodes.put(node.uid(), node));
        List<Content> next = new ArrayList<>();
        for (SpaceTimeDiagram.Lane lane : lanes) {
            if (lane.key() instanceof Uid uid) {
                NodeView node = nodes.get(uid);
                RoleMark.Kind kind = node == null ? RoleMark.Kind.UNKNOWN : RoleMark.Kind.of(node, view);
                next.add(new Content(
                        lane.name(), kind, node == null ? "Gone" : role(node, kind), uid.shortForm(), lane.isMinor()));
            } else {
                next.add(new Content(lane.name(), null, lane.name().equals(user) ? YOU : "Bidder", "", false));
            }
        }
        if (!next.equals(contents)) {
            contents = next;
            twoLines = null;
        }
        return twoLines == null;
    }

    private static String role(NodeView node, RoleMark.Kind kind) {
        return kind == RoleMark.Kind.CRASHED && node.cause() != DownCause.CRASHED
                ? "Down"
                : kind == RoleMark.Kind.MANAGER && node.leadsAuction() ? "Leads both" : kind.word();
    }

    /** Places the headers beside their lanes. */
    void arrange(CanvasScale plot, double unit) {
        List<Boolean> wanted = IntStream.range(0, contents.size())
                .mapToObj(lane -> plot.rows().height(lane) >= TWO_LINES_HEIGHT)
                .toList();
        if (!wanted.equals(twoLines)) {
            twoLines = wanted;
            List<Node> headers = new ArrayList<>();
            for (int lane = 0; lane < contents.size(); lane++) {
                // Only the changed headers are created again, because a ring may have 100 nodes.
                Object key = List.of(contents.get(lane), wanted.get(lane));
                Node old = lane < list.getChildren().size() ? list.getChildren().get(lane) : null;
                Node header = old != null && key.equals(old.getUserData())
                        ? old
                        : header(contents.get(lane), wanted.get(lane));
                header.setUserData(key);
                headers.add(header);
            }
            list.getChildren().setAll(headers);
            list.applyCss();
        }
        corner.resizeRelocate(0, 0, getWidth(), Math.round(CanvasScale.AXIS_HEIGHT * unit));
        clip.setY(CanvasScale.LANES_TOP * unit);
        clip.setWidth(getWidth());
        clip.setHeight(Math.max(0, getHeight() - clip.getY()));
        for (int lane = 0; lane < contents.size(); lane++) {
            Node header = list.getChildren().get(lane);
            double height = Math.round(plot.rows().height(lane) * unit);
            header.setVisible(plot.showsLane(lane));
            header.resizeRelocate(0, Math.round(plot.y(lane) * unit - height / 2), getWidth(), height);
        }
    }

    private static Node header(Content content, boolean twoLines) {
        StackPane mark =
                new StackPane(content.kind() == null ? new FontIcon(Feather.USER) : new RoleMark(content.kind()));
        mark.getStyleClass().add("lane-mark");
        String role = content.id().isEmpty() ? content.role() : content.role() + " · " + content.id();
        Label name = Labels.of(ReadingOrder.leftToRight(content.name()), "strong");
        HBox header = new HBox(mark);
        if (twoLines) {
            VBox lines = new VBox(name, Labels.of(role, "caption"));
            lines.setAlignment(Pos.CENTER_LEFT);
            header.getChildren().add(lines);
        } else {
            // A bidder's icon tells the role, which leaves the room to the name.
            String brief = content.isMinor() ? content.role() : content.role().equals(YOU) ? "(you)" : content.id();
            header.getChildren().addAll(name, Labels.untruncated(brief, "caption"));
        }
        header.getStyleClass().add("lane-header");
        header.setManaged(false);
        name.setTooltip(new Tooltip(content.name() + ": " + role));
        return header;
    }
}
