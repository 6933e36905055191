package org.gavel.node.cli.ledger;

import java.util.List;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.TypedAmount;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds an extra line to a guest's bill. */
@Command(
        name = "charge",
        description = "Adds a donation, tickets or another extra to a guest's bill, without premium.",
        footer = {"", "Examples:", "  gavel-node charge 47 20 Raffle tickets", "  gavel-node charge 47 100 Donation"})
public final class ChargeCommand extends EntryCommand {
    @Parameters(index = "0", paramLabel = "PADDLE", description = "the guest's paddle or name, or both in quotes")
    String who;

    @Parameters(
            index = "1",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.BeforeText.class,
            description = "the amount to add")
    long amountCents;

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "TEXT", description = "the line's text on the bill")
    List<String> words;

    @Option(names = "--currency", paramLabel = "SYMBOL", description = "another currency than the event's")
    String currency;

    @Override
    protected List<String> currenciesOfAmounts(AuctionHouse house) {
        return currency == null ? super.currenciesOfAmounts(house) : List.of(currency);
    }

    @Override
    public int run(AuctionHouse house) {
        Ledger ledger = await(house.ledger());
        TypedAmount amount = new TypedAmount(amountCents, typedCurrency());
        Change charge = ledger.changes().charge(ledger.person(who), String.join(" ", words), amount, currency);
        enter(house, ledger, charge);
        return ExitCode.DONE;
    }
}
