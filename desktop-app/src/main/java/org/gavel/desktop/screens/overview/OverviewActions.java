package org.gavel.desktop.screens.overview;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.screens.hosting.BiddingStart;
import org.gavel.desktop.screens.hosting.EndingDialogs;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.phones.PhoneDialogs;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.desktop.ui.SaleStep;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.event.EventSentences;
import org.gavel.node.pictures.PictureFolder;
import org.gavel.protocol.text.Plurals;

/** Does what the Overview's buttons and the files dropped on it ask for. */
final class OverviewActions {
    static final String START = "start-bidding";

    private static final double WIDTH_EM = 36;
    private static final double GAP_PX = 12;

    private final Desk desk;
    private final SaleControls sales;
    private final LedgerModel source;

    OverviewActions(Desk desk, SaleControls sales, LedgerModel source) {
        this.desk = desk;
        this.sales = sales;
        this.source = source;
    }

    void run(ReadyStep step) {
        switch (step.kind()) {
            case LOTS -> addLotsOrPhotos(step.done());
            case COMPUTERS -> addComputer();
            case PHONE -> PhoneDialogs.invite(desk);
            case CARDS -> print();
            case PAYMENTS -> desk.open(ScreenId.CHECKOUT);
            case RESULTS -> new LedgerFiles(desk).results();
            case RETURN -> returnComputer();
            case ERASE -> eraseOrDelete(step.done());
            case SELLING ->
                EveningSteps.saleToEnd(sales.sales())
                        .ifPresentOrElse(sale -> sales.take(SaleStep.END, sale.id()), this::startBidding);
            default -> startBidding();
        }
    }

    private void eraseOrDelete(boolean erased) {
        if (erased) {
            new EndingDialogs(desk).delete(desk.event().orElseThrow().local());
        } else {
            new EndingDialogs(desk).eraseNames();
        }
    }

    private void returnComputer() {
        Choices choices = new Choices("return-computer", "Which computer do you give back?");
        for (EventHealth.Row row :
                desk.event().orElseThrow().health().map(EventHealth::computers).orElse(List.of())) {
            String state = row.own()
                    ? "This computer."
                    : EventSentences.of(row.state()) + "."
                            + (row.state() == ComputerState.OFF ? " If you can, resume the event there first." : "");
            choices.add(
                    "Return " + row.computer().name() + "…", state, new ComputerDialogs(desk, row.computer())::remove);
        }
        choices.show();
    }

    private void addLotsOrPhotos(boolean hasLots) {
        if (!hasLots) {
            sales.sales().stream().findFirst().ifPresentOrElse(sale -> sales.showLots(sale.id()), sales::add);
            return;
        }
        withSale(sale -> {
            desk.withFile(
                    FileChoice.ofFolder("Choose the folder of photos (12.jpg is shown for lot 12)"),
                    folder -> sales.addPictures(sale.id(), List.of(folder)));
        });
    }

    /** Starts a sale from a spreadsheet, or adds photos or a folder of them to a sale. */
    void drop(List<Path> paths) {
        List<Path> photos = paths.stream().filter(PictureFolder::isPicture).toList();
        List<Path> folders = paths.stream().filter(Files::isDirectory).toList();
        List<Path> lists = paths.stream()
                .filter(path -> !photos.contains(path) && !folders.contains(path))
                .toList();
        if (!photos.isEmpty() && lists.isEmpty() && folders.isEmpty() || paths.size() == 1 && folders.size() == 1) {
            withSale(sale -> sales.addPictures(sale.id(), paths));
        } else if (paths.size() == 1) {
            sales.add(paths.get(0));
        } else {
            desk.notify(Notice.warning(
                    "Drop one thing at a time",
                    "First drop the spreadsheet of a sale, and then its photos or their folder."));
        }
    }

    /** Finds out which sale photos are meant for. Two sales may both have a lot 1, so it asks if there are several. */
    private void withSale(Consumer<SaleSummary> then) {
        List<SaleSummary> open = sales.sales().stream()
                .filter(sale ->
                        sale.state() != BiddingState.ENDED && !sale.lots().isEmpty())
                .toList();
        if (open.isEmpty()) {
            desk.notify(
                    Notice.warning("Add the lots first", "Drop your spreadsheet of lots here, and then the photos."));
        } else if (open.size() == 1) {
            then.accept(open.get(0));
        } else {
            Choices choices = new Choices("photos-sale", "Which sale are the photos for?");
            open.forEach(sale ->
                    choices.add(sale.title(), Plurals.count(sale.lots().size(), "lot"), () -> then.accept(sale)));
            choices.show();
        }
    }

    private void addComputer() {
        Label words =
                Labels.wrapping(desk.event().orElseThrow().local().passphrase().toString(), "callout", "title");
        words.setMaxWidth(Double.MAX_VALUE);
        Node content = new VBox(
                GAP_PX,
                Labels.wrapping(
                        "Connect the other computer to the same Wi-Fi, and open Gavel there. Click Join beside this event, and type these five words:"),
                words,
                Labels.wrapping("They are for staff only. Do not give them to guests.", "small", "subtle"));
        Overlay overlay = new Overlay("add-computer", "Add a computer", content, WIDTH_EM);
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
    }

    void print() {
        LedgerFiles files = new LedgerFiles(desk);
        Choices choices = new Choices("print-cards", "What do you want to print?");
        choices.add("Poster…", "The QR code that lets guests check in.", files::poster);
        choices.add("Lot cards…", "One for each lot, with its own QR code.", () -> files.lotCards(source.ledger()));
        choices.add("Paddle cards…", "One for each guest on your list.", () -> files.paddleCards(source.ledger()));
        choices.show();
    }

    void startBidding() {
        Choices choices = new Choices(START, "Start bidding");
        for (SaleSummary sale :
                sales.sales().stream().filter(SaleSummary::isReady).toList()) {
            BiddingStart start = new BiddingStart(desk, sale.details().orElseThrow());
            choices.add("Start “" + sale.title() + "”", start.effect(), () -> start.run(sales))
                    .getStyleClass()
                    .add("accent");
        }
        choices.show();
    }

    /** A dialog with a button and an explanation for each choice. The first one has the focus. */
    private final class Choices {
        private final GridPane rows = new GridPane(GAP_PX, GAP_PX);
        private final Overlay overlay;

        Choices(String id, String heading) {
            overlay = new Overlay(id, heading, rows, WIDTH_EM);
        }

        Button add(String text, String explanation, Runnable action) {
            Button button = new Button(text);
            button.setId(overlay.getId() + "-" + (rows.getRowCount() + 1));
            button.setMnemonicParsing(false);
            button.getStyleClass().add("choice-button");
            button.setAccessibleHelp(explanation);
            button.setOnAction(pressed -> {
                overlay.close();
                // A file chooser must not open during the key event that has pressed the button.
                desk.ui().execute(action);
            });
            rows.addRow(rows.getRowCount(), button, Labels.wrapping(explanation, "small"));
            return button;
        }

        void show() {
            overlay.addButton("Cancel", () -> {}).setId(Ids.no(overlay.getId()));
            desk.overlays().show(overlay);
        }
    }
}
