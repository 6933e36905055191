package org.gavel.desktop.screens.sale.clerk;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.TextField;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.LotRow;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Dialogs.Question;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/** The dialogs of the clerk's occasional commands, which the sale's menu offers. */
public final class ClerkDialogs {
    private static final String CANCEL = "Cancel";

    private final Desk desk;
    private final Supplier<SaleModel> sale;

    public ClerkDialogs(Desk desk, Supplier<SaleModel> sale) {
        this.desk = desk;
        this.sale = sale;
    }

    public void closeAll() {
        long open = sale.get().rows().stream().filter(row -> row.lot().isOpen()).count();
        String text = Plurals.count(open, "lot is", "lots are")
                + " open. A lot is sold to its high bidder, or passed if it has no bid or misses its reserve."
                + (sale.get().info().way() == SaleWay.SILENT ? " This ends the sale." : "");
        Dialogs.confirm(
                desk,
                new Question("sale-close-all", "Close all open lots now?", text, "Close the lots", CANCEL),
                () -> send(SaleWord.closeLots("")));
    }

    public void moveEnd() {
        TextField time = new TextField("10m");
        time.setAccessibleText("Time to add, or with a minus sign, to take away");
        String text = "Type 10m to end all open lots ten minutes later, or -5m to end them five minutes earlier.";
        Dialogs.askForText(
                desk,
                new Question("sale-move-end", "Move the end", text, "Move the end", CANCEL),
                time,
                ClerkDialogs::shiftError,
                typed -> typed.strip().length() > 1,
                typed -> send(SaleWord.moveEnd("", shiftMs(typed))));
    }

    private static long shiftMs(String typed) {
        String text = typed.strip();
        return (text.startsWith("-") ? -1 : 1) * Durations.parse(text.replaceFirst("^[+-]\\s*", ""), 1);
    }

