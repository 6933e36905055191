package org.gavel.desktop.screens.steps;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import org.gavel.desktop.feed.SimulationControls;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepFilter;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.protocol.identity.Uid;

/** Presents a paused simulation: the card above the ring, the list beside it, and the datagrams on it. */
public final class StepPanel {
    private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
    private static final int LONG_FROM_CHARS = 110;

    private final Desk desk;
    private final HBox card;
    private final FlightCard flights;
    private final FlightLayer layer;
    private StepFilter filter = StepFilter.DEFAULT;
    private PausedInstant instant;
    private List<DatagramView> datagrams = List.of();
    private long selected;

    @FXML
    private Label headline;

    @FXML
    private Label waiting;

    @FXML
    private Button back;

    @FXML
    private Button step;

    @FXML
    private Button play;

    public StepPanel(Desk desk, RingPane ring) {
        this.desk = desk;
        card = Fxml.load(this, "step-card.fxml");
        flights = new FlightCard(
                this::select,
                this::act,
                () -> setFilter(new StepFilter(!filter.routine(), filter.ringLog())),
                () -> control(SimulationControls::awaitTimer),
                this::showList);
        layer = new FlightLayer(ring, this::select);
        FlightCard.wire(back, () -> control(SimulationControls::back));
        FlightCard.wire(step, () -> control(SimulationControls::step));
        FlightCard.wire(play, () -> control(controls -> controls.paused(false)));
    }

    public Node slot() {
        return card;
    }

    public Node side() {
        return flights.root();
    }

    public void focus() {
        step.requestFocus();
    }

    /** Shows an instant, with this auction in focus. An empty ID stands for the manager's group. */
    public void show(PausedInstant now, ClusterView view, String auctionId) {
        if (instant != null
                && now.report() != instant.report()
                && now.report() instanceof StepReport.Remark
                && !card.isFocusWithin()
                && !side().isFocusWithin()) {
            // After a bid or a fault, the next key is meant for the steps.
            focus();
            closeInspector();
        }
        if (now != instant || filter.ringLog() != auctionId.isEmpty()) {
            instant = now;
            setFilter(new StepFilter(filter.routine(), auctionId.isEmpty()));
        }
        StepSentences sentences = new StepSentences(now, this::money);
        headline.setText(sentences.headline());
        card.pseudoClassStateChanged(LONG, headline.getText().length() >= LONG_FROM_CHARS);
        waiting.setText(sentences.waiting(
                view.accounts().inFocus(auctionId), desk.feed().sentBids(auctionId), !datagrams.isEmpty()));
        back.setDisable(!now.canGoBack());
        layer.show(datagrams, selected, view.nodes());
    }

    /** Takes the datagrams off the ring. */
    public void hide() {
        layer.clear();
    }

    private MoneyFormat money(String auctionId) {
        return MoneyFormat.of(desk.view().get(), auctionId);
    }

    private void setFilter(StepFilter next) {
        filter = next;
        desk.feed().simulation().ifPresent(controls -> controls.filter(next));
        datagrams = instant.datagrams().stream().filter(next::shows).toList();
        showList();
    }

    private Optional<DatagramView> selection() {
        return datagrams.stream()
                .filter(datagram -> datagram.id() == selected)
                .findFirst()
                .or(() -> datagrams.stream().findFirst());
    }

    private void showList() {
        selected = selection().map(DatagramView::id).orElse(0L);
        flights.show(datagrams, selection().orElse(null), new DatagramWords(instant, this::money), filter.routine());
    }

    private void select(long id) {
        selected = id;
        closeInspector();
        showList();
        flights.list().requestFocus();
    }

    /** The inspector covers the list. The focus leaves the ring, because a focused node is a selected node. */
    private void closeInspector() {
        if (!desk.selectedNode().get().isNobody()) {
            focus();
            desk.selectedNode().set(Uid.NOBODY);
        }
    }

    private void control(Consumer<SimulationControls> command) {
        closeInspector();
        desk.feed().simulation().ifPresent(command);
    }

    private void act(DatagramAction action) {
        selection()
                .ifPresent(datagram -> control(controls -> controls.handle(
                        action == DatagramAction.HOLD && datagram.held() ? DatagramAction.RELEASE : action,
                        datagram.id())));
    }

    private void move(int by) {
        selection()
                .ifPresent(datagram -> select(datagrams
                        .get(Math.floorMod(datagrams.indexOf(datagram) + by, datagrams.size()))
                        .id()));
    }

    /** Handles the keys of stepping, and returns whether the key was one of them. */
    public boolean onKey(KeyEvent event) {
        switch (event.getCode()) {
            case PERIOD -> step.fire();
            case COMMA -> back.fire();
            case P -> play.fire();
            case I -> select(selected);
            case D -> act(DatagramAction.DROP);
            case H -> act(DatagramAction.HOLD);
            case U -> act(DatagramAction.DUPLICATE);
            case W -> control(SimulationControls::awaitTimer);
            default -> {
                return card.getScene().getFocusOwner() == flights.list() && onListKey(event);
            }
        }
        return true;
    }

    private boolean onListKey(KeyEvent event) {
        switch (event.getCode()) {
            case DOWN -> move(1);
            case UP -> move(-1);
            case ENTER -> act(DatagramAction.DELIVER);
            default -> {
                return false;
            }
        }
        return true;
    }
}
