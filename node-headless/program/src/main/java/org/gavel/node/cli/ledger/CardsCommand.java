package org.gavel.node.cli.ledger;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.cli.command.PersonalCommand;
import org.gavel.node.cli.options.RangeConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.PrintedAddress;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.results.CardPage;
import org.gavel.node.results.ExportFile;
import org.gavel.node.results.LotCards;
import org.gavel.node.results.PaddleCards;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves paddle cards and lot cards as pages to print. */
@Command(
        name = "cards",
        description = {
            "Saves paddle cards or lot cards as an .html file to print from a browser, two on a page.",
            "If a node serves phones, a lot card has a QR code for its lot, and a paddle card a private one to sign in."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node cards --paddles paddles.html",
            "  gavel-node cards --paddles paddles.html --numbers 1..120",
            "  gavel-node cards evening-1 --lots lots.html"
        })
public final class CardsCommand extends PersonalCommand {
    @Parameters(
            paramLabel = "AUCTION",
            arity = "0..1",
            description = "the sale whose lots get cards (default: all sales that have not ended)")
    String sale;

    @Option(names = "--lots", paramLabel = "FILE", description = "save a card for each lot")
    Path lots;

    @Option(names = "--paddles", paramLabel = "FILE", description = "save a card for each guest's paddle")
    Path paddles;

    @Option(
            names = "--numbers",
            paramLabel = "RANGE",
            converter = RangeConverter.class,
            description = "with --paddles: these paddles, such as 1..120, even if they have no name yet")
    RangeConverter.Range numbers;

    @Option(names = "--no-codes", description = "leave out the QR codes")
    boolean noCodes;

    @Mixin
    FileSaver files;

    @Override
    public int run(AuctionHouse house) {
        checkOptions();
        Ledger ledger = await(house.ledger());
        completeness.note(ledger.gaps());
        List<SaleInfo> sales = lots == null ? List.of() : sales(house, ledger);
        List<PaddleCards.Card> cards = paddles == null ? List.of() : paddleCards(ledger);
        files.check(context, lots, ExportFile.Kind.PAGE);
        files.check(context, paddles, ExportFile.Kind.PAGE);
        WebDirectory directory = await(house.webDirectory());
        Optional<WebLinks> web = noCodes ? Optional.empty() : await(WebAddresses.links(directory));
        Set<String> notes = new LinkedHashSet<>();
        if (web.isEmpty() && !noCodes) {
            notes.add(CardPage.NO_WEB_NODE);
        }
        if (lots != null) {
            notes.addAll(
                    save(ledger, lots, "lot card", CardPage.ofLots(directory, ledger, ledger.title(), sales, web)));
        }
        if (paddles != null) {
            GuestLanguage words = GuestLanguage.of(directory.event().locale());
            notes.addAll(save(
                    ledger,
                    paddles,
                    "paddle card",
                    await(CardPage.ofPaddles(house, words, ledger.title(), cards, web))));
        }
        web.ifPresent(links -> await(PrintedAddress.record(house, links)));
        notes.forEach(context.lines()::err);
        return ExitCode.DONE;
    }

    /** Saves a page, and returns its notes. */
    private List<String> save(Ledger ledger, Path file, String noun, CardPage page) {
        files.save(context, file, ledger, () -> ExportFile.writePage(file, page.markedHtml(ledger), page.readers()));
        out(
                Json.object(
                        "file", SystemText.name(file),
                        "cards", page.cards(),
                        "codes", page.codes() == 0 ? null : page.codes()),
                Plurals.count(page.cards(), noun)
                        + (page.codes() == 0 ? "" : " with " + Plurals.count(page.codes(), "QR code"))
                        + "; open the file in a browser to print");
        return page.notes();
    }

    private void checkOptions() {
        if (lots == null && paddles == null) {
            throw CliException.usage("choose the cards: --paddles FILE.html or --lots FILE.html");
        }
        if (lots != null
                && paddles != null
                && lots.toAbsolutePath()
                        .normalize()
                        .equals(paddles.toAbsolutePath().normalize())) {
            throw CliException.usage("--lots and --paddles name the same file; give each its own");
        }
        if (numbers != null && (paddles == null || numbers.first() < 1 || numbers.last() > SaleWord.PADDLE_MAX)) {
            throw CliException.usage(
                    "--numbers goes with --paddles, and takes paddles from 1 to " + SaleWord.PADDLE_MAX);
        }
    }

    private List<SaleInfo> sales(AuctionHouse house, Ledger ledger) {
        List<String> ids = sale != null
                ? List.of(sale)
                : ledger.sales().stream()
                        .filter(one -> !one.single() && !one.finished() && !ledger.isExcluded(one.saleId()))
                        .map(SaleResult::saleId)
                        .toList();
        List<SaleInfo> sales = ids.stream().map(id -> await(house.sale(id))).toList();
        if (sales.stream().allMatch(one -> LotCards.lots(one).isEmpty())) {
            throw new CliException(ExitCode.REFUSED, "there are no lots to print; start a sale with 'sell' first");
        }
        return sales;
    }

    private List<PaddleCards.Card> paddleCards(Ledger ledger) {
        List<PaddleCards.Card> cards = numbers == null
                ? PaddleCards.of(ledger)
                : PaddleCards.of(ledger, (int) numbers.first(), (int) numbers.last());
        if (cards.isEmpty()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "no guest has a paddle yet; use 'guests --import FILE' first, or add --numbers 1..120");
        }
        return cards;
    }
}