    private static String shiftError(String typed) {
        try {
            shiftMs(typed);
            return "";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /** Staff reach this from the Overview too, where they need not be clerks yet. */
    public void setClosingTime() {
        SaleInfo info = sale.get().infoAt(desk.view().get().nowMs());
        TextField time =
                new TextField(info.closing(desk.clock().now().toInstant().toEpochMilli())
                        .map(closing -> ClosingSentences.time(
                                closing.firstAtMs(), desk.clock().now()))
                        .orElse(""));
        time.setAccessibleText("Closing time");
        String text =
                "Type a time such as 21:30 or 9:30pm, after a day such as 14 March unless it is today. A break or an outage postpones it by its length.";
        Dialogs.askForText(
                desk,
                new Question("sale-closes", "When does the sale close?", text, "Set the time", CANCEL),
                time,
                this::closingError,
                typed -> typed.strip().length() > 2,
                typed -> desk.feeds()
                        .withClerkName(() -> desk.notifyFailure(
                                CompletableFuture.completedFuture(typed)
                                        .thenApply(at -> SaleWord.closes(ClosingSentences.parse(
                                                at, desk.clock().now())))
                                        .thenCompose(command -> ClerkCommands.send(desk.house(), info, command)),
                                "The closing time was not changed")));
    }

    private String closingError(String typed) {
        try {
            ClosingSentences.parse(typed, desk.clock().now());
            return "";
        } catch (IllegalArgumentException e) {
            return LedgerModel.sentence(e.getMessage());
        }
    }

    public void changeTitle() {
        ask(
                new Question(
                        "sale-rename",
                        "Change the title",
                        "Guests see it on their phones.",
                        "Change the title",
                        CANCEL),
                sale.get().info().title(),
                typed -> typed.isEmpty() || typed.length() > Item.TITLE_CHARS_MAX
                        ? "Enter 1 to " + Item.TITLE_CHARS_MAX + " characters."
                        : "",
                SaleWord::title);
    }

    public void changeCurrency() {
        ask(
                new Question(
                        "sale-currency",
                        "Change the currency",
                        "The amounts stay as they are.",
                        "Change the currency",
                        CANCEL),
                sale.get().info().currency(),
                typed -> SaleTerms.isCurrency(typed) ? "" : "Enter a symbol or a short code, such as EUR.",
                SaleWord::currency);
    }

    private void ask(
            Question question, String present, UnaryOperator<String> complaint, Function<String, SaleWord> command) {
        TextField field = new TextField(present);
        field.setAccessibleText(question.header());
        Dialogs.askForText(
                desk,
                question,
                field,
                typed -> complaint.apply(typed.strip()),
                typed -> true,
                typed -> send(command.apply(typed.strip())));
    }

    public void cancel() {
        SaleInfo info = sale.get().info();
        String text = "“" + PlainText.line(info.title())
                + "” ends, and disappears from the phones and the projector. Nobody is billed for its lots.";
        Dialogs.confirm(
                desk,
                new Question("sale-cancel", "Cancel the sale?", text, "Cancel the sale", "Keep the sale"),
                () -> desk.notifyFailure(
                        desk.house().cancelSale(info.saleId(), ""), "The cancellation was not completed"));
    }

    public List<LotRow> withdrawnLots() {
        return sale.get().rows().stream()
                .filter(row -> row.lot().phase() == LotPhase.WITHDRAWN)
                .toList();
    }

    public void restore() {
        choose(
                new Question("sale-restore", "Restore a lot", "Which lot comes back into the sale?", "Restore", CANCEL),
                withdrawnLots(),
                row -> row.number() + " · " + row.lot().title(),
                row -> SaleWord.restore(row.number()));
    }

    public void admit() {
        List<BidderInfo> candidates = sale.get().info().bidders().stream()
                .filter(one -> !Participant.isInTheRoom(Uid.parseHex(one.uid())))
                .filter(one -> !sale.get().info().desk().clerks().contains(one.uid()))
                .toList();
        if (candidates.isEmpty()) {
            desk.notify(Notice.warning(
                    "Nobody can be admitted yet", "The second clerk must first open this sale on their computer."));
            return;
        }
        String text = "A clerk can enter bids, sell lots and correct them. Ask for the paddle that their screen shows.";
        choose(
                new Question("sale-admit", "Admit a clerk", text, "Admit", CANCEL),
                candidates,
                one -> "Paddle " + one.paddle() + " · " + PlainText.line(one.name()),
                one -> SaleWord.admit(one.uid()));
    }

    private <T> void choose(
            Question question, List<T> choices, Function<T, String> label, Function<T, SaleWord> command) {
        ChoiceBox<String> box = new ChoiceBox<>();
        box.getItems().setAll(choices.stream().map(label).toList());
        box.getSelectionModel().selectFirst();
        box.setMaxWidth(Double.MAX_VALUE);
        box.setAccessibleText(question.header());
        Dialogs.ask(
                desk,
                question,
                box,
                () -> send(command.apply(choices.get(box.getSelectionModel().getSelectedIndex()))));
    }

    public void closeOrOpenDesk() {
        if (sale.get().info().desk().closed()) {
            send(SaleWord.openDesk());
            return;
        }
        String text =
                "The organiser becomes the only clerk. Anybody else must be admitted, including the present clerks.";
        Dialogs.confirm(
                desk,
                new Question("sale-close-desk", "Close the desk?", text, "Close the desk", CANCEL),
                () -> send(SaleWord.closeDesk()));
    }

    /** A silent sale ends with its last lot, and cannot end before it. */
    public void end() {
        if (sale.get().info().way() == SaleWay.SILENT
                && sale.get().rows().stream().anyMatch(row -> row.lot().isOpen())) {
            closeAll();
            return;
        }
        if (sale.get().info().way() == SaleWay.LIVE
                && sale.get().rows().stream().anyMatch(row -> row.lot().isOpen())) {
            desk.notify(Notice.warning(
                    "A lot is still open", "On the Clerk tab, press S to sell it or P to pass it. Then end the sale."));
            return;
        }
        Assessment end = sale.get().entry(SaleWord.end(), "").assess(MoneyFormat.notation());
        String text = end.isDoubtful() ? end.reasons() : "No more bids will be accepted. The results are kept.";
        Dialogs.confirm(
                desk, new Question(Ids.Sale.END_QUESTION, "End the sale?", text, "End sale", CANCEL), this::sendEnd);
    }

    /** Staff reach this from the list of sales too, where they need not be clerks yet. */
    private void sendEnd() {
        if (sale.get().isClerk()) {
            send(SaleWord.end());
        } else {
            desk.feeds()
                    .withClerkName(() -> desk.notifyFailure(
                            ClerkCommands.send(desk.house(), sale.get().info(), SaleWord.end()),
                            "The end was not confirmed"));
        }
    }

    private void send(SaleWord command) {
        SaleModel target = sale.get();
        desk.house()
                .say(target.info().saleId(), command)
                .whenCompleteAsync(
                        (result, failure) -> {
                            String text = failure == null
                                    ? ClerkAnswers.of(
                                            target,
                                            command,
                                            result,
                                            desk.clock().now())
                                    : Failures.message(failure);
                            desk.notify(
                                    failure == null && result.accepted()
                                            ? Notice.of(target.info().title(), text)
                                            : Notice.warning("The command failed", text)
                                                    .causedBy(failure));
                        },
                        desk.ui());
    }
}
