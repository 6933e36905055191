package org.gavel.desktop.screens.auctions;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;

/** Replaces the board when there are no auctions. It explains why and offers to start one. */
final class EmptyBoard extends VBox {
    private final Desk desk;
    private final Label message = new Label();
    private final Button sale = new Button("Sell many lots…");
    private final Button start = new Button("Start an auction");

    /**
     * @param onStart called to start an auction of one item
     * @param onSale called to start a sale of many lots
     */
    EmptyBoard(Desk desk, Runnable onStart, Runnable onSale) {
        super();
        this.desk = desk;
        setId(Ids.Auctions.EMPTY);
        getStyleClass().add("empty");
        setAlignment(Pos.CENTER);
        start.setId(Ids.Auctions.EMPTY_START);
        start.getStyleClass().add("accent");
        start.setOnAction(event -> onStart.run());
        sale.setId(Ids.Sale.EMPTY_NEW);
        sale.setOnAction(event -> onSale.run());
        getChildren().add(message);
        if (!desk.readOnly()) {
            getChildren().addAll(start, sale);
        }
    }

    /** @param starting whether the form for a new auction is already open */
    void show(ClusterView view, boolean starting) {
        message.setText(
                desk.feed().mode() == FeedMode.REPLAY
                        ? "Recordings contain nodes and events, but no auctions."
                        : sentence(view));
        start.setVisible(!starting
                && view.connection() == ClusterView.Connection.HEARD
                && view.market().list() != null);
        boolean inEvent = desk.event().isPresent();
        sale.setVisible(start.isVisible() && !inEvent);
        start.setText(inEvent ? "Add a sale" : "Start an auction");
        if (inEvent) {
            message.setText(
                    start.isVisible()
                            ? "No sales yet. Add one, or drop your spreadsheet of lots here."
                            : "Waiting for the event…");
        }
    }

    private static String sentence(ClusterView view) {
        return switch (view.connection()) {
            case SEARCHING -> "No cluster found yet.";
            case LOST -> "Connection lost.";
            case HEARD -> view.market().list() == null ? "Loading auctions…" : "No auctions yet.";
        };
    }

    /** Returns the button that can take the focus, or null if no auction can be started. */
    Button button() {
        return start.isVisible() && start.getParent() != null ? start : null;
    }
}
