package org.gavel.desktop.screens.checkout;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.phones.PhoneDialogs;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.StandingBids;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.text.PlainText;

/** The dialog in which a clerk signs a guest's phone in or out, or blocks it. */
final class GuestPhone {
    static final String ID = "guest-phone";
    static final String BLOCKED_ID = "guest-blocked";
    private static final double WIDTH_EM = 40;
    private static final double GAP_PX = 14;

    private final Desk desk;
    private final LedgerModel source;
    private final Guest guest;
    private final VBox rows = new VBox(GAP_PX);
    private final Overlay overlay;

    GuestPhone(Desk desk, LedgerModel source, Guest guest) {
        this.desk = desk;
        this.source = source;
        this.guest = guest;
        overlay = new Overlay(ID, ReadingOrder.leftToRight("Phone of " + guest.label()), rows, WIDTH_EM);
    }

    void show() {
        boolean served = desk.phones().get().links().isPresent();
        row(
                        "code",
                        "Show a sign-in code",
                        served
                                ? "The guest scans it to bid as paddle " + guest.paddle() + ", on a new phone too."
                                : "There is no code to show, because the page for phones does not answer.",
                        this::signIn)
                .setDisable(!served);
        row(
                "sign-out",
                "Sign out everywhere",
                "Use this after a phone or a paddle card is lost. All earlier codes stop working.",
                () -> change(desk.house().signOut(guest.paddle()), "is signed out on all phones"));
        if (source.ledger().isBlocked(guest)) {
            row(
                    "block",
                    "Unblock",
                    "The guest is blocked and cannot bid from a phone.",
                    () -> change(desk.house().block(guest.paddle(), false), "can bid again"));
        } else {
            row("block", "Block", "Stops bids from a phone and ends all maxima. Placed bids stand.", this::block)
                    .getStyleClass()
                    .add("danger");
        }
        Button close = overlay.addButton("Close", () -> {});
        overlay.setInitialFocus(close);
        desk.overlays().show(overlay);
    }

    private Button row(String name, String action, String explanation, Runnable run) {
        Button button = new Button(action);
        button.setId(ID + "-" + name);
        button.setStyle("-fx-min-width: 13em;");
        button.setAccessibleHelp(explanation);
        button.setOnAction(event -> {
            overlay.close();
            desk.feeds().withClerkName(run);
        });
        Node text = Labels.wrapping(explanation, "small");
        HBox.setHgrow(text, Priority.ALWAYS);
        HBox row = new HBox(GAP_PX, button, text);
        row.setAlignment(Pos.CENTER_LEFT);
        rows.getChildren().add(row);
        return button;
    }

    private void signIn() {
        desk.notifyFailure(
                desk.house()
                        .addTokens(List.of(guest.paddle()))
                        .thenAcceptAsync(codes -> PhoneDialogs.signIn(desk, codes.get(0), guest.label()), desk.ui()),
                "No sign-in code for " + guest.label());
    }

    private void block() {
        afterwards(desk.house().block(guest.paddle(), true), () -> StandingBids.of(desk.house(), guest.paddle())
                .whenCompleteAsync((standing, failure) -> showBlocked(standing), desk.ui()));
    }

    /**
     * Uses a dialog, because a notice would vanish before the clerk has noted the lots.
     *
     * @param standing the guest's bids, or null if they could not be looked up
     */
    void showBlocked(StandingBids standing) {
        String summary = standing == null ? StandingBids.UNKNOWN : standing.summary();
        VBox text = new VBox(GAP_PX, Labels.wrapping("Any maxima have ended. " + LedgerModel.sentence(summary)));
        text.setId(BLOCKED_ID + "-text");
        for (StandingBids.Bid bid : standing == null ? List.<StandingBids.Bid>of() : standing.bids()) {
            text.getChildren()
                    .add(new VBox(
                            Labels.wrapping(LedgerModel.sentence(PlainText.line(bid.clause())), "strong"),
                            Labels.wrapping(repair(bid), "small")));
        }
        Overlay result =
                new Overlay(BLOCKED_ID, ReadingOrder.leftToRight(guest.label() + " is blocked"), text, WIDTH_EM);
        result.setDefault(result.addButton("Close", () -> {}));
        desk.overlays().show(result);
    }

    private static String repair(StandingBids.Bid bid) {
        if (bid.isSingle()) {
            return "In a terminal, 'correct " + bid.auctionId() + " --void' cancels the purchase after the end.";
        }
        String undo = "type #" + bid.lot() + " undo in the sale";
        return switch (bid.role()) {
            case BUYER -> "In the sale's Results, select the lot and choose Void or Put up again.";
            case HIGH_BIDDER -> "To take back the last bid, " + undo + ", up to three times in a row.";
            case RUNNER_UP ->
                "That bid set the price. If the guest bid last, " + undo
                        + ". Otherwise, correct the price in Results once the lot is sold.";
        };
    }

    private void change(CompletableFuture<Void> request, String result) {
        afterwards(request, () -> desk.notify(Notice.of(guest.label(), "This guest " + result + ".")));
    }

    private void afterwards(CompletableFuture<Void> request, Runnable report) {
        desk.notifyFailure(
                request.thenRunAsync(
                        () -> {
                            source.reload();
                            report.run();
                        },
                        desk.ui()),
                "The change for " + guest.label() + " was not confirmed");
    }
}
