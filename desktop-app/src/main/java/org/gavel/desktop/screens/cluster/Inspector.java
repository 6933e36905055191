package org.gavel.desktop.screens.cluster;

import atlantafx.base.controls.Spacer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Election;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.screens.ring.NodeLook;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Rewind;
import org.gavel.desktop.ui.Visibility;
import org.gavel.desktop.ui.glossary.Glossary;
import org.gavel.desktop.ui.glossary.GlossaryTerm;
import org.gavel.protocol.identity.Uid;

/** The right pane: one node's inside, a tab per protocol, and what may be done to it. */
final class Inspector extends VBox {
    private final NodeActions actions;
    private final Label name = Labels.of("", "inspector-name");
    private final Label duty = Labels.untruncated("", "chip");
    private final Label where = Labels.wrapping("", "mono", "subtle", "inspector-where");
    private final Hyperlink election = new Hyperlink();
    private final Label sentence = Labels.wrapping("", "subtle", "sentence");
    private final Label hint = Labels.of("Click a node, or select one with the arrow keys, to inspect it.", "subtle");
    private final Map<InspectorTab, ToggleButton> tabs = new EnumMap<>(InspectorTab.class);
    private final VBox rows = new VBox();
    private final VBox body;
    private final FlowPane bar = new FlowPane();
    private final Map<NodeAction, Button> buttons = new EnumMap<>(NodeAction.class);
    private final Map<NodeAction, Tooltip> whyNots = new EnumMap<>(NodeAction.class);
    private final List<RowFigure> figures = new ArrayList<>();
    private List<String> underlined = List.of();
    private InspectorTab tab = InspectorTab.ELECTION;
    private Uid shown = Uid.NOBODY;
    /** The last one that the node had a part in. */
    private Election concerning;

