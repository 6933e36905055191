package org.gavel.node.cli.ledger;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.NextBidder;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SecondChances;
import org.gavel.protocol.money.TypedAmount;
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

    @Override
    public int run(AuctionHouse house) {
        requireOneAction();
        Ledger ledger = await(house.ledger());
        if (paper != null) {
            PaperEntry.enter(this, house, ledger, address, paper);
            return ExitCode.DONE;
        }
        ResultRow row = row(ledger);
        if (priceCents != null) {
            Changes.requireCurrency(new TypedAmount(priceCents, typedCurrency()), row.currency());
        }
        if (again) {
            offerAgain(house, ledger, row);
        } else {
            enter(house, ledger, change(house, ledger, row));
        }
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
            return toNextBidder(house, ledger, row);
        }
        return voided
                ? ledger.changes().voidSale(row.saleId(), row.lot())
                : ledger.changes().correct(row.saleId(), row.lot(), paddle, guest, priceCents);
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

    /** Voids the lot first, because that entry keeps the hammer on record after the sale has cleared the bids. */
    private void offerAgain(AuctionHouse house, Ledger ledger, ResultRow row) {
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
            enter(house, ledger, ledger.changes().voidSale(row.saleId(), row.lot()));
        }
        BidResult result = await(house.say(row.saleId(), SaleWord.reoffer(row.lot(), reason.strip())));
        if (!result.accepted()) {
            throw new CliException(ExitCode.REFUSED, row.address() + " was not put up again: " + result.reason());
        }
        notice(row.address() + " is up for sale again");
    }
}
