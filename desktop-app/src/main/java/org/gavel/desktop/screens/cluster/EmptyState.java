package org.gavel.desktop.screens.cluster;

import java.util.Map;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.model.preferences.PreferencesModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;

/** Replaces the ring while there is no node, and offers ways to get a cluster. */
final class EmptyState {
    private final Desk desk;
    private final Node root;
    private ClusterFeed shownFeed;
    private EmptyModel shown;

    @FXML
    private Label title;

    @FXML
    private Label explanation;

    @FXML
    private Node ways;

    @FXML
    private Button demo;

    @FXML
    private Button lan;

    @FXML
    private Button startNode;

    @FXML
    private Label command;

    EmptyState(Desk desk, NodeActions actions) {
        this.desk = desk;
        root = Fxml.load(this, "empty.fxml");
        startNode.setOnAction(event -> actions.addNode());
    }

    Node node() {
        return root;
    }

    void refresh() {
        EmptyModel model = new EmptyModel(desk.feed().mode(), desk.feed().nodesOfItsOwn(), desk.settings());
        if (model.equals(shown) && desk.feed() == shownFeed) {
            return;
        }
        shown = model;
        shownFeed = desk.feed();
        title.setText(model.title());
        explanation.setText(model.explanation());
        command.setText(model.command());
        Visibility.show(model.isSearching(), ways);
        Visibility.show(model.isLoopback(), lan);
        Visibility.show(!desk.readOnly() && desk.feed().nodes().whyNoStart().isEmpty(), startNode);
        demo.setDisable(desk.readOnly());
    }

    @FXML
    private void startDemo() {
        demo.setDisable(true);
        desk.feeds().startDemo();
    }

    @FXML
    private void simulate() {
        desk.feeds().startSimulation();
    }

    /** The choice lasts for this run; the settings make it permanent. */
    @FXML
    private void searchLan() {
        desk.feeds().connect(desk.settings().withBind("lan"));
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
                        .connect(desk.settings().withPort(Integer.parseInt(typed.strip()))));
    }
}
