package org.gavel.desktop.screens.overview;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.fxml.FXML;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.DragEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.screens.hosting.HostingDialogs;
import org.gavel.desktop.screens.ledger.EventSettingsDialog;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.ledger.TotalsDialog;
import org.gavel.desktop.screens.phones.QrView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.web.EventField;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows at a glance what an event still needs, how safe it is, and what it has raised. */
public final class OverviewScreen implements Screen {
    /** The cards are worked out at every fifth tick, which is four times a second. */
    private static final int TICKS_PER_REFRESH = 5;

    private static final double THREE_COLUMNS_EM = 78;

    private final SaleControls sales;
    private Desk desk;
    private LedgerModel source;
    private OverviewActions actions;
    private ReadyCard ready;
    private ComputersCard computers;
    private SalesCard salesCard;
    private OldCopyPanel oldCopy;
    private List<String> shownProblems = List.of();
    private boolean inFront;
    private long ticks;

    @FXML
    private StackPane root;

    @FXML
    private ScrollPane scroll;

    @FXML
    private VBox page;

    @FXML
    private Node noEvent;

    @FXML
    private Node stopped;

    @FXML
    private Button resume;

    @FXML
    private VBox problems;

    @FXML
    private GridPane grid;

    @FXML
    private Node codeCard;

    @FXML
    private Button poster;

    @FXML
    private QrView code;

    @FXML
    private Label invitation;

    @FXML
    private Label noCode;

    @FXML
    private Button wifi;

    @FXML
    private Node networkRow;

    @FXML
    private Button network;

    @FXML
    private Label address;

    @FXML
    private Label joinCode;

    @FXML
    private Node totalsCard;

    @FXML
    private Button details;

    @FXML
    private Button settings;

    @FXML
    private Label raised;

    @FXML
    private Label raisedCaption;

    @FXML
    private Label goal;

    @FXML
    private ProgressBar progress;

    @FXML
    private Label leading;

    @FXML
    private Label extras;

    @FXML
    private Label guests;

    public OverviewScreen(SaleControls sales) {
        this.sales = sales;
    }

    @Override
    public ScreenId id() {
        return ScreenId.OVERVIEW;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        source = new LedgerModel(desk::house, desk.ui(), () -> {});
        actions = new OverviewActions(desk, sales, source);
        Fxml.load(this, "overview.fxml");
        // With fitToHeight instead, no scroll bar appears if only the wrapping of its texts makes the page too tall.
        page.minHeightProperty().bind(scroll.viewportBoundsProperty().map(Bounds::getHeight));
        ready = new ReadyCard(desk.readOnly(), actions::run, this::refresh);
        computers = new ComputersCard(desk);
        salesCard = new SalesCard(desk, sales);
        oldCopy = new OldCopyPanel(desk);
        page.getChildren().add(page.getChildren().indexOf(grid), oldCopy);
        grid.getChildren().setAll(ready, computers, codeCard, salesCard, totalsCard);
        GridPane.setVgrow(ready, Priority.ALWAYS);
        root.widthProperty().addListener((property, before, now) -> arrange());
        desk.letters().addListener((property, before, now) -> arrange());
        arrange();
        resume.setOnAction(pressed -> new HostingDialogs(desk, desk.events().orElseThrow())
                .resume(desk.event().orElseThrow().local()));
        resume.setDisable(desk.readOnly());
        poster.setOnAction(pressed -> new LedgerFiles(desk).poster());
        wifi.setOnAction(pressed -> EventSettingsDialog.show(desk, EventSettingsDialog.Focus.WIFI));
        wifi.setDisable(desk.readOnly());
        network.setOnAction(
                pressed -> NetworkDialog.show(desk, desk.event().orElseThrow().local()));
        network.setDisable(desk.readOnly());
        settings.setOnAction(pressed -> EventSettingsDialog.show(desk, EventSettingsDialog.Focus.GOAL));
        settings.setDisable(desk.readOnly());
        details.setOnAction(pressed -> TotalsDialog.show(desk, source.ledger()));
        acceptFiles();
        return root;
    }

