package org.gavel.desktop.shell.bars;

import java.util.ArrayList;
import java.util.List;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.shape.Circle;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.phones.PhoneDialogs;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.SimulationDialog;
import org.gavel.desktop.ui.Visibility;
import org.gavel.desktop.ui.glossary.Glossary;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows a {@link Header} above the screens, with the menu that switches to another cluster. */
public final class TopBar {
    private static final double DOT_RADIUS_PX = 3.5;

    private final Desk desk;
    private Content shown;

    @FXML
    private FittingRow root;

    @FXML
    private Node screenPart;

    @FXML
    private Label screen;

    @FXML
    private MenuButton source;

    @FXML
    private Label cluster;

    @FXML
    private Label place;

    @FXML
    private MenuItem find;

    @FXML
    private MenuItem live;

    @FXML
    private MenuItem demo;

    @FXML
    private MenuItem simulation;

    @FXML
    private MenuItem details;

    @FXML
    private Label dropped;

    @FXML
    private Label readOnly;

    @FXML
    private Label status;

    @FXML
    private Label nodes;

    @FXML
    private Node managerPart;

    @FXML
    private Label manager;

    @FXML
    private Label agreement;

    @FXML
    private Node phonePart;

    @FXML
    private Button phones;

    @FXML
    private Label phoneWords;

    @FXML
    private Label phoneAddress;

    @FXML
    private Node bidderPart;

    @FXML
    private Button bidder;

    @FXML
    private Button help;

    /** The bidder is null where nobody can bid, and empty before the user has chosen a name. */
    private record Content(ScreenId screen, Header header, String bidder, String webAddress) {}

    /** Creates the header for the cluster of this desk. */
    public TopBar(Desk desk, Runnable onHelp) {
        this.desk = desk;
        Fxml.load(this, "top-bar.fxml");
        find.setOnAction(event -> desk.findClusters());
        live.setOnAction(event -> desk.feeds().connect(desk.settings()));
        demo.setOnAction(event -> desk.feeds().startDemo());
        demo.setDisable(desk.readOnly());
        simulation.setOnAction(event -> SimulationDialog.show(desk, () -> {}));
        source.setOnShowing(event -> fillMenu(desk.view().get()));
        Visibility.show(desk.readOnly(), readOnly);
        bidder.setOnAction(event -> desk.open(ScreenId.PREFERENCES));
        phones.setOnAction(event -> PhoneDialogs.invite(desk));
        help.setOnAction(event -> onHelp.run());
        source.setTooltip(new Tooltip());
        status.setTooltip(new Tooltip());
        manager.setTooltip(new Tooltip());
        manager.getTooltip().getStyleClass().add("telling");
        readOnly.setTooltip(new Tooltip("The app was started with --read-only, so it cannot change anything"));
        dropped.setTooltip(new Tooltip("Events arrived faster than they could be shown, so some are missing here"));
        bidder.setTooltip(new Tooltip("Change your name in Preferences"));
        help.setTooltip(new Tooltip("Help and keyboard shortcuts (F1)"));
    }

    Node root() {
        return root;
    }

    void show(ScreenId front, ClusterView view) {
        boolean bids = !desk.readOnly() && desk.feed().mode() != FeedMode.REPLAY;
        Content content = new Content(
                front,
                Header.of(desk.feed(), view),
                bids ? desk.settings().name() : null,
                desk.phones().get().shortAddress());
        if (!content.equals(shown)) {
            shown = content;
            fill(content);
            arrange(content);
        }
        if (source.isShowing()) {
            fillMenu(view);
        }
    }

    private void fillMenu(ClusterView view) {
        live.setText("Connect to the cluster “" + desk.settings().cluster() + "”");
        details.setText(Header.details(desk.feed(), view));
    }

