package org.gavel.desktop.screens.sale;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.TextField;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Dialogs.Question;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.node.client.prompts.ClerkQuestion;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;

/** The dialogs of the clerk's occasional commands, which the sale's menu offers. */
final class ClerkDialogs {
    private static final String CANCEL = "Cancel";

    private final Desk desk;
    private final Supplier<SaleModel> sale;

    ClerkDialogs(Desk desk, Supplier<SaleModel> sale) {
        this.desk = desk;
        this.sale = sale;
    }

    void closeAll() {
        long open = sale.get().rows().stream().filter(row -> row.lot().isOpen()).count();
        String text = (open == 1 ? "1 lot is" : open + " lots are")
                + " open. A lot is sold to its high bidder, or passed if it has no bid or misses its reserve."
                + (sale.get().info().saleWay() == SaleWay.SILENT ? " This ends the sale." : "");
        Dialogs.confirm(
                desk,
                new Question("sale-close-all", "Close all open lots now?", text, "Close the lots", CANCEL),
                () -> send(SaleWord.closeLots("")));
    }

    void moveEnd() {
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

    List<LotRow> withdrawnLots() {
        return sale.get().rows().stream()
                .filter(row -> row.lot().phase() == LotPhase.WITHDRAWN)
                .toList();
    }

    void restore() {
        choose(
                new Question("sale-restore", "Restore a lot", "Which lot comes back into the sale?", "Restore", CANCEL),
                withdrawnLots(),
                row -> row.number() + " · " + row.lot().title(),
                row -> SaleWord.restore(row.number()));
    }

    void admit() {
        List<BidderInfo> candidates = sale.get().info().bidders().stream()
                .filter(one -> !Participant.isInTheRoom(Uid.parseHex(one.uid())))
                .filter(one -> !sale.get().info().clerks().contains(one.uid()))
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

    void closeOrOpenDesk() {
        if (sale.get().info().deskClosed()) {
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
    void end() {
        if (sale.get().info().saleWay() == SaleWay.SILENT
                && sale.get().rows().stream().anyMatch(row -> row.lot().isOpen())) {
            closeAll();
            return;
        }
        String text = ClerkQuestion.before(
                        SaleWord.end(), sale.get().info(), Map.of(), sale.get().money()::format)
                .map(ClerkQuestion::text)
                .orElse("No more bids will be accepted. The results are kept.");
        Dialogs.confirm(
                desk,
                new Question(Ids.Sale.END_QUESTION, "End the sale?", text, "End sale", CANCEL),
                () -> send(SaleWord.end()));
    }

    private void send(SaleWord command) {
        SaleModel target = sale.get();
        desk.house()
                .say(target.info().saleId(), command)
                .whenCompleteAsync(
                        (result, failure) -> {
                            String text = failure == null
                                    ? ClerkAnswers.of(target, command, result)
                                    : Failures.message(failure);
                            desk.notify(
                                    failure == null && result.accepted()
                                            ? Notice.of(target.info().title(), text)
                                            : Notice.warning("The command failed", text));
                        },
                        desk.ui());
    }
}
