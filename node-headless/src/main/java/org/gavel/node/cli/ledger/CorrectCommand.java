package org.gavel.node.cli.ledger;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.NextBidder;
import org.gavel.node.client.prompts.CorrectionDoubts;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SavedText;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClosingTerms;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SecondChances;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.TypedAmount;
import org.gavel.protocol.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Corrects or voids the sale of one lot. */
@Command(
        name = "correct",
        description = {
            "Changes who bought a lot or for how much, also after the sale has ended.",
            "The original result stays on record."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node correct evening-1/12 --paddle 74 --reason misheard",
            "  gavel-node correct evening-1/12 --price 150",
            "  gavel-node correct evening-1/12 --void",
            "  gavel-node correct evening-1 --paper sheets.txt"
        })
public final class CorrectCommand extends EntryCommand {
    @Parameters(paramLabel = "SALE/LOT", description = "the lot, such as evening-1/12, or a single auction")
    String address;

    @Option(names = "--paddle", paramLabel = "N", description = "the buyer's paddle")
    Integer paddle;

    @Option(
            names = "--guest",
            paramLabel = "NAME",
            description = "the buyer's name, if the buyer has no paddle or two guests share it")
    String guest;

    @Option(
            names = "--price",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "the price, without the buyer's premium")
    Long priceCents;

    @Option(names = "--void", description = "take the lot off its buyer's bill")
    boolean voided;

    @Option(names = "--runner-up", description = "sell the lot to the runner-up, at the runner-up's bid")
    boolean runnerUp;

    @Option(
            names = "--next-bidder",
            description = "sell the lot to the best bidder who has not declined it, at that bidder's bid")
    boolean nextBidder;

    @Option(names = "--again", description = "void the lot and put it up again in its running sale")
    boolean again;

    @Option(
            names = "--paper",
            paramLabel = "FILE",
            description = "after the close, enter paper bids from lines such as '12 17 130' (lot, paddle, amount)")
    Path paper;

    @Option(names = "--yes", description = "do not ask about a doubtful correction")
    boolean yes;

    @Override
    public int run(AuctionHouse house) {
        requireOneAction();
        Ledger ledger = await(house.ledger());
        if (paper != null) {
            warnOfChanges(ledger, enterPaperBids(house, ledger));
            return ExitCode.DONE;
        }
        ResultRow row = row(ledger);
        if (priceCents != null) {
            Changes.requireCurrency(new TypedAmount(priceCents, typedCurrency()), row.currency());
        }
        warnOfChanges(
                ledger, again ? offerAgain(house, ledger, row) : recordAndShow(house, change(house, ledger, row)));
        return ExitCode.DONE;
    }

    private void requireOneAction() {
        boolean edited = paddle != null || guest != null || priceCents != null;
        if (Stream.of(edited, runnerUp, nextBidder, voided || again, paper != null)
                        .filter(chosen -> chosen)
                        .count()
                != 1) {
            throw CliException.usage("choose one correction: --paddle N and/or --price AMOUNT, --void, --runner-up,"
                    + " --next-bidder, --again or --paper FILE");
        }
    }

    /** Records nothing unless every line can be read. Repeating the command changes nothing more. */
    private Ledger enterPaperBids(AuctionHouse house, Ledger ledger) {
        String sheets = readPaper();
        SaleInfo sale = await(house.sale(ledger.sale(address).saleId()));
        PaperBids bids = PaperBids.read(sheets, ledger, sale, AmountNotation.TERMINAL);
        if (!bids.with(PaperBids.Effect.MISTAKE).isEmpty()) {
            bids.with(PaperBids.Effect.MISTAKE).forEach(line -> notice(line.sentence()));
            throw CliException.usage("nothing was recorded; correct " + SystemText.name(paper) + " and try again");
        }
        bids.lines().forEach(line -> notice(line.sentence()));
        confirm(bids.doubts(), bids.mayUndersell());
        reason = reason.isBlank() ? PaperBids.REASON : reason;
        Ledger after = await(house.ledger());
        // Another desk may have entered a higher bid while the question was open.
        PaperBids latest = PaperBids.read(sheets, after, sale, AmountNotation.TERMINAL);
        for (Change change : latest.changes()) {
            after = recordAndShow(house, change);
        }
        List<Change> losing = latest.losingBids(after);
        return losing.isEmpty() ? after : await(house.recordAll(losing, reason.strip()));
    }

