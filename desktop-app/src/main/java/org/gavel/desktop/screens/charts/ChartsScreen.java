package org.gavel.desktop.screens.charts;

import java.util.List;
import java.util.stream.Stream;
import javafx.fxml.FXML;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.ToggleButton;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.link.LinkSettings;

/** The Charts screen: four figures over time, and the duration of each failover. */
public final class ChartsScreen implements Screen {
    private static final long MINUTE_MS = 60_000;
    private static final long FIVE_MINUTES_MS = 5 * MINUTE_MS;
    private static final long ALL_MS = Long.MAX_VALUE;
    /** The failovers take this share of the width, between the limits in charts.css. */
    private static final double SIDE_SHARE = 0.255;

    private final ChartsModel model = new ChartsModel();
    private final BidTimes bidTimes = new BidTimes();
    private List<ChartCard> cards = List.of();
    private Desk desk;
    private long spanMs = MINUTE_MS;

    @FXML
    private Region picture;

    @FXML
    private GridPane grid;

    @FXML
    private Region side;

    @FXML
    private ListView<ChartedFailover> failovers;

    @FXML
    private ToggleButton minute;

    @FXML
    private ToggleButton fiveMinutes;

    @FXML
    private ToggleButton all;

    @FXML
    private Button export;

    @Override
    public ScreenId id() {
        return ScreenId.CHARTS;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        Parent root = Fxml.load(this, "charts.fxml");
        addCards();
        selects(minute, MINUTE_MS);
        selects(fiveMinutes, FIVE_MINUTES_MS);
        selects(all, ALL_MS);
        export.setOnAction(event -> export());
        side.prefWidthProperty().bind(picture.widthProperty().multiply(SIDE_SHARE));
        failovers.setCellFactory(list -> new FailoverCell(this::replay));
        failovers.setOnKeyPressed(event -> {
            ChartedFailover selected = failovers.getFocusModel().getFocusedItem();
            if (event.getCode() == KeyCode.ENTER && selected != null) {
                replay(selected.election());
            }
        });
        return root;
    }

    private void addCards() {
        String waiting = "No node has reported this yet.";
        cards = List.of(
                new ChartCard(
                        "Bids per second",
                        "Accepted in all auctions, averaged over " + RecentRate.POINTS + " s",
                        "",
                        waiting,
                        model.bids(),
                        this::replay),
                new ChartCard(
                        "Round trip",
                        "In ms; includes ack delays of up to " + LinkSettings.DEFAULTS.ackDelayMs() + " ms",
                        " ms",
                        "The ring is idle. Neighbours measure this when they exchange messages other than heartbeats.",
                        model.roundTrip(),
                        this::replay),
                new ChartCard(
                        "Resends per second",
                        "Datagrams retransmitted by all nodes",
                        "",
                        waiting,
                        model.resends(),
                        this::replay),
                new ChartCard(
                        "Heartbeat age",
                        "Longest silence of a live node, in s",
                        " s",
                        waiting,
                        model.heartbeatAge(),
                        this::replay));
        for (int i = 0; i < cards.size(); i++) {
            grid.add(cards.get(i), i % 2, i / 2);
        }
    }

    private void replay(Election election) {
        desk.past().show(election);
    }

    private void selects(ToggleButton button, long ms) {
        button.selectedProperty().addListener((property, was, selected) -> {
            if (selected) {
                spanMs = ms;
                draw();
            }
        });
    }

    @Override
    public void onTick(Tick tick) {
        if (tick.reset()) {
            model.clear();
            bidTimes.clear();
        }
        bidTimes.addAll(tick.remembered());
        bidTimes.addAll(tick.events());
        bidTimes.watch(desk.board().get(), tick.view().nowMs());
        if ((model.tick(tick.view()) || tick.reset()) && grid.getScene() != null) {
            draw();
        }
    }

    private void draw() {
        model.setFaults(desk.userFaults().all());
        long toMs = model.hasBegun() ? model.atMs() : 0;
        long fromMs = spanMs == ALL_MS && model.hasBegun()
                ? Math.min(toMs - MINUTE_MS, earliestMs())
                : toMs - Math.min(spanMs, FIVE_MINUTES_MS);
        List<Marker> markers = model.markers(fromMs);
        cards.forEach(card -> card.show(markers, fromMs, toMs));
        cards.get(0).showTicks(bidTimes.between(fromMs, toMs));
        List<ChartedFailover> latest = model.failovers();
        if (!latest.equals(failovers.getItems())) {
            failovers.getItems().setAll(latest);
            failovers.refresh(); // The longest failover sets the scale of every bar.
        }
    }

    /** Returns the time of the first sample, or of an earlier bid or election that the nodes remember. */
    private long earliestMs() {
        return Stream.concat(
                        bidTimes.between(Long.MIN_VALUE, model.firstMs()).stream(),
                        model.markers(Long.MIN_VALUE).stream().map(Marker::fromMs))
                .reduce(model.firstMs(), Math::min);
    }

    private void export() {
        SaveDialog.ask(desk, "Export the charts", "gavel-charts.png", "The charts were not exported", () -> {
            Image drawn = picture.snapshot(null, null);
            return file -> {
                PngFile.write(drawn, file);
                return Notice.of("Charts exported", file.toString());
            };
        });
    }

    @Override
    public void shown() {
        draw();
        grid.requestFocus();
    }
}