    Inspector(NodeActions actions, Rewind past) {
        this.actions = actions;
        setId(Ids.Cluster.INSPECTOR);
        getStyleClass().addAll("card", "inspector");
        name.setId(Ids.Cluster.INSPECTOR_NAME);
        HBox head = new HBox(name, duty);
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("inspector-head");
        election.setId(Ids.Cluster.INSPECTOR_ELECTION);
        election.getStyleClass().add("election-sentence");
        election.setWrapText(true);
        election.setMinHeight(Region.USE_PREF_SIZE);
        election.setTooltip(new Tooltip("Replay this election (E)"));
        election.setOnAction(event -> past.show(concerning));
        hint.setWrapText(true);
        rows.setId(Ids.Cluster.INSPECTOR_ROWS);
        ScrollPane scroll = new ScrollPane(new VBox(where, election, sentence, rows));
        scroll.setFitToWidth(true);
        scroll.getStyleClass().add("inspector-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        body = new VBox(head, tabs(), scroll, buttons());
        body.getStyleClass().add("inspector-body");
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().setAll(hint);
    }

    private Node tabs() {
        FlowPane strip = new FlowPane();
        strip.getStyleClass().add("tab-strip");
        ToggleGroup group = new ToggleGroup();
        for (InspectorTab each : InspectorTab.values()) {
            ToggleButton button = new ToggleButton(each.word());
            button.setId(Ids.Cluster.tab(each.word()));
            button.getStyleClass().add("strip-tab");
            button.setToggleGroup(group);
            button.setTooltip(new Tooltip(each.sentence()));
            button.setOnAction(event -> {
                button.setSelected(true);
                tab = each;
            });
            tabs.put(each, button);
            strip.getChildren().add(button);
        }
        tabs.get(tab).setSelected(true);
        return strip;
    }

    private Node buttons() {
        bar.getStyleClass().add("inspector-buttons");
        for (NodeAction action : List.of(NodeAction.PAUSE, NodeAction.ISOLATE, NodeAction.RESTART, NodeAction.FORGET, NodeAction.KILL)) {
            Button button = new Button(action.word() + (action.asks() ? "…" : ""));
            button.setId(id(action));
            button.getStyleClass().add("small");
            button.setOnAction(event -> actions.perform(action, shown));
            if (action == NodeAction.KILL) {
                button.getStyleClass().addAll("danger", "button-outlined");
            }
            // A disabled button shows no tip: the area round it does.
            HBox area = new HBox(button);
            Tooltip why = new Tooltip();
            Tooltip.install(area, why);
            buttons.put(action, button);
            whyNots.put(action, why);
            bar.getChildren().add(area);
        }
        return bar;
    }

    private static String id(NodeAction action) {
        return switch (action) {
            case KILL -> Ids.Cluster.KILL;
            case RESTART -> Ids.Cluster.RESTART;
            case PAUSE -> Ids.Cluster.PAUSE;
            case ISOLATE -> Ids.Cluster.ISOLATE;
            case FORGET -> Ids.Cluster.FORGET;
            case DISMISS -> "dismiss";
        };
    }

    /** The first tab gets the focus: Enter on a node. */
    void enter() {
        if (!shown.isNobody()) {
            tabs.get(tab).requestFocus();
        }
    }

    void show(Uid selected, ClusterView view) {
        NodeView node = view.node(selected).orElse(null);
        shown = node == null ? Uid.NOBODY : selected;
        if (node == null) {
            if (getChildren().get(0) != hint) {
                getChildren().setAll(hint);
            }
            return;
        }
        if (getChildren().get(0) != body) {
            getChildren().setAll(body);
        }
        name.setText(node.name());
        duty.setText(node.health().isLiving() ? node.duty() : "was " + node.duty());
        String look = view.isStale() ? "stale" : NodeLook.of(node, false).styleClass();
        String chip = switch (look) {
            case "lead", "follow", "elect", "suspect" -> look;
            default -> "stale";
        };
        if (!duty.getStyleClass().contains(chip)) {
            duty.getStyleClass().setAll("label", "chip", chip);
        }
        GlossaryTerm.attach(duty, node.role() == Role.FORMER ? "" : node.role().word());
        String hex = node.uid().toString();
        where.setText(hex.substring(0, 4) + " " + hex.substring(4, 8) + " " + hex.substring(8, 12) + " " + hex.substring(12) + " · " + node.status().address());
        showElection(view.elections().lastOf(node.uid()).orElse(null));
        sentence.setText(tab.sentence());
        showRows(InspectorModel.rows(tab, node, view));
        Visibility.show(actions.anything(), bar);
        buttons.forEach((action, button) -> {
            String why = actions.whyNot(action, node).orElse("");
            button.setDisable(!why.isEmpty());
            button.setAccessibleHelp(why);
            whyNots.get(action).setText(why.isEmpty() ? action.question(node) : why);
        });
    }

    private void showElection(Election now) {
        concerning = now;
        Visibility.show(now != null, election);
        String text = now == null ? "" : ReadingOrder.leftToRight(now.sentence());
        election.setText(text);
        election.setAccessibleText("Last election: " + text);
    }

    private void showRows(List<InspectorRow> now) {
        while (figures.size() < now.size()) {
            RowFigure figure = new RowFigure();
            figures.add(figure);
        }
        for (int i = 0; i < now.size(); i++) {
            figures.get(i).show(now.get(i), i > 0 && now.get(i).meaning().equals(now.get(i - 1).meaning()));
        }
        underline(now.stream().map(InspectorRow::name).toList());
        if (rows.getChildren().size() != now.size()) {
            rows.getChildren().setAll(figures.subList(0, now.size()));
        }
    }

    /** Each word where it stands first. */
    private void underline(List<String> names) {
        if (!names.equals(underlined)) {
            underlined = names;
            Set<String> words = new HashSet<>();
            for (int i = 0; i < names.size(); i++) {
                GlossaryTerm.attach(figures.get(i).rowName, Glossary.usedIn(names.get(i)).stream().filter(words::add).findFirst().orElse(""));
            }
        }
    }

    /** A name on the left, a value on the right, and below what it means. */
    private static final class RowFigure extends VBox {
        private final Label rowName = Labels.untruncated("");
        private final Label value = Labels.of("", "mono");
        private final Label meaning = Labels.wrapping("", "meaning");

        RowFigure() {
            getStyleClass().add("inspector-row");
            value.setWrapText(true);
            value.setAlignment(Pos.CENTER_RIGHT);
            value.setTextAlignment(javafx.scene.text.TextAlignment.RIGHT);
            HBox line = new HBox(rowName, new Spacer(), value);
            line.getStyleClass().add("inspector-line");
            getChildren().addAll(line, meaning);
            setAccessibleRole(AccessibleRole.TEXT);
        }

        /** @param explained its sentence stands above already, or below a row like it */
        void show(InspectorRow row, boolean explained) {
            rowName.setText(row.name());
            value.setText(ReadingOrder.leftToRight(row.value()));
            meaning.setText(row.meaning());
            Visibility.show(!explained, meaning);
            setAccessibleText(row.name() + ": " + row.value() + ". " + row.meaning());
        }
    }
}
