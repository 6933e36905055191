package org.gavel.desktop.screens.start;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.screens.hosting.BackupDialogs;
import org.gavel.desktop.screens.hosting.EndingDialogs;
import org.gavel.desktop.screens.hosting.HostingDialogs;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.SimulationDialog;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.event.EventNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.text.Digits;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Lists the events and clusters on this computer and its network, and opens the one that the user chooses. */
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
    private final Map<KeyCode, Button> keys = new EnumMap<>(KeyCode.class);
    private List<KnownEvent> known = List.of();
    private List<EventAccess.Elsewhere> elsewhere = List.of();
    private boolean listing;
    private List<StartRow> shown;
    private long searchedAtNs;

    @FXML
    private Node networkCard;

    @FXML
    private VBox network;

    @FXML
    private Node computerCard;

    @FXML
    private VBox computer;

    @FXML
    private Label unreadable;

    @FXML
    private Button host;

    @FXML
    private Button backup;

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
        searchedAtNs = desk.clock().elapsedNs() - SEARCH_PERIOD_NS;
        this.binds = List.copyOf(binds);
        this.givenPassphrase = givenPassphrase;
        this.onLeave = onLeave;
        root = Fxml.load(this, "start.fxml");
        help.setOnAction(event -> onHelp.run());
        host.setDisable(desk.readOnly() || desk.events().isEmpty());
        host.setOnAction(event -> dialogs().host(network(binds.get(0))));
        backup.setDisable(host.isDisabled());
        backup.setOnAction(event -> new BackupDialogs(desk, desk.events().orElseThrow()).open(network(binds.get(0))));
        Visibility.show(false, unreadable);
        demo.setDisable(desk.readOnly());
        back.setOnAction(event -> onBack.run());
        Visibility.show(onBack != null, back);
        root.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && back.isVisible()) {
                back.fire();
            } else if (keys.containsKey(event.getCode()) && !event.isShortcutDown()) {
                // The key's letter must not be typed into the dialog that it opens.
                desk.ui().execute(keys.get(event.getCode())::fire);
            }
        });
        show();
    }

    public Parent root() {
        return root;
    }

    /** Gives the keyboard to the button that starts a demo cluster. */
    public void focus() {
        // The button is part of the window only once the scroll pane has its skin.
        root.applyCss();
        (demo.isDisabled() ? root : demo).requestFocus();
    }

    private HostingDialogs dialogs() {
        return new HostingDialogs(desk, desk.events().orElseThrow());
    }

    private EventNetwork network(String bind) {
        return new EventNetwork(bind, settings().port(), settings().peers());
    }

    private void listEvents(EventAccess events) {
        listing = true;
        List<String> troubles = new ArrayList<>();
        record Listed(List<KnownEvent> own, List<EventAccess.Elsewhere> others) {}
        desk.background()
                .call(() -> new Listed(events.all(troubles::add), events.ofOtherComputers()))
                .whenCompleteAsync(
                        (all, failure) -> {
                            listing = false;
                            known = failure == null ? all.own() : known;
                            elsewhere = failure == null ? all.others() : elsewhere;
                            unreadable.setText(
                                    failure == null ? String.join("\n", troubles) : Failures.message(failure));
                            Visibility.show(!unreadable.getText().isEmpty(), unreadable);
                            show();
                        },
                        desk.ui());
    }

    /** Starts the searches that are due. Call it regularly while the screen is visible. */
    public void tick() {
        if (desk.clock().elapsedNs() - searchedAtNs < SEARCH_PERIOD_NS) {
            return;
        }
        searchedAtNs = desk.clock().elapsedNs();
        desk.events().filter(any -> !listing).ifPresent(this::listEvents);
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
        List<StartRow> rows =
                StartRow.of(known, found.all(), elsewhere, desk.clock().today());
        boolean hasNetwork = !binds.equals(List.of(FeedSettings.LOOPBACK));
        Visibility.show(hasNetwork, networkCard);
        Visibility.show(
                !hasNetwork || unreadable.isVisible() || rows.stream().anyMatch(StartRow::isOnThisComputer),
                computerCard);
        if (!rows.equals(shown)) {
            shown = rows;
            keys.clear();
            keys.put(KeyCode.H, host);
            demo.getStyleClass().remove("accent");
            if (rows.stream()
                    .noneMatch(row -> row instanceof StartRow.Found one
                            && one.cluster().listing().secured())) {
                demo.getStyleClass().add("accent");
            }
            fill(network, rows.stream().filter(row -> !row.isOnThisComputer()).toList());
            fill(computer, rows.stream().filter(StartRow::isOnThisComputer).toList());
        }
    }

    private void fill(VBox list, List<StartRow> rows) {
        list.getChildren().setAll(rows.stream().map(this::row).toList());
        if (rows.isEmpty()) {
            Label nothing = Labels.of("Nothing found yet", "subtle", "start-row", "divided");
            nothing.setMaxWidth(Double.MAX_VALUE);
            list.getChildren().add(nothing);
        }
    }

    private Node row(StartRow row) {
        StackPane icon = new StackPane(
                row.isEvent() ? Glyphs.shape(Glyphs.GAVEL_OUTLINE, "start-gavel") : new FontIcon(Feather.SHARE_2));
        icon.getStyleClass().add("start-icon");
        Label name = Labels.shortenable(ReadingOrder.leftToRight(row.title()), "title", "cluster-name");
        VBox words = new VBox(name, Labels.wrapping(row.description(), "small", "subtle"));
        words.getStyleClass().add("start-words");
        HBox.setHgrow(words, Priority.ALWAYS);
        Button open = new Button(row.verb());
        open.getStyleClass().add("start-choice");
        open.setMinWidth(Region.USE_PREF_SIZE);
        open.setAccessibleText(row.verb() + " " + row.title());
        if (row instanceof StartRow.Found one) {
            offer(one.cluster(), name, open);
        } else if (row instanceof StartRow.Remembered one) {
            open.setOnAction(event -> open(one.event()));
            addKey(KeyCode.R, open);
        } else if (row instanceof StartRow.OfAnotherComputer one) {
            open.setDisable(desk.readOnly());
            open.setOnAction(event -> dialogs().resumeRestored(one.copy().event()));
        }
        HBox box = new HBox(icon, words, open);
        if (row instanceof StartRow.Remembered one && !desk.readOnly()) {
            box.getChildren().add(2, deleteButton(one));
            if (one.event().saved().runsNodes()) {
                words.getChildren().add(restoredLink(one));
            }
        }
        box.getStyleClass().addAll("start-row", "divided");
        return box;
    }

    private Hyperlink restoredLink(StartRow.Remembered row) {
        Hyperlink link = new Hyperlink("Restored from a copy?");
        link.setId("start-restored-" + row.event().name());
        link.getStyleClass().add("small");
        link.setAccessibleText("Was " + row.title() + " restored from a copy?");
        link.setOnAction(pressed -> dialogs().resumeRestored(row.event()));
        return link;
    }

    /** An event that cannot be resumed can be deleted only here. */
    private Button deleteButton(StartRow.Remembered row) {
        Button delete = new Button(null, new FontIcon(Feather.TRASH_2));
        delete.setId("start-delete-" + row.event().name());
        delete.getStyleClass().addAll("flat", "button-icon");
        delete.setTooltip(new Tooltip("Delete this event…"));
        delete.setAccessibleText("Delete " + row.title());
        delete.setOnAction(pressed -> new EndingDialogs(desk).delete(row.event()));
        return delete;
    }

    private void offer(FoundCluster cluster, Label name, Button open) {
        if (cluster.listing().secured()) {
            name.setGraphic(new FontIcon(Feather.LOCK));
            open.getStyleClass().add("accent");
        }
        open.setDisable(!cluster.listing().compatible());
        // A window that may change nothing watches an event like any other secured cluster.
        if (cluster.listing().isEvent() && !host.isDisabled()) {
            open.setOnAction(event -> dialogs().join(cluster.listing(), network(cluster.bind())));
            addKey(KeyCode.J, open);
        } else {
            open.setOnAction(event -> connect(cluster));
        }
    }

    /** Lets the key press this button, unless an earlier row has it. */
    private void addKey(KeyCode key, Button button) {
        if (keys.putIfAbsent(key, button) == null) {
            button.setTooltip(new Tooltip(button.getText() + " (" + key.getName() + ")"));
        }
    }

    private void open(KnownEvent event) {
        if (event.isStopped() && !desk.readOnly()) {
            dialogs().resume(event);
        } else {
            desk.openEvent(event);
        }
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
                "Enter the address of a computer that runs Gavel, such as 192.168.1.7. What it runs then appears here.",
                "Search",
                "Cancel");
        Dialogs.askForText(desk, question, field, StartScreen::complaint, typed -> false, typed -> {
            typedPeers.add(peer(Digits.field(typed)));
        });
    }

    /** A host name is not accepted, because looking it up at every key would block the window. */
    private static String complaint(String typed) {
        try {
            if (Digits.field(typed).matches("\\d{1,3}(\\.\\d{1,3}){3}(:\\d+)?")) {
                peer(Digits.field(typed));
                return "";
            }
            return "Enter four numbers with dots between them.";
        } catch (IllegalArgumentException e) {
            return "Each number must be at most 255, and a port at most 65535.";
        }
    }

    /** Port 0 stands for the one on which the nodes are discovered. */
    private static Address peer(String text) {
        return Address.parse(text.contains(":") ? text : text + ":0");
    }

    @FXML
    private void startDemo() {
        desk.feeds().startDemo();
        onLeave.run();
    }

    @FXML
    private void simulate() {
        SimulationDialog.show(desk, onLeave);
    }

    @FXML
    private void openLessons() {
        desk.open(ScreenId.LEARN);
    }

    @FXML
    private void openPreferences() {
        desk.open(ScreenId.PREFERENCES);
    }
}