    /** Places the cards in three columns, or in two if the window is narrow. */
    private void arrange() {
        boolean wide = root.getWidth() / desk.letters().get() >= THREE_COLUMNS_EM;
        List<Integer> percents = wide ? List.of(40, 31, 29) : List.of(54, 46);
        if (grid.getColumnConstraints().size() == percents.size()) {
            return;
        }
        grid.getColumnConstraints().clear();
        for (int percent : percents) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(percent);
            grid.getColumnConstraints().add(column);
        }
        GridPane.setConstraints(ready, 0, 0);
        GridPane.setConstraints(computers, 1, 0);
        GridPane.setConstraints(salesCard, 0, 1, 2, 1);
        GridPane.setConstraints(codeCard, wide ? 2 : 0, wide ? 0 : 2);
        GridPane.setConstraints(totalsCard, wide ? 2 : 1, wide ? 1 : 2);
    }

    private void acceptFiles() {
        root.addEventHandler(DragEvent.DRAG_OVER, drag -> {
            if (drag.getDragboard().hasFiles()
                    && !desk.readOnly()
                    && desk.event().isPresent()) {
                drag.acceptTransferModes(TransferMode.COPY);
            }
        });
        root.addEventHandler(DragEvent.DRAG_DROPPED, drag -> {
            drop(drag.getDragboard().getFiles().stream().map(File::toPath).toList());
            drag.setDropCompleted(true);
        });
    }

    /** Starts a sale from a dropped spreadsheet, or adds dropped photos. */
    public void drop(List<Path> paths) {
        actions.drop(paths);
    }

    @FXML
    private void showStartScreen() {
        desk.findClusters();
    }

    @Override
    public void onTick(Tick tick) {
        if (tick.reset()) {
            source.reset();
            computers.reveal(false);
        }
        if (inFront && ticks++ % TICKS_PER_REFRESH == 0) {
            desk.event().ifPresent(event -> source.poll(tick.view().nowMs()));
            refresh();
        }
    }

    private void refresh() {
        Visibility.show(desk.event().isPresent(), scroll);
        Visibility.show(desk.event().isEmpty(), noEvent);
        desk.event().ifPresent(event -> {
            PhoneStatus phones = desk.phones().get();
            List<SaleSummary> all = sales.sales();
            boolean known = !event.isLoading(desk.view().get().market());
            showProblems(event);
            if (ready.follow(ReadyStep.Stage.of(all)) == ReadyStep.Stage.PREPARATION) {
                ready.show(ReadyStep.of(event, all, phones.directory()), known, event.placeholder());
            } else {
                ready.show(
                        EveningSteps.of(
                                event.local().name(),
                                event.profile(),
                                desk.unconfirmedErasures().mayHaveNames(event),
                                all,
                                source.ledger()),
                        known && source.isLoaded(),
                        event.placeholder());
            }
            oldCopy.show(event);
            computers.show(event, BiddingState.of(all) == BiddingState.ENDED);
            showCode(event, phones);
            salesCard.show(all, known, event.placeholder());
            showTotals(
                    known && source.isLoaded()
                            ? EventTotals.of(
                                    source.ledger(),
                                    all.stream()
                                            .flatMap(sale -> sale.details().stream())
                                            .toList(),
                                    event.profile())
                            : EventTotals.UNKNOWN,
                    event.placeholder());
        });
    }

    private void showTotals(EventTotals totals, String placeholder) {
        raised.setText(totals.raised());
        raisedCaption.setText(source.isLoaded() ? EventTotals.caption(source.ledger()) : "raised");
        String target = totals.goal().isEmpty() ? "" : "Goal " + totals.goal();
        goal.setText(totals.equals(EventTotals.UNKNOWN) ? placeholder : target);
        progress.setProgress(totals.progress());
        Visibility.show(!totals.goal().isEmpty(), progress);
        leading.setText(totals.leading());
        extras.setText(totals.extras());
        guests.setText(totals.guests());
        details.setDisable(!source.isLoaded());
    }

    private void showProblems(EventStatus event) {
        Visibility.show(event.local().isStopped(), stopped);
        Visibility.show(!event.problems().isEmpty(), problems);
        if (!event.problems().equals(shownProblems)) {
            shownProblems = event.problems();
            problems.getChildren().clear();
            for (String problem : shownProblems) {
                Label label = Labels.wrapping(ReadingOrder.leftToRight(problem), "callout", "warning", "small");
                label.setGraphic(new FontIcon(Feather.ALERT_TRIANGLE));
                label.setMaxWidth(Double.MAX_VALUE);
                problems.getChildren().add(label);
            }
        }
    }

    private void showCode(EventStatus event, PhoneStatus phones) {
        Optional<WebLinks> reachable = phones.forPhones();
        reachable.ifPresent(links -> code.show(links.event()));
        code.setVisible(reachable.isPresent());
        noCode.setVisible(reachable.isEmpty());
        noCode.setText(
                event.local().bind().equals(FeedSettings.LOOPBACK)
                        ? "The code appears once this computer is on the guests' Wi-Fi."
                        : "The code appears once the event answers.");
        invitation.setText(
                event.profile().isCheckInClosed()
                        ? "Check-in is closed. Open it again on Guests."
                        : "Guests join the Wi-Fi, then scan this code.");
        poster.setDisable(reachable.isEmpty());
        String wifiName = event.profile().get(EventField.WIFI);
        wifi.setText(wifiName.isEmpty() ? "Enter its name…" : wifiName);
        Visibility.show(NetworkDialog.hasChoice(event.local()), networkRow);
        network.setText(NetworkDialog.choice(event.local()));
        address.setText(reachable.isPresent() ? phones.shortAddress() : "–");
        joinCode.setText(phones.links().map(WebLinks::joinCode).orElse("–"));
    }

    @Override
    public void shown() {
        inFront = true;
        source.reload();
        refresh();
        root.requestFocus();
    }

    @Override
    public void hidden() {
        inFront = false;
        computers.reveal(false);
    }

    @Override
    public boolean onKey(KeyEvent pressed) {
        switch (pressed.getCode()) {
            case S -> {
                if (mayAct() && sales.sales().stream().anyMatch(SaleSummary::isReady)) {
                    actions.startBidding();
                }
            }
            case P -> {
                if (mayAct()) {
                    actions.print();
                }
            }
            case R -> {
                if (desk.event().filter(event -> event.local().isStopped()).isPresent()) {
                    resume.fire();
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean mayAct() {
        return !desk.readOnly()
                && desk.event()
                        .filter(event -> !event.isLoading(desk.view().get().market()))
                        .isPresent();
    }

    @Override
    public boolean present() {
        sales.toggleProjector();
        return !sales.sales().isEmpty();
    }
}
