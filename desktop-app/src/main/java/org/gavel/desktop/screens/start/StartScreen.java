package org.gavel.desktop.screens.start;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.cli.SharedOptions;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.ClusterListing;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;
import picocli.CommandLine.TypeConversionException;

/** Lists the clusters that answer on this computer and its network, and connects to the one that the user chooses. */
public final class StartScreen {
    /** A search asks three times, so a whole class stays below the rate at which a node answers. */
    private static final long SEARCH_PERIOD_NS = TimeUnit.SECONDS.toNanos(3);

    private final Desk desk;
    private final List<String> binds;
    private final Function<String, Phrase> givenPassphrase;
    private final Runnable onLeave;
    private final Parent root;
    private final FoundClusters found = new FoundClusters();
    private final Set<String> searching = new HashSet<>();
    private final List<Address> typedPeers = new ArrayList<>();
    private List<FoundCluster> shown;
    private long searchedAtNs = System.nanoTime() - SEARCH_PERIOD_NS;

    @FXML
    private Node networkCard;

    @FXML
    private VBox network;

    @FXML
    private Node computerCard;

    @FXML
    private VBox computer;

    @FXML
    private Button demo;

    @FXML
    private Button help;

    @FXML
    private Button back;

    /**
     * Creates the screen.
     *
     * @param binds the networks to search, in the form of {@code --bind}
     * @param givenPassphrase maps a cluster's name to the passphrase that was given for it as an option, or to null
     * @param onLeave runs when the user has chosen where to go
     * @param onBack returns to the previous screen; null if there is none
     */
    public StartScreen(
            Desk desk,
            List<String> binds,
            Function<String, Phrase> givenPassphrase,
            Runnable onLeave,
            Runnable onBack,
            Runnable onHelp) {
        this.desk = desk;
        this.binds = List.copyOf(binds);
        this.givenPassphrase = givenPassphrase;
        this.onLeave = onLeave;
        root = Fxml.load(this, "start.fxml");
        help.setOnAction(event -> onHelp.run());
        demo.setDisable(desk.readOnly());
        back.setOnAction(event -> onBack.run());
        Visibility.show(onBack != null, back);
        root.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && back.isVisible()) {
                back.fire();
            }
        });
        show();
    }

    public Parent root() {
        return root;
    }

    /** Starts the searches that are due. Call it regularly while the screen is visible. */
    public void tick() {
        if (System.nanoTime() - searchedAtNs < SEARCH_PERIOD_NS) {
            return;
        }
        searchedAtNs = System.nanoTime();
        FeedSettings settings = settings();
        for (String bind : binds) {
            if (searching.add(bind)) {
                desk.feeds().search(bind, settings).thenAccept(clusters -> {
                    searching.remove(bind);
                    found.update(bind, clusters);
                    show();
                });
            }
        }
    }

    private FeedSettings settings() {
        return desk.settings()
                .withPeers(Stream.concat(desk.settings().peers().stream(), typedPeers.stream())
                        .distinct()
                        .toList());
    }

    private void show() {
        if (found.all().equals(shown)) {
            return;
        }
        shown = found.all();
        boolean hasNetwork = !binds.equals(List.of(FeedSettings.LOOPBACK));
        fill(network, shown.stream().filter(one -> !one.isOnThisComputer()).toList());
        fill(computer, shown.stream().filter(FoundCluster::isOnThisComputer).toList());
        Visibility.show(hasNetwork, networkCard);
        Visibility.show(!hasNetwork || shown.stream().anyMatch(FoundCluster::isOnThisComputer), computerCard);
    }

    private void fill(VBox list, List<FoundCluster> clusters) {
        list.getChildren().setAll(clusters.stream().map(this::row).toList());
        if (clusters.isEmpty()) {
            Label nothing = Labels.of("Nothing found yet", "subtle", "start-row", "divided");
            nothing.setMaxWidth(Double.MAX_VALUE);
            list.getChildren().add(nothing);
        }
    }

    private Node row(FoundCluster cluster) {
        ClusterListing listing = cluster.listing();
        StackPane icon = new StackPane(new FontIcon(Feather.SHARE_2));
        icon.getStyleClass().add("start-icon");
        Label name = Labels.of(ReadingOrder.leftToRight(listing.name()), "title", "cluster-name");
        name.setGraphic(listing.secured() ? new FontIcon(Feather.LOCK) : null);
        VBox words = new VBox(name, Labels.of(FoundClusters.describe(listing), "small", "subtle"));
        words.getStyleClass().add("start-words");
        HBox.setHgrow(words, Priority.ALWAYS);
        Button open = new Button(listing.secured() ? "Join" : "Open");
        open.getStyleClass().addAll(listing.secured() ? List.of("start-choice", "accent") : List.of("start-choice"));
        open.setMinWidth(Region.USE_PREF_SIZE);
        open.setAccessibleText(open.getText() + " " + listing.name());
        open.setDisable(!listing.compatible());
        open.setOnAction(event -> connect(cluster));
        HBox row = new HBox(icon, words, open);
        row.getStyleClass().addAll("start-row", "divided");
        return row;
    }

    /** A passphrase that was given as an option is tried first; the app asks if it is missing or wrong. */
    private void connect(FoundCluster cluster) {
        FeedSettings named = settings().withCluster(cluster.listing().name()).withBind(cluster.bind());
        // Clusters of the same name on different networks are different clusters.
        boolean inUse =
                named.words() != null && cluster.bind().equals(desk.settings().bind());
        Phrase known = inUse ? named.words() : givenPassphrase.apply(named.cluster());
        FeedSettings chosen = named.withWords(cluster.listing().secured() ? known : null);
        if (!desk.feed().isAt(chosen) || desk.feed().isTurnedAway()) {
            desk.feeds().connect(chosen);
        }
        onLeave.run();
    }

    @FXML
    private void askAddress() {
        TextField field = new TextField();
        field.setId("start-address");
        field.setAccessibleText("Address of a computer");
        Dialogs.Question question = new Dialogs.Question(
                "start-address-question",
                "Connect by address",
                "Enter the address of a computer that runs a node, such as 192.168.1.7. Its cluster then appears here.",
                "Search",
                "Cancel");
        Dialogs.askForText(desk, question, field, StartScreen::complaint, typed -> false, typed -> {
            typedPeers.add(SharedOptions.peer(typed.strip()));
        });
    }

    /** A host name is not accepted, because looking it up at every key would block the window. */
    private static String complaint(String typed) {
        try {
            if (typed.strip().matches("\\d{1,3}(\\.\\d{1,3}){3}(:\\d+)?")) {
                SharedOptions.peer(typed.strip());
                return "";
            }
            return "Enter four numbers with dots between them.";
        } catch (TypeConversionException e) {
            return e.getMessage();
        }
    }

    @FXML
    private void startDemo() {
        desk.feeds().startDemo();
        onLeave.run();
    }

    @FXML
    private void simulate() {
        desk.feeds().startSimulation();
        onLeave.run();
    }

    @FXML
    private void openPreferences() {
        desk.open(ScreenId.PREFERENCES);
    }
}
