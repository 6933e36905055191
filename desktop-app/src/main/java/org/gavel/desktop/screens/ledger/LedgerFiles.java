package org.gavel.desktop.screens.ledger;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.stage.FileChooser.ExtensionFilter;
import org.gavel.desktop.model.event.SavedResults;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.PrintedAddress;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.results.BidsSheet;
import org.gavel.node.results.BillsPage;
import org.gavel.node.results.CardPage;
import org.gavel.node.results.ExportFile;
import org.gavel.node.results.PaddleCards;
import org.gavel.node.results.Report;
import org.gavel.node.results.ResultsFile;
import org.gavel.node.results.ScanPoster;
import org.gavel.node.results.WifiCode;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebDirectory;

/** Saves bills, cards and the poster as pages to print, and the results as a spreadsheet. */
public final class LedgerFiles {
    private static final String REPLACE_QUESTION = "replace-file";
    private static final String NOT_SAVED = "Not saved";

    private final Desk desk;

    public LedgerFiles(Desk desk) {
        this.desk = desk;
    }

    public void allBills(Ledger ledger) {
        bills(ledger, ledger.bills(), "bills");
    }

    /** @param name the suggested file name, without its extension */
    public void bills(Ledger ledger, List<Bill> bills, String name) {
        if (bills.isEmpty()) {
            desk.notify(Notice.warning(
                    "No bills",
                    ledger.isIncomplete() ? ledger.gaps().get(0) : "Nothing has been sold or charged yet."));
        } else {
            withDirectory(directory -> page(
                    "Save the bills",
                    name,
                    ledger,
                    () -> BillsPage.html(
                            ledger, directory.event(), bills, desk.clock().today())));
        }
    }

    /** Reads the event's settings first, because the window may not know them yet. */
    private void withDirectory(Consumer<WebDirectory> then) {
        desk.notifyFailure(desk.house().webDirectory().thenAcceptAsync(then, desk.ui()), NOT_SAVED);
    }

    public void paddleCards(Ledger ledger) {
        if (ledger.guests().stream().allMatch(guest -> guest.paddles().isEmpty())) {
            desk.notify(Notice.warning("No paddles", "Import a guest list first, or name a paddle."));
        } else {
            // Each card adds a token to the cluster, so the file is chosen first.
            choose(
                    "Save the paddle cards",
                    "paddle-cards.html",
                    file -> withDirectory(directory -> paddleCards(words(directory), ledger, file)),
                    pageFilter());
        }
    }

    private void paddleCards(GuestLanguage words, Ledger ledger, Path file) {
        String title = BillsPage.title(words, ledger);
        Optional<WebLinks> links = desk.phones().get().forPhones();
        List<PaddleCards.Card> cards = PaddleCards.of(ledger);
        AuctionHouse house = desk.house();
        Runnable write = () -> writeCards(
                file,
                ledger,
                desk.background()
                        .call(() -> CardPage.ofPaddles(house, words, title, cards, links))
                        .thenCompose(page -> page),
                links);
        if (links.isEmpty()) {
            write.run();
        } else if (desk.readOnly()) {
            CardPage page = CardPage.withoutCodes(
                    words, title, cards, List.of("the cards have no QR codes, because this app is read-only"));
            writeCards(file, ledger, CompletableFuture.completedFuture(page), links);
        } else {
            desk.feeds().withClerkName(write);
        }
    }

    /** Saves a card for each lot of the sales that are billed. */
    public void lotCards(Ledger ledger) {
        List<CompletableFuture<SaleInfo>> sales = ledger.sales().stream()
                .filter(sale -> !sale.single() && !ledger.isExcluded(sale.saleId()))
                .map(sale -> desk.house().sale(sale.saleId()))
                .toList();
        if (sales.isEmpty()) {
            desk.notify(Notice.warning("No lots", "Add a sale first."));
            return;
        }
        Optional<WebLinks> links = desk.phones().get().forPhones();

        CompletableFuture<CardPage> cards = CompletableFuture.allOf(sales.toArray(CompletableFuture<?>[]::new))
                .thenCombineAsync(
                        desk.house().webDirectory(),
                        (all, directory) -> CardPage.ofLots(
                                directory,
                                ledger,
                                BillsPage.title(words(directory), ledger),
                                sales.stream().map(CompletableFuture::join).toList(),
                                links));
        choose("Save the lot cards", "lot-cards.html", file -> writeCards(file, ledger, cards, links), pageFilter());
    }

    /** Writes the cards, and tells an event which address they carry. */
    private void writeCards(Path file, Ledger ledger, CompletableFuture<CardPage> cards, Optional<WebLinks> links) {
        String noCodes = desk.phones().get().links().isPresent()
                ? "the cards have no QR codes, because " + loopbackNote()
                : CardPage.NO_WEB_NODE;
        desk.notifyFailure(
                cards.thenCompose(page -> writePage(
                                file,
                                ledger,
                                () -> page.markedHtml(ledger),
                                Stream.concat(
                                                links.isEmpty() ? Stream.of(noCodes) : Stream.empty(),
                                                page.notes().stream())
                                        .toList(),
                                page.readers()))
                        .thenAcceptAsync(
                                written -> {
                                    if (written
                                            && !desk.readOnly()
                                            && desk.phones()
                                                    .get()
                                                    .directory()
                                                    .event()
                                                    .isEvent()) {
                                        links.ifPresent(printed -> PrintedAddress.record(desk.house(), printed));
                                    }
                                },
                                desk.ui()),
                NOT_SAVED);
    }