    private void fill(Content content) {
        Header header = content.header();
        screen.setText(content.screen().title());
        cluster.setText(header.cluster());
        place.setText(header.place());
        source.setAccessibleText("Cluster " + header.cluster() + ", " + header.place());
        source.getTooltip().setText(header.cluster() + " · " + desk.feed().place());
        dropped.setText(header.dropped());
        phoneAddress.setText(content.webAddress());
        nodes.setText(header.nodes());
        fillStatus(header);
        fillManager(header.manager());
        if (content.bidder() != null) {
            boolean named = !content.bidder().isEmpty();
            bidder.setText(named ? content.bidder() : "Set your name");
            bidder.setAccessibleText(named ? "You are bidding as " + content.bidder() : null);
        }
    }

    private void fillStatus(Header header) {
        String sentence = desk.feed().mode().sentence();
        status.setText(header.status());
        status.getTooltip().setText(sentence);
        status.setAccessibleText(header.status() + ". " + sentence);
        switch (header.state()) {
            case LIVE -> styleStatus("good", new Circle(DOT_RADIUS_PX));
            case SIMULATION -> styleStatus("follow", new FontIcon(Feather.CPU));
            case REPLAY -> styleStatus("elect", new FontIcon(Feather.ROTATE_CCW));
            case PAUSED -> styleStatus("warning", new FontIcon(Feather.PAUSE));
            case NO_QUORUM, OUT_OF_REACH -> styleStatus("warning", new FontIcon(Feather.ALERT_TRIANGLE));
            case POWER_OFF -> styleStatus("warning", new FontIcon(Feather.POWER));
            case STARTING -> styleStatus("follow", new FontIcon(Feather.LOADER));
            case SEARCHING -> styleStatus("stale", new FontIcon(Feather.SEARCH));
            default -> styleStatus("bad", new FontIcon(Feather.WIFI_OFF));
        }
    }

    private void styleStatus(String tone, Node icon) {
        icon.getStyleClass().add("status-icon");
        status.getStyleClass().setAll("label", "chip", tone);
        status.setGraphic(icon);
    }

    private void fillManager(Header.Manager claim) {
        String sentence = (claim.text() + " " + claim.note()).strip();
        manager.setText(claim.text());
        manager.setAccessibleText(sentence);
        manager.getTooltip().setText(sentence + "\n" + Glossary.line("manager"));
        agreement.setText(claim.note());
        switch (claim.agreement()) {
            case AGREED -> styleManager("agreed", new RoleMark(RoleMark.Kind.MANAGER));
            case DISPUTED -> styleManager("disputed", new FontIcon(Feather.ALERT_TRIANGLE));
            default -> styleManager("stale", new FontIcon(Feather.HEXAGON));
        }
    }

    private void styleManager(String tone, Node icon) {
        manager.getStyleClass().setAll("label", "small", tone);
        manager.setGraphic(icon);
    }

    /**
     * Chooses the parts for this screen. A bidder needs to see who they are more than who the manager is, and a lesson
     * draws a cluster of its own, which figures about this one would contradict.
     */
    private void arrange(Content content) {
        boolean bidding = content.screen() == ScreenId.AUCTIONS || content.screen() == ScreenId.CHECKOUT;
        boolean aboutNodes = !bidding
                && content.screen() != ScreenId.LEARN
                && !content.header().nodes().isEmpty();
        boolean named = content.bidder() != null;
        List<Node> optional = new ArrayList<>();
        if (aboutNodes) {
            optional.add(nodes);
        }
        boolean invites = desk.feed().mode() != FeedMode.REPLAY && content.screen() != ScreenId.LEARN;
        boolean served = !content.webAddress().isEmpty();
        if (invites && served) {
            optional.add(phoneAddress);
        }
        optional.addAll(List.of(screenPart, place));
        if (aboutNodes) {
            optional.add(agreement);
        }
        if (named && !bidding) {
            optional.add(bidderPart);
        }
        if (invites) {
            optional.add(bidding ? 0 : optional.size(), phoneWords);
        }
        Visibility.show(content.screen() != ScreenId.LEARN, status);
        Visibility.show(invites, phonePart);
        Visibility.show(served, phoneAddress);
        Visibility.show(aboutNodes, nodes, managerPart, agreement);
        Visibility.show(named, bidderPart);
        Visibility.show(
                content.screen() == ScreenId.TIMELINE
                        && !content.header().dropped().isEmpty(),
                dropped);
        root.setOptional(optional);
    }
}
