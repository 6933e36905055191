package org.gavel.desktop.screens.cluster;

import java.util.EnumMap;
import java.util.Map;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.SVGPath;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.Visibility;
import org.gavel.desktop.ui.glossary.GlossaryTerm;
import org.gavel.protocol.identity.Uid;

/** Shows one node: a summary, a collapsible section for each protocol, and the actions on the node. */
final class Inspector {
    private final Desk desk;
    private final NodeActions actions;
    private final Node root;
    private final RoleMark mark = new RoleMark(RoleMark.Kind.IDLE);
    private final SVGPath glyph = Glyphs.shape("", "inspector-glyph");
    private final BeliefTable beliefs = new BeliefTable();
    private final InspectorRows summary = new InspectorRows(false);
    private final Map<InspectorSection, SectionPane> sections = new EnumMap<>(InspectorSection.class);
    private final Map<NodeAction, Button> buttons = new EnumMap<>(NodeAction.class);
    private final Map<NodeAction, Tooltip> tips = new EnumMap<>(NodeAction.class);
    private final Button replay = new Button("Replay its last election");
    private Uid shown = Uid.NOBODY;
    private Election lastElection;

    @FXML
    private StackPane badge;

    @FXML
    private Label name;

    @FXML
    private Label uid;

    @FXML
    private Label duty;

    @FXML
    private Button close;

    @FXML
    private Label status;

    @FXML
    private Label statusTime;

    @FXML
    private VBox body;

    @FXML
    private HBox bar;

    Inspector(Desk desk, NodeActions actions, Runnable onClose) {
        this.desk = desk;
        this.actions = actions;
        root = Fxml.load(this, "inspector.fxml");
        badge.getChildren().addAll(mark, glyph);
        close.setOnAction(event -> onClose.run());
        body.getChildren().add(0, beliefs);
        body.getChildren().add(summary);
        for (InspectorSection section : InspectorSection.values()) {
            sections.put(section, new SectionPane(section));
        }
        body.getChildren().addAll(sections.values());
        replay.setId(Ids.Cluster.INSPECTOR_ELECTION);
        replay.getStyleClass().add("link");
        replay.setOnAction(event -> desk.past().show(lastElection));
        sections.get(InspectorSection.ELECTION).add(replay);
        wire(NodeAction.PAUSE, Ids.Cluster.PAUSE);
        wire(NodeAction.ISOLATE, Ids.Cluster.ISOLATE);
        wire(NodeAction.RESTART, Ids.Cluster.RESTART);
        wire(NodeAction.FORGET, Ids.Cluster.FORGET);
        wire(NodeAction.SHUT_DOWN, Ids.Cluster.SHUT_DOWN);
        wire(NodeAction.KILL, Ids.Cluster.KILL);
    }

    /** A disabled button shows no tooltip, so the tooltip belongs to the box around it. */
    private void wire(NodeAction action, String id) {
        Button button = (Button) bar.lookup("#" + id);
        button.setOnAction(event -> actions.perform(action, shown));
        Tooltip tip = new Tooltip();
        Tooltip.install(button.getParent(), tip);
        buttons.put(action, button);
        tips.put(action, tip);
    }

    Node node() {
        return root;
    }

    /** Moves the keyboard focus to the first section. */
    void focus() {
        sections.get(InspectorSection.ELECTION).focus();
    }

    void show(NodeView node, ClusterView view, String auctionInFocus) {
        shown = node.uid();
        NodeView inFocus = node.in(auctionInFocus);
        InspectorSummary model = new InspectorSummary(inFocus, view);
        mark.setKind(RoleMark.Kind.of(inFocus, view));
        glyph.setContent(
                switch (mark.kind()) {
                    case MANAGER -> Glyphs.CROWN_OUTLINE;
                    case AUCTIONEER -> Glyphs.GAVEL_OUTLINE;
                    case FOLLOWER -> Glyphs.COPIES;
                    case CANDIDATE -> Glyphs.FLAG;
                    default -> "";
                });
        name.setText(node.name());
        uid.setText("ID " + node.shortUid());
        duty.setText(ReadingOrder.leftToRight(model.duty(desk.board().get())));
        GlossaryTerm.attach(
                duty, inFocus.role() == Role.FORMER ? "" : inFocus.role().word());
        Visibility.show(model.hasReported(), beliefs);
        beliefs.show(NodeBeliefs.of(node, view, auctionInFocus));
        showStatus(model.status());
        summary.show(model.rows(desk.phones().get()));
        for (SectionPane section : sections.values()) {
            Visibility.show(model.hasReported(), section);
            section.show(model);
        }
        lastElection = view.elections().lastOf(node.uid()).orElse(null);
        Visibility.show(lastElection != null, replay);
        replay.setAccessibleHelp(lastElection == null ? "" : lastElection.sentence());
        showActions(desk.view().get().node(node.uid()).orElse(node));
    }

    private void showStatus(InspectorSummary.Status now) {
        String style =
                switch (now.tone()) {
                    case GOOD -> "good-text";
                    case WARNING -> "warning-text";
                    case BAD -> "bad-text";
                };
        if (!status.getStyleClass().contains(style)) {
            status.getStyleClass().setAll("label", style);
        }
        status.setText(now.word());
        statusTime.setText(now.time());
    }

    /** The actions apply to the node as it is, which may be ahead of a slowed-down election. */
    private void showActions(NodeView node) {
        Visibility.show(actions.anything(), bar);
        buttons.forEach((action, button) -> {
            boolean forStopped = action == NodeAction.RESTART || action == NodeAction.FORGET;
            Visibility.show(forStopped != node.health().isLiving(), button.getParent());
            String why = actions.whyNot(action, node).orElse("");
            button.setDisable(!why.isEmpty());
            button.setAccessibleHelp(why);
            String key = action.key().isEmpty() ? "" : " (" + action.key() + ")";
            tips.get(action).setText(why.isEmpty() ? action.word() + " " + node.name() + key : why);
        });
    }
}
