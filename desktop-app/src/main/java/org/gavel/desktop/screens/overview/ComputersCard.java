package org.gavel.desktop.screens.overview;

import java.util.List;
import java.util.Set;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.screens.hosting.HostingDialogs;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.StackingRow;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.PhotoCopies;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.EventSentences;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card "Computers": how safe the event is, its computers, and the passphrase that adds another. */
final class ComputersCard extends VBox {
    private static final String HIDDEN = "••••  ••••  ••••  ••••  ••••";

    private final Desk desk;
    private List<EventHealth.Row> shown = List.of();
    private Set<Uid> away = Set.of();
    private Protection shownProtection;
    private String passphrase = "";
    private boolean revealed;
    private boolean isPlanning;

    @FXML
    private Node callout;

    @FXML
    private FontIcon shield;

    @FXML
    private Label sentence;

    @FXML
    private Label advice;

    @FXML
    private Button nextStep;

    @FXML
    private ProgressBar copying;

    @FXML
    private VBox rows;

    @FXML
    private Label background;

    @FXML
    private Button keepCopy;

    @FXML
    private Node adding;

    @FXML
    private Label words;

    @FXML
    private Button reveal;

    ComputersCard(Desk desk) {
        this.desk = desk;
        Fxml.loadInto(this, "computers-card.fxml");
        reveal.setOnAction(pressed -> reveal(!revealed));
        keepCopy.setOnAction(pressed -> new HostingDialogs(desk, desk.events().orElseThrow())
                .keepCopy(desk.event().orElseThrow().local()));
        nextStep.setOnAction(pressed -> planContinuation());
        Visibility.show(!desk.readOnly(), adding);
        reveal(false);
    }

    /** The button stays enabled meanwhile, so that it keeps the keyboard focus. */
    private void planContinuation() {
        if (!isPlanning) {
            isPlanning = true;
            new ContinuationDialogs(desk).begin().whenComplete((nothing, failure) -> isPlanning = false);
        }
    }

    /** Shows or hides the passphrase. */
    void reveal(boolean now) {
        revealed = now;
        words.setText(now ? passphrase : HIDDEN);
        reveal.setText(now ? "Hide" : "Show");
    }

    void show(EventStatus event, boolean over) {
        KnownEvent local = event.local();
        passphrase = local.passphrase().toString();
        background.setText(
                local.saved().runsNodes()
                        ? "Closing this window leaves the event running."
                        : "This computer is only a desk or projector.");
        Visibility.show(!local.isStopped(), background);
        Visibility.show(!local.saved().runsNodes() && !local.hasOldCopy() && !desk.readOnly(), keepCopy);
        if (!event.protection().equals(shownProtection)) {
            show(event.protection());
        }
        sentence.setText(ReadingOrder.leftToRight(event.headline()));
        advice.setText(ReadingOrder.leftToRight(event.advice()));
        nextStep.setText(isPlanning ? "Checking the copies…" : ReadingOrder.leftToRight(event.nextStep()));
        Visibility.show(!event.nextStep().isEmpty() && !desk.readOnly(), nextStep);
        // Nobody needs more computers once the bidding is over.
        boolean needless = over && event.protection().level() == Protection.Level.UNPROTECTED;
        Visibility.show(!event.advice().isEmpty() && !needless, advice);
        List<EventHealth.Row> computers =
                event.health().map(EventHealth::computers).orElse(List.of());
        if (!computers.equals(shown) || !event.away().equals(away)) {
            away = event.away();
            shown = computers;
            rows.getChildren().setAll(computers.stream().map(this::row).toList());
            rows.getChildren().stream().skip(1).forEach(row -> row.getStyleClass()
                    .add("divided"));
        }
    }

    private void show(Protection protection) {
        shownProtection = protection;
        String tone =
                switch (protection.level()) {
                    case PROTECTED -> "good";
                    case UNPROTECTED -> "plain";
                    case DEGRADED -> "warning";
                    case PAUSED -> "bad";
                };
        callout.getStyleClass().setAll("callout", tone);
        shield.setIconCode(
                switch (protection.level()) {
                    case PROTECTED -> Feather.SHIELD;
                    case UNPROTECTED -> Feather.INFO;
                    case DEGRADED, PAUSED -> Feather.ALERT_TRIANGLE;
                });

        sentence.getStyleClass().setAll("label", "strong", tone + "-text");
        PhotoCopies photos = protection.photos();
        Visibility.show(protection.kind() == Protection.Kind.COPYING && !photos.isComplete(), copying);
        copying.setProgress((double) photos.copied() / Math.max(1, photos.total()));
    }

    private static String dotStyle(ComputerState state) {
        return switch (state) {
            case CONNECTED -> "on";
            case REFILLING -> "waiting";
            case NOT_STORING, OTHER_VERSION, OFF -> "off";
        };
    }

    private Node row(EventHealth.Row row) {
        Computer computer = row.computer();
        Label name = Labels.of(ReadingOrder.leftToRight(computer.name()), "strong", "computer-name");
        name.setGraphic(new FontIcon(Feather.MONITOR));

        HBox names = new StackingRow();
        names.getChildren().add(name);
        if (row.own()) {
            names.getChildren().add(Labels.of("This computer", "small", "subtle"));
        }
        names.getStyleClass().add("computer-words");
        names.setMaxHeight(Region.USE_PREF_SIZE);
        HBox.setHgrow(names, Priority.ALWAYS);
        Label state = Labels.untruncated(EventSentences.of(row.state()), "small", "subtle");
        Region dot = new Region();
        dot.getStyleClass().addAll("dot", dotStyle(row.state()));
        state.setGraphic(dot);
        ComputerDialogs dialogs = new ComputerDialogs(desk, computer);
        MenuItem rename = new MenuItem("Rename…");
        rename.setOnAction(chosen -> dialogs.rename());
        MenuItem remove = new MenuItem("Remove permanently…");
        remove.setOnAction(chosen -> dialogs.remove());
        MenuButton menu = new MenuButton(null, new FontIcon(Feather.MORE_HORIZONTAL), rename, remove);
        menu.getStyleClass().addAll("flat", "no-arrow", "computer-menu");
        menu.setAccessibleText("Change " + computer.name());
        Visibility.show(!desk.readOnly(), menu);
        HBox box = new HBox(names, state, menu);
        box.getStyleClass().add("computer");
        if (desk.readOnly() || !away.contains(computer.id())) {
            return box;
        }
        Button offer = new Button("Not coming back? Remove it…");
        offer.setId("overview-remove-" + computer.id());
        offer.setAccessibleText("Remove " + computer.name() + " permanently");
        offer.getStyleClass().add("link");
        offer.setOnAction(pressed -> dialogs.remove());
        VBox both = new VBox(box, offer);
        both.getStyleClass().add("computer-away");
        return both;
    }
}
