package org.gavel.node.cli.ledger;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.catalogue.results.ExportFile;
import org.gavel.node.catalogue.results.LotCards;
import org.gavel.node.catalogue.results.PaddleCards;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.options.RangeConverter;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves paddle cards and lot cards as pages to print. */
@Command(
        name = "cards",
        description = "Saves paddle cards or lot cards as an .html file to print from a browser, two on a page.",
        footer = {
            "",
            "Examples:",
            "  gavel-node cards --paddles paddles.html",
            "  gavel-node cards --paddles paddles.html --numbers 1..120",
            "  gavel-node cards evening-1 --lots lots.html"
        })
public final class CardsCommand extends ClientCommand {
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

    @Mixin
    FileSaver files;

    private record Page(Path file, String noun, int cards, String html) {}

    @Override
    public int run(AuctionHouse house) {
        checkOptions();
        Ledger ledger = await(house.ledger());
        List<Page> pages = Stream.concat(
                        Stream.ofNullable(lots).map(file -> lotCards(house, ledger)),
                        Stream.ofNullable(paddles).map(file -> paddleCards(ledger)))
                .toList();
        pages.forEach(page -> files.check(context, page.file(), ExportFile.Kind.PAGE));
        for (Page page : pages) {
            files.save(context, page.file(), () -> ExportFile.writePage(page.file(), page.html()));
            out(
                    Json.object("file", SystemText.name(page.file()), "cards", page.cards()),
                    LedgerTables.count(page.cards(), page.noun()) + "; open the file in a browser to print");
        }
        return ExitCode.DONE;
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

    private Page lotCards(AuctionHouse house, Ledger ledger) {
        List<String> ids = sale != null
                ? List.of(sale)
                : ledger.sales().stream()
                        .filter(one -> !one.single() && !one.finished() && !ledger.isExcluded(one.saleId()))
                        .map(SaleResult::saleId)
                        .toList();
        List<SaleInfo> sales = ids.stream().map(id -> await(house.sale(id))).toList();
        int cards = sales.stream().mapToInt(one -> LotCards.lots(one).size()).sum();
        if (cards == 0) {
            throw new CliException(ExitCode.REFUSED, "there are no lots to print; start a sale with 'sell' first");
        }
        return new Page(lots, "lot card", cards, LotCards.html(ledger.title(), sales));
    }

    private Page paddleCards(Ledger ledger) {
        List<PaddleCards.Card> cards = numbers == null
                ? PaddleCards.of(ledger)
                : PaddleCards.of(ledger, (int) numbers.first(), (int) numbers.last());
        if (cards.isEmpty()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "no guest has a paddle yet; use 'guests --import FILE' first, or add --numbers 1..120");
        }
        return new Page(paddles, "paddle card", cards.size(), PaddleCards.html(ledger.title(), cards));
    }
}
