package org.gavel.desktop.screens.checkout;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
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
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.web.ShortCode;

/** The dialog in which a clerk signs a guest's phone in or out, or blocks it. */
final class GuestPhone {
    static final String ID = "guest-phone";
    static final String CODE_ID = "guest-short-code";
    private static final double WIDTH_EM = 40;
    private static final double GAP_PX = 14;

    private final Desk desk;
    private final LedgerModel source;
    private final Guest guest;
    private final int paddle;
    private final VBox rows = new VBox(GAP_PX);
    private final Overlay overlay;

    GuestPhone(Desk desk, LedgerModel source, Guest guest) {
        this(desk, source, guest, guest.paddle());
    }

    private GuestPhone(Desk desk, LedgerModel source, Guest guest, int paddle) {
        this.paddle = paddle;
        this.desk = desk;
        this.source = source;
        this.guest = guest;
        overlay = new Overlay(ID, ReadingOrder.leftToRight("Phone of " + label()), rows, WIDTH_EM);
    }

    void show() {
        boolean served = desk.phones().get().forPhones().isPresent();
        row(
                        "code",
                        "Show a sign-in code",
                        served
                                ? "The guest scans it to bid as paddle " + paddle + ", on a new phone too."
                                : "There is no code to show, because no phone can open the bidding page.",
                        this::signIn)
                .setDisable(!served);
        row(
                "short-code",
                "Show the short code",
                "The guest types it with the paddle, at any of the event's addresses.",
                () -> showShortCode(desk.house().shortCode(paddle)));
        row(
                "new-code",
                "Renew the short code",
                "Use this if somebody else has seen it. Phones stay signed in.",
                () -> showShortCode(desk.house().renewShortCode(paddle)));
        row(
                "sign-out",
                "Sign out everywhere",
                "Use this after a phone or a paddle card is lost. All earlier codes stop working.",
                () -> change(desk.house().signOut(paddle), "is signed out on all phones"));
        showWithBlocking(GuestPhone::show);
    }

    /** Shows only what blocks or unblocks the guest. */
    void showBlocking() {
        showWithBlocking(GuestPhone::showBlocking);
    }

    /** Returns true if the phone of this paddle is blocked. */
    static boolean isBlocked(LedgerModel source, int paddle) {
        return source.ledger().checkedIn().stream().anyMatch(one -> one.paddle() == paddle && one.blocked());
    }

    private void showWithBlocking(Consumer<GuestPhone> showOther) {
        if (isBlocked(source, paddle)) {
            row(
                    "block",
                    "Unblock",
                    "The guest is blocked and cannot bid from a phone.",
                    () -> change(desk.house().block(paddle, false), "can bid again"));
            row(
                    "remove-bids",
                    "Remove bids…",
                    "Shows what removing the guest's bids would change.",
                    this::offerRemoval);
        } else {
            row(
                            "block",
                            "Block",
                            "Stops bids from a phone and ends all maxima. You can then remove placed bids.",
                            this::block)
                    .getStyleClass()
                    .add("danger");
        }
        for (int other : guest.paddles()) {
            if (other != paddle) {
                overlay.addButton(
                                "Paddle " + other + "…",
                                () -> showOther.accept(new GuestPhone(desk, source, guest, other)))
                        .setId(ID + "-paddle-" + other);
            }
        }
        Button close = overlay.addButton("Close", () -> {});
        overlay.setInitialFocus(close);
        desk.overlays().show(overlay);
    }

    /** Each paddle of a merged bill has its own phones and codes, so the dialog is about one at a time. */
    private String label() {
        List<Guest> holders = source.ledger().unmerged().guests(paddle);
        return guest.paddles().size() > 1 && holders.size() == 1
                ? holders.get(0).label()
                : guest.label();
    }

    private void showShortCode(CompletableFuture<ShortCode> request) {
        desk.notifyFailure(
                request.thenAcceptAsync(
                        code -> {
                            Label digits = Labels.of(code.text(), "strong");
                            digits.setId(CODE_ID + "-text");
                            digits.setStyle("-fx-font-size: 2.5em;");
                            Label advice =
                                    Labels.wrapping("On the phone, choose “I already have a paddle”, and type paddle "
                                            + paddle + " and this code. Show it only to this guest.");
                            Overlay result = new Overlay(
                                    CODE_ID,
                                    ReadingOrder.leftToRight("Short code of " + label()),
                                    new VBox(GAP_PX, digits, advice),
                                    WIDTH_EM);
                            result.setDefault(result.addButton("Close", () -> {}));
                            desk.overlays().show(result);
                        },
                        desk.ui()),
                "No short code for " + label());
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
                        .addTokens(List.of(paddle))
                        .thenAcceptAsync(codes -> PhoneDialogs.signIn(desk, codes.get(0), label()), desk.ui()),
                "No sign-in code for " + label());
    }

    private void block() {
        afterwards(desk.house().block(paddle, true), this::offerRemoval);
    }

    private void offerRemoval() {
        new BlockedGuestDialog(desk, source.ledger(), paddle, label()).show();
    }

    private void change(CompletableFuture<Void> request, String result) {
        afterwards(request, () -> desk.notify(Notice.of(label(), "This guest " + result + ".")));
    }

    private void afterwards(CompletableFuture<Void> request, Runnable report) {
        desk.notifyFailure(
                request.thenRunAsync(
                        () -> {
                            source.reload();
                            report.run();
                        },
                        desk.ui()),
                "The change for " + label() + " was not confirmed");
    }
}