    private String readPaper() {
        try {
            return SavedText.read(paper);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    SystemText.name(paper) + " cannot be read (" + FileTrouble.reason(e) + "); give a text or CSV file",
                    e);
        }
    }

    private ResultRow row(Ledger ledger) {
        String[] parts = address.split("/", 2);
        if (address.matches("[0-9]+") && !ledger.sales().isEmpty()) {
            String latest = ledger.sales().get(ledger.sales().size() - 1).saleId();
            throw CliException.usage("add the lot's sale, as in " + latest + "/" + address);
        }
        if (parts.length == 1 && !ledger.sale(address).single()) {
            throw CliException.usage("add the lot number, as in " + address + "/12");
        }
        return ledger.row(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    private Change change(AuctionHouse house, Ledger ledger, ResultRow row) {
        if (runnerUp || nextBidder) {
            Change sale = toNextBidder(house, ledger, row);
            SaleInfo info = await(house.sale(row.saleId()).exceptionally(failure -> null));
            LotInfo lot = info == null ? null : info.lot(row.lot());
            confirm(
                    CorrectionDoubts.beforeRunnerUp(ledger, row, sale, lot, AmountNotation.TERMINAL),
                    lot != null
                            && mayMissReserve(
                                    sale, lot, info.secrets().closingTerms().get(lot.lot())));
            return sale;
        }
        Change correction = voided
                ? ledger.changes().voidSale(row.saleId(), row.lot())
                : ledger.changes().correct(row.saleId(), row.lot(), paddle, guest, priceCents);
        confirm(CorrectionDoubts.before(ledger, row, correction, AmountNotation.TERMINAL), false);
        return correction;
    }

    private static boolean mayMissReserve(Change change, LotInfo lot, ClosingTerms terms) {
        return lot.reserveMet() != null
                && change instanceof Change.Correction sale
                && (terms == null || sale.priceCents() < terms.prices().reserveCents());
    }

    private Change toNextBidder(AuctionHouse house, Ledger ledger, ResultRow row) {
        Optional<NextBidder> next =
                await(nextBidder ? NextBidder.find(house, ledger, row) : NextBidder.runnerUp(house, ledger, row));
        if (next.isEmpty()
                && (row.runnerUp() != null
                        || row.isCorrected()
                        || SecondChances.of(ledger, row, List.of()).isTaken())) {
            throw new CliException(ExitCode.REFUSED, NextBidder.NONE_LEFT);
        }
        next.filter(one -> one.isBuyer(ledger, row))
                .ifPresent(one -> notice(row.address() + " is already sold to " + one.label()
                        + "; --next-bidder goes further down the list of bidders"));
        // The ledger says why a lot has no runner-up at all.
        return next.map(bidder -> bidder.sale(ledger, row))
                .orElseGet(() -> ledger.changes().sellToRunnerUp(row.saleId(), row.lot()));
    }

    /** A script gets a warning, unless the lot may sell for less than its owner has asked or a guest has offered. */
    private void confirm(List<String> doubts, boolean mayUndersell) {
        if (yes || doubts.isEmpty()) {
            return;
        }
        if (mayUndersell || Question.isWelcome(context)) {
            Question.ask(context, PlainText.line(String.join(" ", doubts)), CorrectionDoubts.QUESTION);
        } else {
            doubts.forEach(this::notice);
        }
    }

    /** Voids the lot first, because that entry keeps the hammer on record after the sale has cleared the bids. */
    private Ledger offerAgain(AuctionHouse house, Ledger ledger, ResultRow row) {
        if (ledger.sale(row.saleId()).finished()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    row.saleId() + " has ended; void the lot with --void, and offer it in a new sale");
        }
        if (ledger.hasFixedPrice(row)) {
            throw new CliException(
                    ExitCode.REFUSED, row.address() + " has a fixed price; --void offers a purchase again");
        }
        SaleInfo sale = await(house.sale(row.saleId()));
        if (!sale.isClerk()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    options.as() + " is not a clerk of " + row.saleId() + "; ask a clerk to put the lot up again");
        }
        if (row.isSold()) {
            confirm(CorrectionDoubts.aboutTakingAway(ledger, row), false);
            recordAndShow(house, ledger.changes().voidSale(row.saleId(), row.lot()));
        }
        BidResult result = await(house.say(row.saleId(), SaleWord.reoffer(row.lot(), reason.strip())));
        if (!result.accepted()) {
            throw new CliException(ExitCode.REFUSED, row.address() + " was not put up again: " + result.reason());
        }
        notice(row.address() + " is up for sale again");
        return await(house.ledger());
    }
}