    /** Saves the poster that invites guests to bid from their phones, if a node serves them. */
    public void poster() {
        PhoneStatus phones = desk.phones().get();
        if (phones.links().isEmpty()) {
            desk.notify(Notice.warning(
                    "No poster",
                    desk.event().isPresent()
                            ? "The page for phones does not answer yet. Try again in a moment."
                            : "No node serves phones. Start one with --web 8080."));
            return;
        }
        if (phones.forPhones().isEmpty()) {
            desk.notify(Notice.warning("No poster", LedgerModel.sentence(loopbackNote())));
            return;
        }
        WifiCodeDialog.ask(desk, phones.directory().event().get(EventField.WIFI), code -> poster(phones, code));
    }

    private String loopbackNote() {
        return "no phone can open this computer's address; "
                + (desk.event().isPresent() ? "connect it to the guests' Wi-Fi" : "start the nodes with --bind lan");
    }

    private void poster(PhoneStatus phones, Optional<WifiCode> wifiCode) {
        GuestLanguage words = words(phones.directory());
        WebLinks links = phones.links().get();
        CompletableFuture<CardPage> poster = desk.house()
                .ledger()
                .handle((ledger, failure) -> failure == null ? ledger.title() : "")
                .thenApplyAsync(title -> new CardPage(
                        new ScanPoster(words, title, "", phones.directory(), wifiCode)
                                .html(
                                        links.event(),
                                        phones.shortAddress(),
                                        phones.directory().urls()),
                        1,
                        1,
                        List.of(CardPage.addressNote(links)),
                        ExportFile.Readers.ANYBODY));
        choose(
                "Save the poster",
                "poster.html",
                file -> writeCards(file, Ledger.EMPTY, poster, phones.links()),
                pageFilter());
    }

    public void results() {
        results(saving -> {});
    }

    /**
     * Reads the ledger once the file is chosen, because other desks keep working in the meantime.
     *
     * @param onSaving receives a future that completes when the attempt to save has ended
     */
    public void results(Consumer<CompletableFuture<?>> onSaving) {
        choose(
                "Save the results",
                "results.xlsx",
                file -> onSaving.accept(saveResults(file)),
                new ExtensionFilter("Excel, LibreOffice, Google Sheets", "*.xlsx"),
                new ExtensionFilter("CSV (this computer's regional format)", "*.csv"));
    }

    private CompletableFuture<Void> saveResults(Path file) {
        AuctionHouse house = desk.house();
        CompletableFuture<Void> saved = house.ledger().thenCompose(ledger -> BidsSheet.read(house, ledger, null, file)
                .thenCombine(
                        house.visibleContacts(),
                        (bids, contacts) -> SaveDialog.save(desk, file, NOT_SAVED, target -> {
                            Report report = Report.ofEvent(ledger).withContacts(contacts);
                            Optional<String> kept = ExportFile.keepEarlier(target, ledger);
                            ResultsFile.write(target, report, bids, Locale.getDefault(Locale.Category.FORMAT));
                            return saved(ledger, target.toString(), kept);
                        }))
                .thenCompose(saving -> saving)
                .thenAcceptAsync(
                        written -> {
                            if (written
                                    && !ledger.isIncomplete()
                                    && desk.event().isPresent()
                                    && !desk.readOnly()) {
                                // It only ticks a step, so a failure is ignored.
                                house.changeEvent(SavedResults.record(ledger));
                            }
                        },
                        desk.ui()));
        desk.notifyFailure(saved, NOT_SAVED);
        return saved;
    }

    private static GuestLanguage words(WebDirectory directory) {
        return GuestLanguage.of(directory.event().locale());
    }

    private void page(String title, String name, Ledger ledger, Supplier<String> html) {
        choose(
                title,
                name + ".html",
                file -> writePage(file, ledger, html, List.of(), ExportFile.Readers.OWNER),
                pageFilter());
    }

    private static ExtensionFilter pageFilter() {
        return new ExtensionFilter("Web page", "*.html");
    }

    private CompletableFuture<Boolean> writePage(
            Path file, Ledger ledger, Supplier<String> html, List<String> notes, ExportFile.Readers readers) {
        return SaveDialog.save(desk, file, NOT_SAVED, target -> {
            Optional<String> kept = ExportFile.keepEarlier(target, ledger);
            ExportFile.writePage(target, html.get(), readers);
            String more =
                    notes.stream().map(note -> " " + LedgerModel.sentence(note)).collect(Collectors.joining());
            return saved(ledger, "Open " + target + " in a browser to print it." + more, kept)
                    .withAction("Open to print", () -> desk.openInBrowser(target));
        });
    }

    /** @param kept the clause that names the copy of an earlier file, if one was made */
    private static Notice saved(Ledger ledger, String sentence, Optional<String> kept) {
        return ledger.isIncomplete()
                ? Notice.warning(
                        "Saved, but it may be incomplete",
                        sentence + "\n\n" + ledger.gaps().get(0)
                                + kept.map(clause -> " " + LedgerModel.sentence(clause))
                                        .orElse(""))
                : Notice.of("Saved", sentence);
    }

    private void choose(String title, String name, Consumer<Path> then, ExtensionFilter... filters) {
        desk.withFile(FileChoice.toSave(title, name, filters), file -> confirmReplacing(file, () -> then.accept(file)));
    }

    private void confirmReplacing(Path file, Runnable write) {
        if (ExportFile.isForeign(file)) {
            Dialogs.confirm(
                    desk,
                    new Dialogs.Question(
                            REPLACE_QUESTION,
                            "Replace " + file.getFileName() + "?",
                            "Gavel did not write this file. It may be your lot list, and its content would be lost.",
                            "Replace it",
                            "Keep it"),
                    write);
        } else {
            write.run();
        }
    }
}
