package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.model.preferences.PreferencesModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.SimulationDialog;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Digits;

/** Replaces the ring while there is no node, and offers ways to get a cluster. */
final class EmptyState {
    private static final long SEARCH_PERIOD_NS = TimeUnit.SECONDS.toNanos(3);

    private final Desk desk;
    private final Node root;
    private ClusterFeed shownFeed;
    private EmptyModel shown;
    private Optional<List<String>> answered = Optional.empty();
    private long searchedAtNs;

    @FXML
    private Label title;

    @FXML
    private Label explanation;

    @FXML
    private Node ways;

    @FXML
    private Button demo;

    @FXML
    private Button startNode;

    @FXML
    private Label command;

    EmptyState(Desk desk, NodeActions actions) {
        this.desk = desk;
        root = Fxml.load(this, "empty.fxml");
        startNode.setOnAction(event -> actions.addNode(Uid.NOBODY));
    }

    Node node() {
        return root;
    }

    void refresh() {
        if (desk.feed() != shownFeed) {
            shownFeed = desk.feed();
            shown = null;
            answered = Optional.empty();
            searchedAtNs = desk.clock().elapsedNs() - SEARCH_PERIOD_NS;
        }
        EmptyModel model = new EmptyModel(desk.feed().mode(), desk.feed().nodesOfItsOwn(), desk.settings(), answered);
        if (model.isSearching()
                && Visibility.isVisible(root)
                && desk.clock().elapsedNs() - searchedAtNs >= SEARCH_PERIOD_NS) {
            search(model.settings());
        }
        if (model.equals(shown)) {
            return;
        }
        shown = model;
        title.setText(model.title());
        explanation.setText(model.explanation());
        command.setText(model.command());
        Visibility.show(model.isMissing(), ways);
        Visibility.show(!desk.readOnly() && desk.feed().nodes().whyNoStart().isEmpty(), startNode);
        demo.setDisable(desk.readOnly());
    }

    private void search(FeedSettings settings) {
        searchedAtNs = desk.clock().elapsedNs();
        ClusterFeed asking = shownFeed;
        desk.feeds().search(settings.bind(), settings).thenAccept(found -> {
            if (asking == shownFeed) {
                answered = Optional.of(found.stream()
                        .map(cluster -> cluster.listing().name())
                        .distinct()
                        .toList());
            }
        });
    }

    @FXML
    private void startDemo() {
        demo.setDisable(true);
        desk.feeds().startDemo();
    }

    @FXML
    private void simulate() {
        SimulationDialog.show(desk, () -> {});
    }

    @FXML
    private void findClusters() {
        desk.findClusters();
    }

    @FXML
    private void copyCommand() {
        Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, command.getText()));
    }

    @FXML
    private void askPort() {
        TextField field = new TextField(String.valueOf(desk.settings().port()));
        field.setId(Ids.Cluster.PORT_FIELD);
        field.setAccessibleText("Discovery port");
        Dialogs.Question question = new Dialogs.Question(
                Ids.Cluster.PORT_QUESTION,
                "Change the discovery port",
                "Enter a UDP port from 1 to " + PreferencesModel.PORT_MAX + ".",
                "Search",
                "Cancel");
        Dialogs.askForText(
                desk, question, field, PreferencesModel::portComplaint, typed -> !typed.isEmpty(), typed -> desk.feeds()
                        .connect(desk.settings().withPort(Integer.parseInt(Digits.field(typed)))));
    }
}
